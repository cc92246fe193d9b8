// A clerk's mistakes and changes of plan, and how she corrects each. Every scenario starts with a company and one contract.
"use strict";
const clerk = require("./clerk.cjs");
const shipping = require("./shipping.cjs");
const { assert } = require("./common.cjs");
const { awaitWorkerResult } = require("./waiting.cjs");

const { button, field, link, section } = clerk;

/** What one correction may cost. */
const MAX_CLICKS = 8;

/** Runs a correction, and checks and prints its clicks. */
const correct = async (user, name, work) => {
  const before = user.effort.clicks;
  await work();

  const clicks = user.effort.clicks - before;
  console.log(`        ${name}: ${clicks} clicks`);
  assert.ok(clicks <= MAX_CLICKS, `${name} takes ${clicks} clicks`);
};

/** The year in China, which the numbers of invoices have. */
const year = () => clerk.dayIn(0).slice(0, 4);
const mainText = ({ page }) => page.innerText("main");
const rowOf = ({ page }, car) => page.locator(".records tbody tr", { hasText: car.vin });

/** Returns the name of the file that a click downloads. */
const download = async (target) => {
  const [file] = await Promise.all([target.page().waitForEvent("download"), target.click()]);
  return file.suggestedFilename();
};

const openCar = async (user, car) => {
  await user.click(section(user, "车辆"));
  await user.click(rowOf(user, car).locator("th a"));
};

/** Uploads a list that names each car's country, up to the page that shows its columns. */
const sendStock = async (user, cars) => {
  const headings = "车架号,品牌,车型,型号,车辆类型,使用性质,能源类型,方向盘,上牌日期,表显里程,售价(万元),FOB价(美元),目的国,备注";
  const rows = cars.map((car) => [
    car.vin, car.brand, car.model, "FV7207FCDCG", "小型轿车", "非营运", car.fuel, car.steering ?? "左舵", car.registered, car.kilometres, 12.8,
    car.price, car.country, car.remark,
  ]);

  if (new URL(user.page.url()).pathname !== "/console/cars") await user.click(section(user, "车辆"));
  await user.click(link(user, "导入 Excel"));
  await user.upload(user.page.locator("#list"), [{ name: "库存.csv", mimeType: "text/csv", buffer: Buffer.from([headings, ...rows].join("\n")) }]);
  await user.click(button(user, "上传并查询"));
};

/** Goes on from there to the page on which the cars are taken on. */
const uploadStock = async (user, cars) => {
  await sendStock(user, cars);
  await user.click(button(user, "确认并继续"));
  await user.click(link(user, "选车建单"));
};

