// Ten cars for three countries, from a dealer's list to their deregistration. The inspection body only sends PDFs.
"use strict";
const clerk = require("./clerk.cjs");
const shipping = require("./shipping.cjs");
const { assert } = require("./common.cjs");

const { button, cell, dayIn, field, link, nextStep, section } = clerk;
const BUDGET = { clicks: 186, fields: 162 };
const CONTRACTS = { "HT-0001": "哈萨克斯坦", "HT-0002": "俄罗斯", "HT-0003": "阿联酋" };
const SALOON = { title: "大众 迈腾 2023款 330TSI", body: "轿车", model: "FV7207FCDCG" };
const SUV = { title: "哈弗 H6 2023款 两驱Max", body: "SUV", model: "CC6470CF06B" };
const ELECTRIC = { title: "比亚迪 海豚 2024款 时尚版", body: "轿车", model: "BYD7004BEV" };

const cars = [SALOON, SALOON, SUV, SUV, SALOON, SALOON, SALOON, ELECTRIC, ELECTRIC, ELECTRIC].map((kind, index) => ({
  ...clerk.buildCar(kind === ELECTRIC ? "electric" : "petrol", index + 1),
  ...kind,
  country: Object.values(CONTRACTS)[Math.max(0, Math.floor((index - 1) / 3))],
}));

/** Uploads a list that has sales titles instead of models, and opens its rows. */
const uploadList = async (user, transferDay) => {
  const headings = "车架号,车辆名称,车身类型,使用性质,能源类型,方向盘,排量,功率(kW),排放标准,出厂日期,上牌日期,表显里程,单价(USD),目的国,转让待出口日期";
  const rows = cars.map((car) => [
    car.vin, car.title, car.body, "非营运", car.fuel, "左舵", car.cc, 130, car.emission,
    car.manufactured, car.registered, car.kilometres, car.price, car.country, transferDay,
  ]);

  await user.click(link(user, "导入 Excel"));
  await user.upload(user.page.locator("#list"), [{ name: "库存.csv", mimeType: "text/csv", buffer: Buffer.from([headings, ...rows].join("\n")) }]);
  await user.click(button(user, "上传并查询"));
  await user.click(button(user, "确认并继续"));
  await user.click(link(user, "选车建单"));
  await user.look("take-on");
};

const fillGrid = async (user) => {
  const { page } = user;
  await user.click(nextStep(user, ""));
  await user.look("details-empty");
  const grid = page.locator("section .scroll");
  assert.equal(await grid.count(), 1, "open tables");
  const offsets = await grid.evaluate((frame) => {
    frame.style.maxHeight = "15rem";
    frame.scrollTo(frame.scrollWidth, frame.scrollHeight);
    const [outer, heading, car] = [frame, frame.querySelector("thead th"), frame.querySelector("tbody th")].map((element) => element.getBoundingClientRect());
    frame.style.maxHeight = "";
    return [heading.top - outer.top, car.left - outer.left];
  });
  assert.ok(offsets.every((offset) => Math.abs(offset) <= 1), "headings and cars stay in sight");
  assert.doesNotMatch(await page.textContent("main"), /飓风|四轮驱动/);

  await user.choose(cell(user, "机动车状态"), "正常");
  await user.fill(cell(user, "核定载客"), "5");
  await user.choose(cell(user, "欧洲排放等级"), "euro.6");
  await user.choose(cell(user, "品牌类型"), "1");
  await user.choose(cell(user, "出口享惠情况"), "0");
  await user.fill(cell(user, "电池"), "45");
  for (const set of await page.locator("section tbody tr:first-child details").all()) {
    await user.click(set.locator("summary"));
    const equipment = await set.locator("[value=abs], [value=era_glonass]").all();
    for (const box of equipment.length > 0 ? equipment : [set.locator("[value=none]")]) await user.click(box);
  }
  for (const car of cars) {
    await user.fill(cell(user, "车辆型号", car), car.model);
    await user.fill(cell(user, "整备质量", car), "1550");
  }
  await user.click(page.getByLabel("以上推测值"));
  await user.click(field(user, "未填写的商品编码采用系统建议"));
  await user.click(button(user, "保存"));
};

const sealDeclarations = async (user) => {
  await user.look("cars-inspected");
  for (const number of Object.keys(CONTRACTS)) {
    await clerk.actOnAllCars(user, "生成单证");
    await user.click(user.page.getByRole("link", { name: number }));
    await shipping.sealDeclaration(user);
  }
};

module.exports = async (user) => {
  const { page } = user;
  for (const [number, country] of Object.entries(CONTRACTS).slice(1)) {
    await user.click(link(user, "新建合同"));
    await user.choose(field(user, "目的国"), country);
    await clerk.fillContract(user, number);
  }
  await uploadList(user, dayIn(-13));
  await user.click(button(user, "加入合同"));
  await fillGrid(user);

  // The first list had the wrong day of the transfer.
  await uploadList(user, dayIn(-3));
  assert.equal(await page.locator(".changes li").count(), await page.locator(".changes li", { hasText: "转让待出口日期" }).count());
  await user.click(field(user, "全选"));
  await user.click(button(user, "应用到所选车辆"));
  await page.getByText("已保存 10 辆车").waitFor();

  await clerk.enterPaperReports(user, cars, Object.keys(CONTRACTS));
  assert.equal(await page.locator("#cars .tag", { hasText: "已检测" }).count(), cars.length);
  await sealDeclarations(user);
  await clerk.submitCars(user, cars);
  await shipping.formBatches(user);
  await shipping.printPapers(user);
  assert.doesNotMatch(await page.innerText("main"), /补充单证所需信息/, "the grid has asked for all values of the cars");
  await shipping.enterLicences(user, cars.length);
  await shipping.openCertificate(user);
  assert.match(await page.innerText("#demands"), /结果由出口企业按纸质报告录入/);
  await shipping.reportExits(user, cars.length);
  await shipping.reportDeregistrations(user, cars.length);
  await user.click(section(user, "车辆"));
  await clerk.awaitStage(user, "已完成", cars.length);

  const { clicks, fields } = user.effort;
  console.log(`        ten cars, with set-up, company and contracts: ${clicks} clicks, ${fields} typed fields`);
  assert.ok(clicks <= BUDGET.clicks && fields <= BUDGET.fields);
  assert.deepEqual(await page.locator(".sections > a").allTextContents(), ["待办", "车辆", "合同", "许可证"]);
  await user.click(section(user, "合同"));
  await user.click(link(user, "HT-0001"));
  await user.look("deal-done");
  await user.click(section(user, "车辆"));
  await user.click(page.locator("#cars th a", { hasText: cars[4].vin }));
  await user.look("car");
  await page.locator("#conditions").waitFor();
};
