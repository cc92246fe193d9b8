// Opens the pages of the console as people do: node pages.cjs LINK FOLDER [PICTURES]
"use strict";
const fs = require("node:fs");
const path = require("node:path");
const { chromium } = require("playwright-core");
const { assert, certificate, check, counts, everywhere, folder, link, origin, signIn, sound } = require("./common.cjs");
const { officers, photograph } = require("./officers.cjs");
const { TIMEOUT_MS, awaitWorkerResult } = require("./waiting.cjs");

const flags = ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"];

const list = [
  "VIN,Make,Model,First registered,Powertrain,Category,Date of manufacture,Model year",
  ...Array.from({ length: 120 }, (_, n) => `,BYD,=1+1 <b>Song ${n}</b>,202${n % 6}-05,${n % 3 ? "ICE" : "BEV"},M1,202${n % 6}-04,202${n % 6}`),
].join("\n");

const main = async () => {
  const launch = async (profile, more = []) => {
    const options = { executablePath: process.env.CHROMIUM, args: [...flags, ...more], acceptDownloads: true, locale: "en" };
    const context = await chromium.launchPersistentContext(path.join(folder, profile), options);
    context.setDefaultTimeout(TIMEOUT_MS);
    return context;
  };
  const browser = await launch("browser");
  const page = browser.pages()[0] ?? (await browser.newPage());
  const wrong = [];
  page.on("console", (message) => message.type() === "error" && wrong.push(message.text()));
  page.on("pageerror", (error) => wrong.push(String(error)));

  await check("the link signs in once", async () => {
    const preview = await fetch(link, { redirect: "manual" });
    assert.deepEqual([preview.status, preview.headers.get("set-cookie")], [200, null]);
    await page.goto(link);
    await sound(page, "sign-in-link");
    await page.click("#link-form button");
    await page.waitForURL(`${origin}/console`);
    const cookie = (await browser.cookies()).find((one) => one.name === "tongguan_session");
    assert.ok(cookie?.httpOnly && cookie.sameSite === "Lax");
    const again = await fetch(link, { redirect: "manual" });
    assert.equal(again.status, 403);
  });

  await check("the demo serves its metrics", async () => {
    const admin = /health on ([0-9.:]+)/.exec(fs.readFileSync(path.join(folder, "suite.log"), "utf8"))?.[1];
    const metrics = await fetch(`http://${admin}/metrics`);
    assert.equal(metrics.status, 200);
    assert.match(await metrics.text(), /^rpc_server_call_duration_seconds_count.*BatchSubmitCars/m);
    assert.equal((await fetch(`http://${admin}/metrics`, { method: "HEAD" })).status, 200);
  });

  await check("the first page is small", async () => {
    const urls = await page.evaluate(() => [location.href, ...performance.getEntriesByType("resource").map((one) => one.name)]);
    let bytes = 0;
    for (const url of urls) bytes += (await (await page.request.get(url)).body()).length;
    assert.ok(bytes < 100_000, `${bytes} bytes`);
    console.log(`        first page: ${bytes} bytes`);
  });

  // These have their own browser and installations, so they use the time in which the checks below wait.
  const exporterChecks = require("./exporter.cjs")({ executablePath: process.env.CHROMIUM_SHELL, args: flags });

  let answers = "";
  await check("a list is uploaded, checked, filtered and saved", async () => {
    await page.click("main a[href='/console/check']");
    await page.setInputFiles("#list", { name: "cars.csv", mimeType: "text/csv", buffer: Buffer.from(list) });
    await page.click("form[action^='/console/lists'] button");
    if (!page.url().includes("/console/lists/")) await page.click("main a.button");
    await page.locator("#sort").waitFor({ timeout: 60_000 }); // Only a finished list can be sorted.
    answers = page.url();
    assert.equal(await page.textContent(".chips a b"), "120");
    assert.equal(await page.locator("#cars b").count(), 0, "text of the list became a part of the page");
    await page.waitForFunction(() => {
      window.scrollBy(0, 2000);
      return document.querySelector(".matrix")?.textContent?.includes("Song 119");
    });
    await page.fill("#text", "Song 11");
    await page.waitForURL(/text=Song/);
    assert.equal(await page.locator("#cars tr").count(), 11);
    const [file] = await Promise.all([page.waitForEvent("download"), page.click("a[href$='answers.xlsx']")]);
    assert.equal(fs.readFileSync(await file.path()).subarray(0, 2).toString(), "PK");
  });

  await require("./matrix.cjs")(page);
  await require("./charges.cjs")(page);

  await check("a car's markets close as its arrival moves", async () => {
    await page.goto(`${answers}?text=`);
    await page.click("#cars th a");
    await page.waitForURL(/\/cars\//);
    const tiles = await page.locator(".tile").count();
    assert.ok(tiles > 90, `${tiles} tiles`);
    const marketsOf = (tiles) => page.locator(tiles).evaluateAll((links) => links.map((link) => link.getAttribute("href")));
    const openBefore = await marketsOf(".tile.yes, .tile.if");
    await page.locator("#weeks").evaluate((slider) => {
      slider.value = "104";
      slider.dispatchEvent(new Event("input"));
      slider.dispatchEvent(new Event("change", { bubbles: true }));
    });
    await page.waitForURL(/weeks=104/);
    // Other markets can open at the same time, such as one that admits only cars of eight or nine years.
    const refusing = await marketsOf(".tile.no");
    assert.ok(refusing.some((market) => openBefore.includes(market)), `none of ${openBefore} has closed`);
  });

  await check("a certificate's picture is answered in plain words", async () => {
    const [picture, vin] = certificate(".png");
    for (const [seen, word] of [["", "CHECK FIRST.*Now compare"], [vin, "RELEASE.*only a TEST"], ["LSVAU2A37N2100005", "STOP.*another car"]]) {
      await page.goto(`${origin}/console/border`);
      await page.setInputFiles("#file", picture);
      await page.fill("#vin", seen);
      await page.click("button[value=export]");
      assert.match(await page.textContent(".signal"), new RegExp(word, "s"), seen);
      assert.match(await page.textContent(".signal"), /TEST CERTIFICATE/);
    }
    await sound(page, "border-answer");
  });

  await check("a certificate is checked in the browser itself, also without network", async () => {
    const [file, vin] = certificate(".html");
    const answers = async (seen, word) => {
      await page.setInputFiles("#file", file);
      await page.fill("#vin", seen);
      await page.click("button[value=export]");
      await page.locator("#answer", { hasText: word }).waitFor();
    };
    await page.goto(`${origin}/console/verify?certificate=1`);
    await answers(vin, "TEST CERTIFICATE");
    await sound(page, "verify-answer");
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.waitForFunction(async () => (await (await caches.open("tongguan-verify")).keys()).length > 10);
    await browser.setOffline(true);
    try {
      await page.reload();
      await answers(vin, /CHECK FIRST.*NO AUTHORITY KNOWN.*genuine and valid.*Is it this car.*Who stands.*has not seen.*What to do/s);
      await sound(page, "verify-offline");
      await answers("LSVAU2A37N2100005", "STOP");
      await page.setInputFiles("#file", { name: "next.txt", mimeType: "text/plain", buffer: Buffer.from("the next code") });
      assert.equal(await page.inputValue("#vin"), "");
    } finally {
      await browser.setOffline(false);
    }
  });

  await require("./fallback.cjs")(launch);

  // The demo's clerk has none of the sample cars. Their exporter takes over, and is its own officer.
  await signIn(page, "--role exporter --role licence_officer --role customs_officer --tenant demo --organisation 91654004MA8TGD002K --person");

  await check("a case is answered, licensed with others and certified", async () => {
    await photograph(browser, "LVVTGD400N0000040");
    await page.goto(`${origin}/console/cases?vin=LVVTGD400N0000040`);
    await page.click("#answers table a");
    await page.selectOption("select[name='fact:vehicle.steering']", "LHD");
    await page.click("text=State and submit again");
    await awaitWorkerResult(page, page.locator("h1 .tag", { hasText: "Needs licence" }));
    await page.goto(`${origin}/console/cases?state=READY`);
    await page.check("#answers input[type=checkbox]");
    await page.click("text=Apply for one licence");
    await page.click("text=I have applied");
    await page.click("a:text('Enter the licence')");
    await page.fill("input[name^='number:']", "26-AA-000001");
    await page.fill("#issuer", "商务部");
    await page.click("button:text('Save the licence')");
    await awaitWorkerResult(page, page.locator("tr", { hasText: "LVVTGD400N0000040" }).locator(".tag.done"));
  });

  await check("the photograph of the signed car is shown beside the car", async () => {
    await page.click("a:has-text('LVVTGD400N0000040')");
    await page.locator(".qr-code svg").waitFor();
    const [paper] = await Promise.all([page.waitForEvent("download"), page.click("a[href$='certificate.pdf']")]);
    await page.goto(`${origin}/console/border`);
    await page.setInputFiles("#file", { name: "certificate.pdf", mimeType: "application/pdf", buffer: fs.readFileSync(await paper.path()) });
    await page.fill("#vin", "LVVTGD400N0000040");
    await page.click("button[value=export]");
    await page.waitForFunction(() => document.querySelector("img.photograph")?.naturalWidth === 640);
    await sound(page, "border-photograph");
  });

  await check("a missing paper is attached where the case asks for it", async () => {
    await page.goto(`${origin}/console/cases?vin=LC0TGD168S0000016`);
    await page.click("#answers table a");
    await page.click("#attach summary");
    assert.equal(await page.inputValue("#kind"), "after-sales-confirmation");
    await page.setInputFiles("#paper", { name: "letter.pdf", mimeType: "application/pdf", buffer: Buffer.from("%PDF-1.7 letter") });
    await page.fill("#issuer", "比亚迪汽车有限公司");
    await page.selectOption("#issuer_kind", "ISSUER_KIND_MANUFACTURER");
    await page.fill("#issued", "2026-02-20");
    await page.check("input[name=sealed]");
    await page.click("#attach button");
    await page.locator("#documents li", { hasText: "比亚迪汽车有限公司" }).waitFor();
  });

  await check("another exporter's car is not among the user's cars, and has no exporter's buttons", async () => {
    const vin = "LZWTGD49XN0000049";
    await page.goto(`${origin}/console/cars?text=${vin}`);
    assert.equal(await page.locator("#cars tbody tr").count(), 0);

    await page.goto(`${origin}/console/cases?vin=${vin}`);
    await page.click("#answers table a");
    await page.locator("#held, #decision[open]").first().waitFor();
    assert.equal(await page.locator("form[action$=submit], form[action$=withdraw], a[href*='/move'], #attach").count(), 0);
  });

  await check("customs reserves a certificate and uses it once", async () => {
    const [picture, vin] = certificate(".png", "03-");
    await page.goto(`${origin}/console/border`);
    await page.setInputFiles("#file", picture);
    await page.fill("#vin", vin);
    await page.click("button[value=export]");
    await page.fill("#movement", "530120260000000001");
    await page.click("button:text-is('Reserve')");
    await page.click("button:text('Use, once')");
    await page.locator("main", { hasText: "used" }).waitFor();
    assert.equal(await page.locator("button:text('Use, once')").count(), 0);
  });

  await check("an odometer shows what was turned back", async () => {
    await page.goto(`${origin}/console/odometer?vin=LGBTGD306L0000030`);
    const known = await page.locator("tbody tr").count();
    await page.fill("#consent", "mandate-1");
    await page.click("main button");
    await page.waitForLoadState();
    assert.match(await page.textContent(".lead"), /turned back.*121,300\u{a0}km/su);
    assert.ok((await page.locator("tbody tr").count()) > known + 5 && (await page.locator(".chart .doubt").count()) > 0);
    await sound(page, "odometer");
  });

  await check("the overview counts the cases and leads to them", async () => {
    await page.goto(`${origin}/console/overview`);
    const refused = page.locator(".figures div", { hasText: "may not leave" });
    const count = Number(await refused.locator("dd").textContent());
    await refused.locator("a").click();
    await page.waitForLoadState();
    assert.equal(await page.locator("#answers tbody tr").count(), count);
  });

  await check("a ship is checked against its manifest", async () => {
    const papers = ["04-", "05-", "07-"].map((number) => certificate(".pdf", number));
    for (const [vins, word] of [[papers.map(([, vin]) => vin), "RELEASE"], [[papers[0][1]], "STOP"]]) {
      await page.goto(`${origin}/console/manifest`);
      await page.setInputFiles("#files", papers.map(([file]) => file));
      await page.fill("#vins", vins.join("\n"));
      await page.click("button[value=export]");
      assert.match(await page.textContent(".signal h1"), new RegExp(word));
    }
    await sound(page, "manifest-answer");
  });

  await check("a form of another site changes nothing", async () => {
    const cookie = (await browser.cookies()).map((one) => `${one.name}=${one.value}`).join("; ");
    for (const headers of [{ "sec-fetch-site": "cross-site" }, { origin: "https://evil.example" }]) {
      const answer = await fetch(`${origin}/console/batches`, { method: "POST", headers: { ...headers, cookie }, redirect: "manual" });
      assert.equal(answer.status, 403);
    }
  });

  const waiting = async (state) => {
    await page.goto(`${origin}/console/cases?state=${state}`);
    return page.locator("#answers table a").first().getAttribute("href");
  };
  const pages = {
    home: "/console",
    list: answers.slice(origin.length),
    car: "/console/car?vin=&first=2022-05&power=BEV&category=M1&made=2022-04&sound=yes&price=98000#charges-RU",
    market: "/console/markets/RU",
    cases: "/console/cases",
    case: await waiting("NEEDS_INFORMATION"),
    refused: await waiting("REFUSED"),
    border: "/console/border",
    manifest: "/console/manifest",
    declaration: "/console/declaration",
    officer: "/console/cases?state=OFFICER",
    desk: "/console/desk",
    batches: "/console/batches",
    certificates: "/console/certificates",
    verify: "/console/verify",
    overview: "/console/overview",
    missing: "/console/nowhere",
  };
  await everywhere(page, pages);
  await officers(page);
  await require("./camera.cjs")(launch);

  // Only the inspector's checks need Tesseract. The demo searches its PATH at each use.
  const tesseract = path.join(folder, "programs/tesseract");
  fs.symlinkSync(process.env.TESSERACT, tesseract);
  await require("./yard.cjs")(browser);
  fs.unlinkSync(tesseract);

  await require("./authority.cjs")(page);
  await require("./integrator.cjs")(page);
  await require("./apart.cjs")(page);

  await check("pages work without scripts, and say so when nobody is signed in", async () => {
    await browser.clearCookies();
    const plain = await page.request.get(`${origin}/console/cases`);
    assert.match(plain.url(), /sign-in\?next=%2Fconsole%2Fcases/);
    await page.goto(`${origin}/`);
    await sound(page, "sign-in");
  });
  await check("no page had an error", async () => assert.deepEqual(wrong.filter((one) => !/40[04]|ERR_INTERNET_DISCONNECTED/.test(one)), []));
  await browser.close();
  await exporterChecks;
  console.log(`${counts.passed} passed, ${counts.failed} failed`);
  process.exitCode = counts.failed ? 1 : 0;
};
main();
