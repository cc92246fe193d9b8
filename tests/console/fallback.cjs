// The verification page in browsers that cannot check a certificate by themselves.
"use strict";
const { assert, certificate, check, origin, sound } = require("./common.cjs");

/** Takes Ed25519 from a page, as in Chrome before version 137. */
const removeEd25519 = () => {
  const importKey = crypto.subtle.importKey.bind(crypto.subtle);
  crypto.subtle.importKey = (format, key, algorithm, ...rest) =>
    algorithm === "Ed25519" ? Promise.reject(new DOMException("", "NotSupportedError")) : importKey(format, key, algorithm, ...rest);
};

const expectServerToVerify = async (page, site) => {
  const [picture, vin] = certificate(".png");
  for (const [seen, word] of [[vin, /TEST CERTIFICATE/], ["LSVAU2A37N2100005", /STOP/]]) {
    await page.goto(`${site}/console/verify`);
    await page.locator("#by-server").waitFor();
    assert.equal(await page.isVisible("#on-device"), false);

    await page.setInputFiles("#file", picture);
    await page.fill("#vin", seen);
    await page.click("button[value=export]");

    await page.waitForURL(/console\/border/);
    assert.match(await page.textContent("#answer"), word);
    assert.match(await page.textContent("#answer"), /The server made this check/);
  }
};

module.exports = async (launch) => {
  // The name leads to the same server on loopback, but the browser no longer takes it for a secure context.
  const plainOrigin = origin.replace("127.0.0.1", "office.test");
  const browser = await launch("fallback", ["--host-resolver-rules=MAP office.test 127.0.0.1", "--no-proxy-server"]);

  await check("over plain HTTP, the server verifies and the page says so", async () => {
    const page = await browser.newPage();
    await expectServerToVerify(page, plainOrigin);
    assert.equal(await page.evaluate(() => isSecureContext), false);
  });
  await check("without Ed25519, the server verifies and the page says so", async () => {
    const page = await browser.newPage();
    await page.addInitScript(removeEd25519);
    await page.setViewportSize({ width: 360, height: 640 });
    await expectServerToVerify(page, origin);
    await sound(page, "verify-by-server-answer");
    await page.goto(`${origin}/console/verify`);
    await sound(page, "verify-by-server");
  });
  await browser.close();
};
