// Scanning with the device's camera, which shows a certificate's code from a file.
"use strict";
const { execFileSync } = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");
const { assert, certificate, check, folder, origin, sound } = require("./common.cjs");

/** A film of a certificate that is held into the camera. */
const film = (picture) => {
  const file = path.join(folder, "camera.mjpeg");
  const scene = "scale=900:900:flags=lanczos,pad=1920:1080:(ow-iw)/2:(oh-ih)/2:0x8a8f96,format=yuvj420p";
  execFileSync("ffmpeg", ["-y", "-loglevel", "error", "-loop", "1", "-i", picture, "-vf", scene, "-r", "5", "-t", "1", "-q:v", "2", file]);
  return file;
};

module.exports = async (launch) => {
  const [picture, vin] = certificate(".png", "04-");
  const devices = ["--use-fake-device-for-media-stream", `--use-file-for-fake-video-capture=${film(picture)}`];
  const scanned = async (page, address) => {
    await page.goto(origin + address);
    await page.click("#scanner button");
    await page.locator("#scanner video").waitFor();
    await page.locator("#scanner .good").waitFor();
    assert.equal(await page.locator("#scanner video").isVisible(), false);
    assert.equal(await page.evaluate(() => document.activeElement?.id), "vin");
    await page.fill("#vin", vin);
  };

  const allowed = await launch("camera", [...devices, "--use-fake-ui-for-media-stream"]);
  const page = allowed.pages()[0];
  await check("the officer's page scans a certificate with the camera", async () => {
    await scanned(page, "/console/border");
    await sound(page, "camera-read");
    await page.click("button[value=export]");
    assert.match(await page.textContent(".signal"), /TEST CERTIFICATE/);
  });
  await check("the verification page does so too", async () => {
    await scanned(page, "/console/verify");
    await page.click("button[value=export]");
    await page.locator("#answer .signal", { hasText: "TEST CERTIFICATE" }).waitFor();
  });
  await allowed.close();

  const refused = await launch("no-camera", []);
  await check("a missing camera or permission is told in words", async () => {
    const page = refused.pages()[0];
    for (const [error, words] of [["NotAllowedError", /may not use the camera/], ["NotFoundError", /No camera can be used/]]) {
      await page.goto(`${origin}/console/border`);
      await page.evaluate((name) => {
        navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException("", name));
      }, error);
      await page.click("#scanner button");
      await page.locator("#scanner .warn").waitFor();
      assert.match(await page.textContent("#scanner .warn"), words);
    }
    await sound(page, "camera-none");
    await page.setInputFiles("#file", picture);
    await page.fill("#vin", vin);
    await page.click("button[value=export]");
    assert.match(await page.textContent(".signal"), /TEST CERTIFICATE/);
  });
  await refused.close();
  fs.rmSync(path.join(folder, "camera.mjpeg"));
};