const uploadListTwice = async (user) => {
  const { page } = user;
  const first = { ...clerk.buildCar("petrol", 1), country: "哈萨克斯坦" };
  const flooded = { ...clerk.buildCar("petrol", 2), country: "吉尔吉斯斯坦", price: "", remark: "泡水车" };
  const added = { ...clerk.buildCar("petrol", 3), country: "哈萨克斯坦" };

  await uploadStock(user, [first, flooded]);
  await user.click(rowOf(user, flooded).getByRole("link", { name: "新建合同" }));
  await clerk.fillContract(user, "HT-0002");
  assert.match(await rowOf(user, flooded).innerText(), /损伤：泡水.*128,000\.00 CNY/s);
  await user.look("take-on-countries");
  await user.click(button(user, "加入合同"));
  assert.match(await rowOf(user, first).innerText(), /大众 迈腾.*HT-0001/s);
  assert.match(await rowOf(user, flooded).innerText(), /吉尔吉斯斯坦.*HT-0002/s);

  await page.goto(new URL("?text=迈腾", page.url()).href);
  assert.equal(await page.locator("#cars tbody tr").count(), 2, "cars found by their name");

  await correct(user, "a list uploaded again", async () => {
    await uploadStock(user, [{ ...first, price: 11_500, kilometres: first.kilometres + 200 }, flooded, added]);
    assert.match(await page.innerText("#list-counts"), /新增 1 辆，有变更 1 辆，无变化 1 辆/);
    assert.match(await rowOf(user, first).innerText(), /表显里程.*单价: 12,050\.00 USD → 11,500\.00 USD/s);
    assert.ok(!(await rowOf(user, first).getByRole("checkbox").isChecked()), "a row that replaces a price");
    await user.click(rowOf(user, first).getByRole("checkbox"));
    await user.look("take-on-again");
    await user.click(button(user, "应用到所选车辆"));
  });
  await openCar(user, first);
  assert.match(await mainText(user), /11,500\.00 USD/);

  await correct(user, "a wrong remark of the list", async () => {
    await openCar(user, flooded);
    assert.match(await mainText(user), /损伤：泡水.*清单价格\s+128,000\.00 CNY/s);
    await user.click(page.locator("#car-history a"));
    await user.click(page.getByLabel("损伤：泡水"));
    await user.click(button(user, "保存"));
  });
  assert.doesNotMatch(await mainText(user), /损伤：泡水/);

  await user.click(link(user, "改签或取消销售"));
  await user.choose(field(user, "改签到"), "暂无新买家：先关闭，以后再改签");
  await user.click(button(user, "确认"));
  const mistyped = { ...added, vin: added.vin.replace(/3$/, "4") };
  await uploadStock(user, [flooded, mistyped]);
  assert.match(await rowOf(user, flooded).innerText(), /销售已取消/);
  assert.ok(!(await rowOf(user, flooded).getByRole("checkbox").isChecked()), "a cancelled car");

  await rowOf(user, mistyped).getByRole("checkbox").check();
  await user.click(page.locator(".bulk button"));
  assert.match(await mainText(user), /车架号校验位不符/);
};

const correctBeforeLicence = async (user, prepareCars) => {
  const { page } = user;
  const cars = [1, 2, 3].map((number) => clerk.buildCar("petrol", number));
  const [resold, mistyped, withWrongFile] = cars;
  await prepareCars(cars);
  await shipping.formBatches(user);
  const batch = page.url();

  await user.click(section(user, "合同"));
  await user.click(link(user, "新建合同"));
  await user.choose(field(user, "目的国"), "吉尔吉斯斯坦");
  await clerk.fillContract(user, "HT-0002");
  await correct(user, "a cancelled sale", async () => {
    await openCar(user, resold);
    await user.click(link(user, "改签或取消销售"));
    await user.choose(field(user, "改签到"), { index: 1 });
    await user.look("move");
    await user.click(button(user, "确认"));
  });
  assert.match(await mainText(user), /HT-0002.*吉尔吉斯斯坦.*100001 登记证书\.pdf/s);
  await page.goto(batch);
  assert.equal(await page.locator(".records tbody tr").count(), 2, "cars that stay in the batch");

  await correct(user, "a wrong file", async () => {
    await openCar(user, withWrongFile);
    const document = page.locator("#documents li", { hasText: "100003 登记证书.pdf" });
    await user.click(document.getByText("文件有误？"));
    await user.look("car-documents");
    await user.click(document.getByRole("button", { name: "移除" }));
  });
  assert.match(await mainText(user), /单证已移除.*下一步：上传单证/s);

  const right = clerk.buildCar("petrol", 22);
  await correct(user, "a mistyped VIN", async () => {
    await openCar(user, mistyped);
    await user.click(link(user, "更正车架号"));
    await user.fill(field(user, "正确的车架号"), right.vin.replace(/2$/, "3"));
    await user.click(button(user, "更正车架号"));
    assert.match(await page.innerText(".field.invalid"), /校验位不符/);
    await user.fill(field(user, "正确的车架号"), right.vin);
    await user.click(button(user, "更正车架号"));
  });
  assert.match(await mainText(user), new RegExp(`${right.vin}.*车架号已更正.*检测`, "s"));

  await correct(user, "a mistyped company code", async () => {
    await clerk.openFromMenu(user, "企业信息");
    await user.click(link(user, "更正信用代码"));
    await user.fill(field(user, "统一社会信用代码"), "91654004MA8TGD022K");
    await user.click(button(user, "更正信用代码"));
    assert.match(await page.innerText(".field.invalid"), /校验码/);
    await user.fill(field(user, "统一社会信用代码"), "91654004MA8TGD022M");
    await user.click(button(user, "更正信用代码"));
  });
  assert.match(await mainText(user), /3 辆车已改用新代码/);
  await openCar(user, resold);
  assert.match(await page.locator(".tasks li", { hasText: "转让待出口" }).first().innerText(), /已完成/);
  await user.look("car-with-new-code");
  await user.click(link(user, "100001 登记证书.pdf"));
  const file = await page.request.get(new URL(await link(user, "下载原文件").getAttribute("href"), page.url()).href);
  assert.match(await file.text(), /^%PDF/);
};

