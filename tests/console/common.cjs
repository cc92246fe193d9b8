// What the browser tests share: checks, the demands on every page, the demo's certificates and tokens.
"use strict";
const assert = require("node:assert/strict");
const { execFileSync, spawn } = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");

const [link, folder, pictures] = process.argv.slice(2);
const origin = new URL(link).origin;
const axe = fs.readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
const widths = { phone: { width: 390, height: 844 }, desk: { width: 1280, height: 900 } };
const counts = { passed: 0, failed: 0 };
const selected = new RegExp(process.env.CONSOLE_CHECKS ?? "");

/** Runs one check, if it is selected, and prints its line with the seconds that it took. */
const check = async (name, run) => {
  if (!selected.test(name)) return;
  const began = performance.now();
  try {
    await run();
    counts.passed += 1;
    console.log(`ok      ${name} (${Math.round((performance.now() - began) / 1000)} s)`);
  } catch (error) {
    counts.failed += 1;
    console.log(`FAILED  ${name}\n    ${String(error?.message ?? error).slice(0, 1500).replaceAll("\n", "\n    ")}`);
  }
};

/** What every page must be: no wider than the window, without serious faults for people who can not see or use a mouse. */
const sound = async (page, name, thorough = true) => {
  // A heading can be read before the page has its styles and pictures.
  await page.waitForLoadState();
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(wide <= 0, `${name} is ${wide} pixels wider than the window`);
  if (thorough) {
    await page.evaluate(axe);
    const { violations } = await page.evaluate(() => window.axe.run(document, { resultTypes: ["violations"] }));
    const serious = violations.filter((one) => ["serious", "critical"].includes(one.impact));
    const told = serious.map((one) => `${one.id}: ${one.nodes.slice(0, 3).map((node) => node.html.slice(0, 160)).join(" | ")}`);
    assert.deepEqual(told, [], name);
  }
  if (pictures) {
    fs.mkdirSync(pictures, { recursive: true });
    await page.screenshot({ path: path.join(pictures, `${name}.png`), fullPage: true });
  }
};

/** Opens pages in each language, on a phone in the dark and on a desk in the light. */
const everywhere = async (page, pages, at = origin) => {
  for (const language of ["en", "zh", "ru"]) {
    await page.goto(`${at}/console/language?to=${language}&next=/console/verify`);
    for (const [width, size] of Object.entries(widths)) {
      await page.setViewportSize(size);
      await check(`${language}, ${width}: ${Object.keys(pages).join(", ")}`, async () => {
        for (const [name, address] of Object.entries(pages)) {
          await page.emulateMedia({ colorScheme: width === "phone" ? "dark" : "light" });
          await page.goto(at + address);
          assert.equal(await page.getAttribute("html", "lang"), language);
          await sound(page, `${name}-${language}-${width}`, language === "en");
        }
      });
    }
  }
  await page.goto(`${at}/console/language?to=en&next=/console/verify`);
};

/** A certificate of the demo, as a file of this kind, and its car's VIN. The first one is suspended: the demo registers its VIN twice. */
const certificate = (kind, number = "02-") => {
  const papers = path.join(folder, "demo/certificates");
  const name = fs.readdirSync(papers).find((one) => one.startsWith(number) && one.endsWith(".json")) ?? "";
  const vin = /"vin":\s*"([^"]+)"/.exec(fs.readFileSync(path.join(papers, name), "utf8"))?.[1] ?? "";
  return [path.join(papers, name.replace(".json", kind)), vin];
};

/** A token of the demo, for these words of `tongguan token`. `key` is another issuer's. */
const tokenOf = (words, key = path.join(folder, "demo/issuer.p8")) => {
  const env = { ...process.env, TONGGUAN_ACCESS__ISSUER_KEY: key };
  return execFileSync(process.env.TONGGUAN, ["token", ...words.split(" ")], { env, cwd: folder }).toString().trim();
};

/** Signs in another person. `suite` is another server than the demo. */
const signIn = async (page, words, suite = { origin }) => {
  await page.goto(`${suite.origin}/console/sign-in`);
  await page.fill("#token", tokenOf(words, suite.key));
  await page.click("#token-form button");
  await page.waitForURL((url) => !url.pathname.endsWith("/sign-in"));
};

/** Another process of the program, with settings of its own. */
const serve = async (roles, settings) => {
  const env = { ...process.env, TONGGUAN_SERVER__LISTEN: "127.0.0.1:0", TONGGUAN_ADMIN__LISTEN: "127.0.0.1:0", ...settings };
  const running = spawn(process.env.TONGGUAN, ["serve", ...roles], { env, cwd: folder, stdio: ["ignore", "pipe", "ignore"] });
  let told = "";
  for await (const piece of running.stdout) {
    told += piece;
    const found = /(?:JSON|console) +(http:\/\/[0-9.:]+)/.exec(told);
    if (found) return { running, address: found[1] };
  }
  throw new Error(`it did not start: ${told}`);
};

module.exports = { assert, certificate, check, counts, everywhere, folder, link, origin, pictures, serve, signIn, sound, tokenOf, widths };
