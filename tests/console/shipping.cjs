// The second half of an export in Chinese: inspection, papers, licence, certificates, the buyer's link, exit and deregistration.
// Each step starts from the navigation, so that it counts every click that a clerk needs.
"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const { awaitWorkerResult } = require("./waiting.cjs");

/**
 * A person at the console. The caller counts what `click` and `fill` do, and `look` checks the open page.
 * @typedef {import("playwright-core").Page} Page
 * @typedef {import("playwright-core").Locator} Locator
 * @typedef {object} User
 * @property {Page} page
 * @property {(target: Locator) => Promise<void>} click
 * @property {(field: Locator, text: string) => Promise<void>} fill
 * @property {(name: string) => Promise<void>} look
 */

/** What the instruments show for a car that is in order, by item of the catalogue. */
const GOOD_VALUES = {
  "brake.axle_ratio": 72,
  "brake.imbalance": 5,
  "brake.parking_ratio": 28,
  "headlamp.high_beam": 21500,
  "tyre.tread": 5,
  "emission.idle_co": 0.1,
  "emission.idle_hc": 9,
  "ev.state_of_health": 90,
};

/** An electronic seal is a further revision of a PDF. The print alone documents nothing. */
const SEAL = "\n999 0 obj\n<< >>\nstream\nBT (Seal) Tj ET\nendstream\nendobj\nstartxref\n0\n%%EOF\n";

/** @param {Page} page @param {string} name */
const section = (page, name) => page.locator(".top .sections").getByRole("link", { name, exact: true });
/** @param {Page} page @param {string} name */
const link = (page, name) => page.locator("main").getByRole("link", { name, exact: true }).first();
/** @param {Page} page @param {string} name */
const button = (page, name) => page.locator("main").getByRole("button", { name, exact: true }).first();
/** @param {Page} page @param {string | RegExp} text */
const awaitNotice = (page, text) => page.getByRole("status").filter({ hasText: text }).waitFor();

/** Clicks a link to a file, and returns the file's bytes. @param {User} user @param {Locator} target */
const download = async (user, target) => {
  const [file] = await Promise.all([user.page.waitForEvent("download"), user.click(target)]);
  return fs.readFileSync(await file.path());
};

/** On the page of proposed codes: accepts the proposals. @param {User} user */
const confirmCodes = async (user) => {
  await user.page.getByRole("heading", { name: "确认商品编码" }).waitFor();
  await user.look("commodity-codes");

  await user.click(button(user.page, "确认商品编码"));
  await user.page.waitForURL(/\/console\/cars/);
};

/**
 * On the page of the papers of chosen cars: prints a paper, seals it, and uploads it.
 * @param {User} user
 * @param {string} kind
 * @param {Record<string, string>} fields What the issuer wrote into the paper, by label.
 */
const sealPaper = async (user, kind, fields) => {
  const paper = user.page.locator(`li[data-kind=${kind}]`).first();
  await paper.waitFor();
  await user.look(`papers-${kind}`);

  const print = await download(user, paper.getByRole("link", { name: /PDF/ }).first());
  assert.equal(print.subarray(0, 4).toString(), "%PDF");
  const buffer = Buffer.concat([print, Buffer.from(SEAL)]);

  const [chooser] = await Promise.all([user.page.waitForEvent("filechooser"), user.click(paper.locator("input[type=file]"))]);
  await chooser.setFiles({ name: "扫描件.pdf", mimeType: "application/pdf", buffer });
  for (const [label, text] of Object.entries(fields)) await user.fill(paper.getByLabel(label), text);
  await user.click(paper.getByRole("button", { name: "确认已盖章并上传" }));

  await paper.locator(".tag", { hasText: "已上传盖章件" }).waitFor();
};

/** @param {User} user */
const sealDeclaration = (user) => sealPaper(user, "conformity-declaration", {});

/** @param {User} user */
const sealMakersLetter = (user) =>
  sealPaper(user, "after-sales-confirmation", { 确认书所列境外维修网点: "Almaty Auto Service", 网点地址: "Алматы, пр. Райымбека 200" });