const correctReports = async (user, prepareCars) => {
  const { page } = user;
  const cars = [1, 2].map((number) => clerk.buildCar("petrol", number));
  const [left, stayed] = cars;
  const openCorrection = async (car, label) => {
    await openCar(user, car);
    await user.click(page.locator(".summary div", { hasText: label }).getByRole("link"));
  };
  const correctNumber = (label, wrong, right) => correct(user, label, async () => {
    await openCorrection(left, label);
    await user.fill(field(user, label), wrong);
    await user.click(button(user, "保存更正"));
    await page.locator(".field.invalid").waitFor();
    await user.look(`correct-${right}`);
    await user.fill(field(user, label), right);
    await user.click(button(user, "保存更正"));
    assert.match(await mainText(user), new RegExp(`已更正.*${right}`, "s"));
  });

  await prepareCars(cars);
  await shipping.formBatches(user);
  await shipping.enterLicences(user, cars.length);
  await correctNumber("许可证号", "26-65-1", "26-65-200002");
  await shipping.reportExits(user, cars.length);
  await correctNumber("报关单号", "123", "940420260000000009");
  await clerk.openFromMenu(user, "证书");
  await shipping.reportDeregistrations(user, cars.length);
  await correctNumber("注销证明编号", "1", "ZX-2026-0009");

  await correct(user, "a deregistration and an exit too many", async () => {
    await openCorrection(stayed, "注销证明编号");
    await user.click(button(user, "撤回注销报告"));
    await user.click(page.locator(".summary div", { hasText: "报关单号" }).getByRole("link"));
    await user.click(button(user, "撤回出境报告"));
  });
  // The other cars have used the licence, so this one was left behind unless it is on their declaration.
  assert.match(await mainText(user), /已获证.*下一步：未随行：重新申领/s);
  await user.click(clerk.nextStep(user, "未随行：重新申领"));
  await user.look("left-behind");
  await user.click(page.getByRole("link", { name: "已出境，补报" }));
  assert.equal(await page.inputValue("input[name^='declaration:']"), "940420260000000009", "the licence's declaration");
};

const readBlockedCar = async (user) => {
  const { page } = user;
  const sound = { ...clerk.buildCar("petrol", 1), country: "哈萨克斯坦" };
  const barred = { ...clerk.buildCar("petrol", 2), country: "哈萨克斯坦", steering: "右舵" };

  await uploadStock(user, [sound, barred]);
  await user.click(rowOf(user, barred).getByRole("checkbox"));
  await user.click(button(user, "加入合同"));
  const status = await rowOf(user, barred).locator(".tag").innerText();
  assert.equal(status, "受阻");
  assert.doesNotMatch(await page.innerText(".bulk"), /出境|注销|批次/);

  await openCar(user, barred);
  assert.equal(await page.innerText("h1 .tag"), status);
  assert.match(await page.innerText("#next-steps"), /右.*更正车辆信息.*改签或取消销售/s);
  assert.match(await page.innerText(".summary"), /表显里程\s+[\d,]+\s公里/);
  await user.click(page.locator(".why summary:visible").first());
  assert.match(await page.locator(".why[open] small").first().innerText(), /方向盘位置：右舵/);
  await user.look("car-blocked");
};

