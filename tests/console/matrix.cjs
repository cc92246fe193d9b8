// A long list: scrolling stays smooth, and filters answer at once.
"use strict";
const { assert, check, origin } = require("./common.cjs");

const CARS = 3_000;
const list = [
  "Make,Model,First registered,Powertrain,Category,Date of manufacture",
  ...Array.from({ length: CARS }, (_, n) => `BYD,Song ${n},202${n % 6}-0${1 + (n % 9)},${n % 3 ? "ICE" : "BEV"},M1,202${n % 6}-01`),
].join("\n");

/** Scrolls like a person in a hurry; answers how long frames took, milliseconds, and how many rows are laid out at the end. */
const scroll = () =>
  new Promise((resolve) => {
    const frames = [];
    let last = performance.now();
    const tick = (now) => {
      frames.push(now - last);
      last = now;
      window.scrollBy(0, 100);
      if (frames.length < 600) return requestAnimationFrame(tick);
      frames.sort((one, other) => one - other);
      resolve({ usual: frames[300], slow: frames[570], rows: document.querySelectorAll(".matrix tbody tr").length, far: scrollY });
    };
    requestAnimationFrame(tick);
  });

/** Sorts by the deadline, back and by the deadline again. Returns the median time in milliseconds, which one stall does not change. */
const measureSorting = async (page) => {
  const firstOrder = await page.inputValue("#sort");
  const times = [];

  for (const order of ["deadline", firstOrder, "deadline"]) {
    const begun = Date.now();
    await page.selectOption("#sort", order);
    await page.waitForURL((url) => url.searchParams.get("sort") === order);
    times.push(Date.now() - begun);
  }
  return times.sort((one, other) => one - other)[1];
};

module.exports = async (page) => {
  await check(`a list of ${CARS} cars scrolls and filters smoothly`, async () => {
    await page.goto(`${origin}/console/check`);
    await page.setInputFiles("#list", { name: "many.csv", mimeType: "text/csv", buffer: Buffer.from(list) });
    await page.click("form[action^='/console/lists'] button");
    if (!page.url().includes("/console/lists/")) await page.click("main a.button");
    await page.locator("#sort").waitFor({ timeout: 120_000 }); // Only a finished list can be sorted.
    const { usual, slow, rows, far } = await page.evaluate(scroll);
    const filtered = await measureSorting(page);
    console.log(`        matrix: 95 % of frames within ${Math.round(slow)} ms, sorted in ${filtered} ms`);
    assert.ok(far > 20_000 && rows < 400, `${far} pixels, ${rows} rows`);
    // 17 ms and 100 ms on an idle machine; tests share theirs.
    assert.ok(usual < 50 && slow < 250 && filtered < 3_000, `${usual} ms, ${slow} ms, ${filtered} ms`);
  });
};
