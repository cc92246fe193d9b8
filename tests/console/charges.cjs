// Estimated import charges of one car and of a list, and the sources of a market's rules.
"use strict";
const { assert, check, origin, sound, widths } = require("./common.cjs");

const car = "first=2022-05&made=2022-04&category=M1&power=ICE&fuel=petrol&euro=euro.6&sound=yes&private=yes";
/** Invented exchange rates. */
const rates = "CNY/RUB=11.5 EUR/RUB=95 USD/RUB=82 CNY/GEL=0.38 CNY/KZT=70";
const list = [
  "Make,Model,First registered,Powertrain,Category,Date of manufacture,trip.price,vehicle.power_hp,vehicle.engine_cc,trip.exchange_rates",
  ...[["Strong", 250], ["Weak", 150]].map(([model, hp]) => `Toyota,${model},2022-05,ICE,M1,2022-04,98000,${hp},1987,${rates}`),
].join("\n");

/**
 * The first number in a text, without its thousands separators.
 * @param {string} text
 * @returns {number}
 */
const firstNumber = (text) => Number(/[0-9][0-9,]*/.exec(text)?.[0].replaceAll(",", ""));

/** @param {import("playwright-core").Page} page */
module.exports = async (page) => {
  await check("charges of a car are shown line by line, and sort its markets", async () => {
    await page.goto(`${origin}/console/car?${car}`);
    await page.locator(".split > details").evaluate((form) => (form.open = true));
    for (const [field, value] of [["price", "98000"], ["hp", "163"], ["cc", "1987"], ["rates", rates]]) await page.fill(`#${field}`, value);
    await page.selectOption("#importer", "individual");
    await page.click(".split > details button");
    await page.waitForURL(/importer=individual/);

    await page.selectOption("#sort", "charges");
    await page.waitForURL(/sort=charges/);
    const order = await page.locator(".estimate").evaluateAll((estimates) => estimates.map((estimate) => estimate.id));
    assert.ok(order.includes("charges-GE") && order.indexOf("charges-GE") < order.indexOf("charges-RU"), String(order));

    await page.click("#charges-RU summary");
    const russia = await page.innerText("#charges-RU");
    for (const part of [/estimated/, /recycling/i, /×/, /source: /, /Next change/, /Near a limit\s+.*160/]) assert.match(russia, part);
    assert.doesNotMatch(await page.textContent("#charges"), /another total/);
    const amounts = await page.locator("#charges-RU td.amount").allTextContents();
    const sum = amounts.map(firstNumber).reduce((total, amount) => total + amount);
    assert.equal(firstNumber(await page.textContent("#charges-RU .total")), sum);

    for (const [width, size] of Object.entries(widths)) {
      await page.setViewportSize(size);
      await sound(page, `charges-${width}`, false);
    }
  });

  await check("charges of a registered car agree with its answer", async () => {
    await page.goto(`${origin}/console/car?vin=LVVTGD400N0000040&price=98000&rates=${encodeURIComponent(rates)}`);
    assert.ok((await page.locator(".estimate").count()) > 5);
    assert.doesNotMatch(await page.textContent("#charges"), /another total/);
  });

  await check("charges of a list are shown and sort its cars", async () => {
    await page.goto(`${origin}/console/check`);
    await page.setInputFiles("#list", { name: "priced.csv", mimeType: "text/csv", buffer: Buffer.from(list) });
    await page.selectOption("#list-importer", "individual");
    await page.click("form[action^='/console/lists'] button");
    if (!page.url().includes("/console/lists/")) await page.click("main a.button");
    await page.locator("#sort").waitFor({ timeout: 60_000 }); // Only a finished list can be sorted.

    await page.goto(`${page.url()}?market=RU&sort=charges`);
    assert.match(await page.textContent("#cars th"), /Weak/);
    assert.match(await page.textContent("#cars td[data-label=Russia] .charges"), /≈ [0-9,]+ RUB [0-9,]+ CNY/);
    await page.selectOption("#sort", "answer");
    await page.waitForURL(/sort=answer/);
    assert.match(await page.textContent("#cars th"), /Weak/);
    await sound(page, "charges-list", false);
  });

  await check("charges of a list follow the sale price of an uploaded cost sheet", async () => {
    const sheet = (stage, per = "") => ({
      name: "costs.csv",
      mimeType: "text/csv",
      buffer: Buffer.from(`Item,Stage,Amount,Quote in,Per\nmargin,China,7654 CNY,CNY\ncarrier (8 cars),${stage},4000 CNY,,${per}`),
    });
    await page.goto(`${origin}/console/check`);
    await page.setInputFiles("#list", { name: "priced.csv", mimeType: "text/csv", buffer: Buffer.from(list) });
    await page.setInputFiles("#costs", sheet("by sea"));
    await page.click("form[action^='/console/lists'] button");
    await page.click("form[action$='/prices'] button");
    assert.match(await page.textContent("[role=alert]"), /line 3: Stage/);

    await page.setInputFiles("#costs", sheet("freight"));
    await page.click("#upload button");
    await page.locator(".priced-markets").first().waitFor({ timeout: 60_000 });
    assert.match(await page.textContent("#cost-warnings"), /line 3: .*4000 CNY.*500 CNY.*column Per/);
    assert.doesNotMatch(await page.textContent("main"), /FOB: /);
    for (const [width, size] of Object.entries(widths)) {
      await page.setViewportSize(size);
      await sound(page, `doubtful-prices-${width}`, false);
    }

    await page.setInputFiles("#costs", sheet("freight", "8 cars"));
    await page.click("#upload button");
    await page.locator("#cost-warnings").waitFor({ state: "detached", timeout: 60_000 });
    await page.locator(".priced-markets").first().waitFor({ timeout: 60_000 });
    const shown = await page.textContent("main");
    assert.match(shown, /FOB: 105,654 CNY/);
    assert.match(shown, /to the door: about [0-9.]+ million RUB/);
    assert.doesNotMatch(shown, /98,000|7,654/);

    const [download] = await Promise.all([page.waitForEvent("download"), page.click("button[value=buyer]")]);
    assert.equal(download.suggestedFilename(), "tongguan-prices.xlsx");
    const [internal] = await Promise.all([page.waitForEvent("download"), page.click("button[value=seller]")]);
    assert.match(internal.suggestedFilename(), /internal/);
    for (const [width, size] of Object.entries(widths)) {
      await page.setViewportSize(size);
      await sound(page, `prices-${width}`, false);
    }
  });

  await check("a market counts its rules by the kinds of their sources", async () => {
    await page.goto(`${origin}/console/markets/RU`);
    const counts = await page.locator(".figures dd").allTextContents();
    assert.equal(counts.map(Number).reduce((total, count) => total + count), await page.locator(".reason", { hasText: "source: " }).count());
    assert.match(await page.textContent(".lead"), /Rules as of/);
  });
};