const correctStatusAndMileage = async (user) => {
  const { page } = user;
  const car = { ...clerk.buildCar("petrol", 1), country: "哈萨克斯坦" };
  const enterStatus = async (opener, label) => {
    await user.click(page.locator("#next-steps").getByRole("link", { name: opener }));
    await page.locator("select[name^=police_status]").selectOption({ label });
    user.effort.clicks += 2;
    await user.click(button(user, "保存"));
  };

  await uploadStock(user, [{ ...car, kilometres: 340_000 }]);
  await user.click(button(user, "加入合同"));
  await correct(user, "a mistyped mileage", async () => {
    await uploadStock(user, [{ ...car, kilometres: 34_000 }]);
    await user.click(page.locator("main .actions button").first());
  });
  assert.match(await page.innerText(".summary"), /34,000\s公里/);

  await enterStatus("补充信息", "被盗抢");
  assert.equal(await page.innerText("h1 .tag"), "受阻");
  await correct(user, "a wrong police status", () => enterStatus("修改", "正常"));
  assert.equal(await page.innerText("h1 .tag"), "准备中");
};

const uploadAndDownload = async (user) => {
  const { page } = user;
  const car = { ...clerk.buildCar("petrol", 1), country: "哈萨克斯坦" };
  const switchLanguage = (name) => user.click(page.locator("#languages").getByText(name));

  await sendStock(user, [car]);
  await switchLanguage("English");
  assert.match(await mainText(user), new RegExp(`库存.csv.*Read as.*${car.vin}`, "is"));
  await switchLanguage("中文");
  await user.click(button(user, "确认并继续"));
  await user.click(link(user, "选车建单"));
  await user.click(button(user, "加入合同"));

  await user.click(link(user, "上传单证"));
  await page.locator("#scans").evaluate((input) => {
    const files = new DataTransfer();
    files.items.add(new File([new Uint8Array(51 << 20)], "扫描.pdf"));
    input.files = files.files;
    input.dispatchEvent(new Event("change", { bubbles: true }));
  });
  assert.match(await page.innerText("#uploads [data-state=failed]"), /扫描.pdf.*最多上传 50 MB/s);

  await page.route("**/scans/file", (route) => route.abort(), { times: 1 });
  await user.upload(page.locator("#scans"), [clerk.buildScan("100001 登记证书")]);
  const interrupted = page.locator("#uploads li", { hasText: "登记证书" });
  await interrupted.getByText("该文件未能上传").waitFor();
  await user.look("scans-failed");
  await user.click(interrupted.getByRole("button", { name: "重试" }));
  await clerk.sendScans(user);
  await switchLanguage("Русский");
  assert.match(await mainText(user), /Документы.*100001 登记证书.pdf/is);
  await switchLanguage("中文");
  await user.click(field(user, "这些单证已加盖签发单位公章"));
  await user.click(button(user, "确认归档"));

  await user.click(link(user, "100001 登记证书.pdf"));
  assert.equal(await download(link(user, "下载原文件")), `机动车登记证书 ${car.vin}.pdf`);
  await user.page.goBack();
  await user.click(link(user, "生成单证"));
  assert.equal(await download(page.locator("a[href*='format=zip']")), `单证 ${car.vin}.zip`);
  assert.match(await download(page.locator("a[href*='format=pdf']").first()), new RegExp(`^\\p{Script=Han}\\S* ${car.vin}.pdf$`, "u"));
};