/**
 * The inspector reports every waiting car as in order. Returns the number of reports.
 * @param {Page} page A page on which an inspector is signed in.
 * @param {(vin: string) => { engine: string, odometer: number, colour?: string, battery?: string }} readCar What the inspector reads on a car.
 * @param {(name: string) => Promise<void>} [look]
 */
const inspectWaitingCars = async (page, readCar, look = async () => {}) => {
  await section(page, "车辆检测").click();
  await page.locator("#orders").waitFor();
  await look("yard-orders");
  const count = await page.locator("#orders tbody tr").count();

  for (let number = 1; number <= count; number += 1) {
    await link(page, "开始检测").click();
    await page.waitForURL(/draft=/);
    const car = readCar(await page.inputValue("#vin"));

    await page.fill("#engine", car.engine);
    await page.selectOption("#colour", car.colour ?? "A");
    await page.fill("#odometer", String(car.odometer));
    if (car.battery) await page.fill("#battery", car.battery);
    await page.selectOption("#steering", "STEERING_LEFT");
    await page.evaluate(fillChecksAndValues, { values: GOOD_VALUES, number });
    // A phone shows one step at a time. The report passes only if the earlier steps have kept what was typed.
    while (await page.isVisible("#next-step")) await page.click("#next-step");
    await page.fill("#number", `JC-${String(await page.inputValue("#vin")).slice(-6)}`);
    await page.fill("#inspector", "JY-01");
    if (number === 1) await look("yard-form");

    await button(page, "提交报告").click();
    await page.locator(".lead .answer", { hasText: "检测合格" }).waitFor();
    if (number === 1) await look("yard-report");
    await link(page, "下一辆").click();
  }

  await page.getByText("暂无待检车辆").waitFor();
  await page.waitForLoadState();
  assert.equal(await page.locator("#reports tbody tr").count(), Math.min(count, 50));
  await look("yard-reports");
  return count;
};

/**
 * Runs in the page. No two cars get the same values, because the service reports copied measurements.
 * @param {{ values: Record<string, number>, number: number }} given
 */
const fillChecksAndValues = ({ values, number }) => {
  for (const radio of document.querySelectorAll("input[type=radio][value=CONFORMING]")) radio.checked = true;

  document.querySelectorAll(".values input").forEach((field, index) => {
    const usual = values[field.name.split("@")[0]];
    const percent = (number * (2 * index + 3) + index * index) % 53;
    if (usual) field.value = (usual * (1 + percent / 700)).toFixed(2);
  });
};

/** Puts all cars that passed the check into batches. Returns the number of batches. @param {User} user */
const formBatches = async (user) => {
  const { page } = user;
  await user.click(section(page, "许可证"));
  await user.click(link(page, "组成许可证批次"));
  await button(page, "确认组批").waitFor();
  await user.look("batches-new");

  await user.click(button(page, "确认组批"));
  await page.waitForURL(/\/console\/batches(\?done=|\/[0-9a-f]{8})/);
  if (!page.url().includes("?done=")) return 1;

  await user.look("batches");
  return page.locator(".records tbody tr").count();
};

/** Downloads the papers of each batch that has no licence yet. @param {User} user */
const printPapers = async (user) => {
  const { page } = user;
  const waiting = page.locator(".records tbody tr", { has: page.locator(".tag.todo") }).locator("th a");

  let count = 1;
  for (let index = 0; index < count; index += 1) {
    if (new URL(page.url()).pathname !== "/console/batches") await user.click(section(page, "许可证"));
    await waiting.first().waitFor();
    count = await waiting.count();

    await user.click(waiting.nth(index));
    await page.locator("#papers").waitFor();
    if (index === 0) await user.look("batch");
    const archive = await download(user, link(page, "全部下载（ZIP）"));
    assert.equal(archive.subarray(0, 2).toString(), "PK");
    assert.ok(archive.includes("附表"), "the papers lack the annex of the licence");
  }
};

