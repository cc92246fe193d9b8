// A long list: only the rows near the window are laid out, and it can be sorted.
"use strict";
const { assert, check, origin } = require("./common.cjs");

const CARS = 1_000;
const list = [
  "Make,Model,First registered,Powertrain,Category,Date of manufacture",
  ...Array.from({ length: CARS }, (_, n) => `BYD,Song ${n},202${n % 6}-0${1 + (n % 9)},${n % 3 ? "ICE" : "BEV"},M1,202${n % 6}-01`),
].join("\n");

/** Scrolls like a person in a hurry, and returns how far it came and how many rows are laid out there. */
const scroll = async () => {
  for (let frame = 0; frame < 600; frame += 1) {
    await new Promise(requestAnimationFrame);
    window.scrollBy(0, 100);
  }
  return { rows: document.querySelectorAll(".matrix tbody tr").length, far: scrollY };
};

module.exports = async (page) => {
  await check(`a list of ${CARS} cars lays out few rows while it scrolls, and is sorted`, async () => {
    await page.goto(`${origin}/console/check`);
    await page.setInputFiles("#list", { name: "many.csv", mimeType: "text/csv", buffer: Buffer.from(list) });
    await page.click("form[action^='/console/lists'] button");
    if (!page.url().includes("/console/lists/")) await page.click("main a.button");
    await page.locator("#sort").waitFor({ timeout: 120_000 }); // Only a finished list can be sorted.

    const { rows, far } = await page.evaluate(scroll);
    assert.ok(far > 20_000 && rows < 400, `${far} pixels, ${rows} rows`);

    await page.selectOption("#sort", "deadline");
    await page.waitForURL((url) => url.searchParams.get("sort") === "deadline");
  });
};