const sendPapersAbroad = async (user) => {
  const { page } = user;
  const cars = [1, 2].map((number) => ({ ...clerk.buildCar("petrol", number), country: "哈萨克斯坦" }));
  await uploadStock(user, cars);
  await user.click(button(user, "加入合同"));
  const ids = await page.locator("#cars input[name=case]").evaluateAll((boxes) => boxes.map((box) => `case=${box.value}`));
  const papers = new URL(`/console/papers?${ids.join("&")}`, page.url()).href;
  const offer = page.locator("li[data-kind=proforma-invoice]");

  await page.goto(papers);
  await download(link(user, "全部下载（ZIP）"));
  await page.reload();
  await user.click(offer.getByRole("button", { name: "出具（2 辆）" }));
  assert.equal(await download(offer.getByRole("link", { name: "下载 PDF" })), `形式发票 PI-${year()}-0001.pdf`);
  await user.click(link(user, "运输信息、编号及英文车名"));
  await user.fill(page.getByLabel("运输工具名称及航次号", { exact: true }), "X9012");
  await user.fill(page.getByLabel(new RegExp(`^集装箱号.*${cars[0].vin}`)), "CSQU3054383");
  await user.fill(page.getByLabel(new RegExp(`^英文品牌及车型.*${cars[0].vin}`)), "Volkswagen Passat");
  await user.look("paper-details");
  await user.click(button(user, "保存"));
  assert.equal(await offer.locator(".tag").innerText(), "已出具");
  await user.click(offer.locator("summary"));
  await user.click(offer.getByRole("button", { name: "出具修订版" }));
  assert.equal(await download(offer.getByRole("link", { name: "下载 PDF" })), `形式发票 PI-${year()}-0001 第 1 次修订.pdf`);

  await openCar(user, cars[0]);
  await page.goto(`${page.url().replace("/cars/", "/cases/")}/buyer`);
  await user.click(page.getByLabel("形式发票"));
  await user.click(page.getByLabel("商业发票"));
  await user.click(page.locator("main form button").first());
  await page.goto(await page.inputValue("#link"));
  assert.match(await mainText(user), /Volkswagen Passat.*X9012.*CSQU3054383.*инвойс\) готовится/s);
  assert.match(await download(page.locator("#files a")), /^Счёт-проформа PI-\d{4}-0001 редакция 1\.pdf$/);
  await page.goto(`${page.url()}?lang=zh`);
  await user.look("buyer-with-papers");
};

const cancelLicensedSale = async (user, prepareCars) => {
  const { page } = user;
  const cars = [1, 2].map((number) => clerk.buildCar("petrol", number));
  const [staying, cancelled] = cars;
  const invoice = page.locator("li[data-kind=invoice]");
  await prepareCars(cars);
  await shipping.formBatches(user);
  await shipping.printPapers(user);
  const batch = page.url();
  await user.click(invoice.getByRole("link", { name: "去补填" }));
  await user.click(page.locator("#missing .tasks li", { hasText: "买方地址" }).getByRole("link"));
  await page.locator("main details").evaluateAll((folds) => folds.forEach((fold) => fold.setAttribute("open", "")));
  await user.fill(field(user, "买方地址"), "Almaty");
  await user.fill(field(user, "买方税号"), "990140000385");
  await user.choose(page.locator("[name='contract.incoterm']"), "FCA");
  await user.click(button(user, "保存"));
  await page.goto(batch);
  await user.click(invoice.getByRole("button", { name: "出具（2 辆）" }));
  await shipping.enterLicences(user, cars.length);

  await openCar(user, staying);
  await user.click(link(user, "修改价格"));
  await user.fill(page.getByLabel("单价"), "11000");
  await user.look("licensed-price");
  await user.click(button(user, "保存"));
  assert.match(await mainText(user), /取得许可证后.*改为“11000.00”/);
  await user.click(link(user, "归档出运单据"));
  await user.upload(page.locator("#bill-of-lading"), [clerk.buildScan("提单")]);
  await user.look("filing");
  await user.click(button(user, "保存"));
  await user.click(link(user, "提单.pdf"));
  assert.match(await download(link(user, "下载原文件")), /^提单.*\.pdf$/);

  await correct(user, "a licensed sale", async () => {
    await openCar(user, cancelled);
    await user.click(link(user, "改签或取消销售"));
    await user.choose(field(user, "改签到"), "暂无新买家：先关闭，以后再改签");
    await user.click(page.getByLabel("确认撤销证书"));
    await user.look("cancel-licensed");
    await user.click(button(user, "确认"));
  });
  assert.match(await mainText(user), /取消了本次销售，证书已失效/);

  await user.click(section(user, "车辆"));
  await user.fill(page.getByRole("searchbox"), `INV-${year()}-0001`);
  assert.match(await download(button(user, "导出 Excel")), /^车辆 .*\.xlsx$/);
  assert.match(await rowOf(user, staying).innerText(), /USD\s+INV-\d{4}-0001/);
  await user.look("cars-with-invoices");

  await page.goto(batch);
  assert.match(await invoice.innerText(), /INV-\d{4}-0001 第 1 次修订.*1 辆/s);
  assert.match(await mainText(user), /销售已取消，但许可证仍包含该车/);
  assert.doesNotMatch(await page.innerText("li[data-kind=conformity-declaration]"), /需重新打印/);
  await user.click(invoice.locator("summary"));
  await user.look("issued-invoice");
  await user.fill(invoice.getByLabel("作废原因"), "抬头有误");
  await user.click(invoice.getByRole("button", { name: "作废" }));
  await user.click(section(user, "车辆"));
  await user.click(link(user, "发票台账"));
  await user.look("register");
  assert.equal(await download(page.getByRole("link", { name: "初版" })), `商业发票 INV-${year()}-0001 已作废.pdf`);
};