/** Enters one licence for each batch, and waits for the certificates of this many cars. @param {User} user @param {number} cars */
const enterLicences = async (user, cars) => {
  const { page } = user;
  await user.click(section(page, "许可证"));
  await user.click(link(page, "录入许可证"));
  await button(page, "保存许可证").waitFor();
  await user.look("licences");

  const numbers = await page.locator("input[name^='number:']").all();
  for (const [index, field] of numbers.entries()) await user.fill(field, `26-65-10000${index + 1}`);
  const issuer = page.getByLabel("发证机关");
  if (!(await issuer.inputValue())) await user.fill(issuer, "新疆维吾尔自治区商务厅");
  await user.click(button(page, "保存许可证"));

  await awaitNotice(page, `已录入 ${numbers.length} 份许可证`);
  await awaitWorkerResult(page, page.locator(".records .tag.done").nth(cars - 1));
  await user.look("certificates");
};

/** From the list of certificates: opens the first. Returns the car's VIN. @param {User} user */
const openCertificate = async (user) => {
  const { page } = user;
  await user.click(page.locator(".records tbody th a").first());

  await page.locator(".qr-code svg").waitFor();
  assert.match(await page.innerText("h1"), /有效/);
  assert.match(await page.innerText("#sources"), /由出口企业报告/);
  await user.look("certificate");
  return page.innerText(".lead.vin");
};

/**
 * From a certificate: creates a link in Russian without the charges, opens it without signing in, and withdraws it.
 * @param {User} user
 * @param {Page} buyer A page on which nobody is signed in.
 * @param {(name: string) => Promise<void>} [lookAsBuyer]
 */
const shareWithBuyer = async (user, buyer, lookAsBuyer = async () => {}) => {
  const { page } = user;
  const vin = await page.innerText(".lead.vin");
  await user.click(link(page, "买家链接"));
  await page.getByLabel("不显示进口税费").check(); // An option, which the count of clicks leaves out.
  await user.click(button(page, "生成链接"));
  const address = await page.inputValue("#link");
  await user.look("buyer-link");

  await buyer.goto(address);
  assert.equal(await buyer.getAttribute("html", "lang"), "ru");
  const text = await buyer.innerText("main");
  for (const part of [vin, "Экспортная лицензия получена", "История пробега", "Сертификат действует"]) assert.ok(text.includes(part), `${part}: ${text}`);
  assert.doesNotMatch(text, /KZT/, "the charges are left out");
  await lookAsBuyer("buyer");

  await user.click(button(page, "撤回"));
  await awaitNotice(page, "链接已撤回");
  assert.equal((await buyer.request.get(address)).status(), 404);
};

/** Reports the exit of all certified cars, which must be this many. @param {User} user @param {number} cars */
const reportExits = async (user, cars) => {
  const { page } = user;
  await user.click(section(page, "待办"));
  await user.click(page.locator("#next-steps .button"));
  await button(page, "确认已出境").waitFor();
  await user.look("exits");

  const declarations = await page.locator("input[name^='declaration:']").all();
  for (const [index, field] of declarations.entries()) await user.fill(field, `94042026000000000${index + 1}`);
  await user.click(button(page, "确认已出境"));
  await awaitNotice(page, `已报告 ${cars} 辆出境`);
};

/** From the list of certificates: reports the deregistration of all cars that left. @param {User} user @param {number} cars */
const reportDeregistrations = async (user, cars) => {
  const { page } = user;
  await user.click(link(page, "报告注销"));
  await button(page, "确认已注销").waitFor();
  await user.look("deregistrations");

  await user.fill(page.getByLabel("注销证明编号"), "ZX-2026-0001");
  await user.click(button(page, "确认已注销"));
  await awaitNotice(page, `已报告 ${cars} 辆注销登记`);
  await user.look("certificates-done");
};

module.exports = {
  GOOD_VALUES,
  confirmCodes,
  enterLicences,
  formBatches,
  inspectWaitingCars,
  openCertificate,
  printPapers,
  reportDeregistrations,
  reportExits,
  sealDeclaration,
  sealMakersLetter,
  shareWithBuyer,
};