const confirmGuessedValues = async (user) => {
  const { page } = user;
  const car = clerk.buildCar("petrol", 1);
  const list = `车架号,车辆名称,车辆类型,使用性质,能源类型,方向盘,上牌日期\n${car.vin},大众 迈腾 2021款 330TSI,小型轿车,非营运,汽油,左舵,${car.registered}`;
  await user.click(section(user, "车辆"));
  await user.click(link(user, "导入 Excel"));
  await user.upload(page.locator("#list"), [{ name: "库存.csv", mimeType: "text/csv", buffer: Buffer.from(list) }]);
  await user.click(button(user, "上传并查询"));
  await user.click(button(user, "确认并继续"));
  await user.click(link(user, "选车建单"));
  await user.click(button(user, "加入合同"));
  await openCar(user, car);
  await user.click(link(user, "生成单证"));
  const papers = page.url();
  const declaration = page.locator("li[data-kind=conformity-declaration]");
  assert.match(await declaration.innerText(), /品牌、型号.*根据车名推测/s);

  await user.click(page.locator(".tasks li", { hasText: car.vin }).getByRole("link"));
  await user.fill(field(user, "车辆型号"), "FV7207FCDCG");
  await user.click(page.getByLabel("已与机动车登记证书核对一致"));
  await user.look("guessed-values");
  await user.click(button(user, "保存"));

  await page.goto(papers);
  assert.match(await mainText(user), /大众 迈腾/);
  assert.doesNotMatch(await declaration.innerText(), /推测|销售名称/);
  assert.ok((await declaration.getByRole("link", { name: /PDF/ }).count()) > 0);
};

const inspectAgainOnPaper = async (user) => {
  const { page } = user;
  const car = clerk.buildCar("petrol", 1);
  const cell = (question) => clerk.cell(user, question, car);
  await clerk.importCars(user, [car, clerk.buildCar("petrol", 2)]);
  await clerk.openDetails(user);
  await clerk.addDetails(user);
  await openCar(user, car);
  await clerk.enterPaperReports(user, [car]);

  await user.click(link(user, "更正录入错误"));
  await user.choose(cell("检测结论"), "不合格");
  await user.fill(cell("表显里程"), "3854");
  await user.click(button(user, "保存"));
  assert.match(await page.innerText(".field.invalid"), /已登记的里程为 38517 公里/);
  await user.fill(cell("表显里程"), "38,540");
  await user.click(button(user, "保存"));

  await user.click(clerk.nextStep(user, "上传复检报告"));
  await user.upload(page.locator("#scans"), [clerk.buildScan("复检")]);
  await clerk.sendScans(user);
  await user.click(field(user, "这些单证已加盖签发单位公章"));
  await user.click(button(user, "确认归档"));
  for (const [question, text] of Object.entries({ 报告编号: "JC-9", 表显里程: "38560", 检测日期: clerk.dayIn(0) })) await user.fill(cell(question), text);
  await user.choose(cell("检测结论"), "合格");
  await user.click(button(user, "保存"));
  assert.match(await mainText(user), /检测不合格.{1,20}出口企业自报/);

  await user.click(link(user, "生成单证"));
  await shipping.sealDeclaration(user);
  await user.click(page.locator(".next-step button"));
  await awaitWorkerResult(page, clerk.nextStep(user, "人工审核"));
  await user.look("car-inspected-again");
  await user.click(section(user, "待办"));
  assert.deepEqual(await page.locator(".sections > a").allTextContents(), ["待办", "待审", "车辆", "合同", "许可证"]);
};

const keepTyping = async (user) => {
  const { page } = user;
  const cars = [1, 2].map((number) => clerk.buildCar("petrol", number));
  const transfer = clerk.cell(user, "转让待出口日期", cars[1]);
  const restore = async () => {
    await user.click(button(user, "恢复已填内容"));
    assert.equal(await transfer.inputValue(), clerk.dayIn(-2));
  };
  await clerk.importCars(user, cars);
  await clerk.openDetails(user);

  await page.evaluate(() => (performance.now = () => Infinity));
  await transfer.click();
  await Promise.all([page.waitForRequest("**/keep-session"), user.fill(transfer, clerk.dayIn(-2))]);

  const question = page.waitForEvent("dialog").then((dialog) => dialog.accept());
  await Promise.all([question, user.click(section(user, "待办"))]);
  await user.click(page.locator(".draft a"));
  await user.look("draft");
  await restore();

  await page.context().clearCookies({ name: "tongguan_session" });
  await user.click(button(user, "保存"));
  await user.fill(page.locator("[name=login]"), "wang.fang");
  await user.fill(page.locator("[name=password]"), clerk.PASSWORD);
  await user.click(page.locator("#password-form button"));
  await restore();
  await clerk.addDetails(user);
  await page.waitForLoadState();
  assert.equal(await page.evaluate(() => sessionStorage.length), 0, "drafts after the save");

  await openCar(user, cars[0]);
  await clerk.enterPaperReports(user, [cars[0]]);
  await openCar(user, cars[1]);
  await user.click(clerk.nextStep(user, "录入检测报告"));
  await user.upload(page.locator("#scans"), [clerk.buildScan("100002 检测报告")]);
  await clerk.sendScans(user);
  await user.click(field(user, "这些单证已加盖签发单位公章"));
  await user.click(button(user, "确认归档"));
  assert.equal(await page.getByLabel("资质证书编号").inputValue(), "CMA-260001");
  for (const [name, text] of Object.entries({ 报告编号: "JC-2", 表显里程: "38560", 检测日期: clerk.dayIn(0) })) await user.fill(clerk.cell(user, name, cars[1]), text);
  await user.choose(clerk.cell(user, "检测结论", cars[1]), "合格");
  await user.click(button(user, "保存"));
  await link(user, "检测机构自我声明.pdf").waitFor();
};

module.exports = {
  "typing outlasts a wrong click and an ended session, and an inspection body is typed once": keepTyping,
  "a slip in a paper report is questioned, and a pass after a failure waits for a review": inspectAgainOnPaper,
  "a car with only a title is taken on, and its declaration waits for the registered brand and model": confirmGuessedValues,
  "a pro forma invoice is issued and revised, and the buyer gets it with the shipment": sendPapersAbroad,
  "a licensed sale is cancelled, and its invoice is revised, voided and still listed": cancelLicensedSale,
  "a mistyped mileage and a wrong police status are corrected": correctStatusAndMileage,
  "an upload outlasts a change of language, a large one is refused in words, and downloads have names": uploadAndDownload,
  "a blocked car has one status, and its page starts with the rule and the remedies": readBlockedCar,
  "numbers of licence, declaration and deregistration are checked and corrected, and reports are taken back": correctReports,
  "a cancelled sale, a wrong file, a VIN and the company's code are corrected before the licence": correctBeforeLicence,
  "a list with two countries is taken on in one round, and its next version is applied": uploadListTwice,
};
