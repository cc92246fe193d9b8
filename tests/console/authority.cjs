// An authority's officers work on the demo's application, in Chinese: they return it, refuse a car, and grant the others.
"use strict";
const fs = require("node:fs");
const path = require("node:path");
const { assert, check, folder, origin, signIn, sound, widths } = require("./common.cjs");

/** Signs in with the link that the demo printed under this label. */
const enter = async (page, label) => {
  const printed = fs.readFileSync(path.join(folder, "suite.log"), "utf8");
  await page.goto(new RegExp(`^  ${label} +(\\S+)`, "m").exec(printed)[1]);
  await page.click("#link-form button");
  await page.waitForURL(`${origin}/console/desk`);
};

const giveReason = async (page, reason) => {
  await page.fill("#reason", reason);
  await page.click("main form button");
};

const inspectAtBothWidths = async (page, name) => {
  for (const [width, size] of Object.entries(widths)) {
    await page.setViewportSize(size);
    await sound(page, `authority-${name}-${width}`, width === "desk");
  }
};

module.exports = async (page) => {
  await page.goto(`${origin}/console/language?to=zh&next=/console/verify`);

  await check("an officer looks through the scans of an application, and downloads none", async () => {
    await enter(page, "officer");
    await page.click("#applications a:has-text('5')");
    await page.click("#view-scans");
    const first = await page.textContent(".crumbs .vin");
    await page.click(".turning a:text('下一辆')");
    await page.locator(".crumbs .vin", { hasNotText: first }).waitFor();
    await page.waitForFunction(() => document.querySelector(".scan-picture img")?.naturalHeight === 2000);
    await inspectAtBothWidths(page, "scan");
  });

  await check("an authority returns an application, refuses a car and grants the others", async () => {
    await page.goto(`${origin}/console/desk`);
    await inspectAtBothWidths(page, "desk");
    await page.click("#applications a:has-text('5')");
    await page.locator("#grant").waitFor();
    const application = page.url();
    await inspectAtBothWidths(page, "application");

    await page.click("a:text-is('退回补正')");
    await giveReason(page, "请说明注册日期更改的原因。");
    await page.locator("h1", { hasText: "已退回补正" }).waitFor();

    await signIn(page, "--role exporter --tenant demo --organisation 91654004MA8TGD002K");
    await page.click(".returned:has-text('请说明注册日期更改的原因') a");
    await page.locator("#returned").waitFor();
    await sound(page, "authority-returned", false);
    await page.click("form[action$=submit] button");
    await page.locator("h1", { hasText: "已申领" }).waitFor();

    const retyped = page.locator(".application tbody", { hasText: "曾为" });
    await signIn(page, "--role licence_officer --tenant commerce --person --subject officer-1");
    await page.goto(application);
    await retyped.getByRole("link", { name: "不予许可" }).click();
    await giveReason(page, "注册日期由二十天前改为二百天前，企业未能说明原因。");
    await retyped.getByText("等待第二人确认").waitFor();

    await enter(page, "second");
    await page.goto(application);
    await retyped.getByRole("link", { name: "确认不予许可" }).click();
    await page.locator("#reason").waitFor();
    await sound(page, "authority-confirmation");
    await giveReason(page, "已核对登记证书扫描件，同意对该车作出不予许可的决定。");
    await retyped.getByText("已不在本申请中").waitFor();
    await sound(page, "authority-refused", false);

    await page.click("#grant:has-text('4')");
    await page.fill("input[name^='number:']", "26-65-900001");
    await page.fill("#issuer", "示例商务厅");
    await sound(page, "authority-grant", false);
    await page.click("main form button");
    await page.getByRole("status").waitFor();
    await page.goto(application);
    assert.match(await page.textContent("h1"), /已获证/);
    assert.equal(await page.locator(".application tbody").count(), 4);
  });

  await check("an authority follows the 0-km share down to the cars", async () => {
    await page.goto(`${origin}/console/supervision`);
    await inspectAtBothWidths(page, "supervision");
    await page.click(".shares a:text-is('示例汽车销售服务有限公司')");
    await page.waitForURL(/seller=/);
    assert.equal(await page.locator("a.vin").count(), 3);
    await page.locator("a.vin").first().click();
    await page.locator("#measures").waitFor();
    await sound(page, "authority-car");
  });

  await page.goto(`${origin}/console/language?to=en&next=/console/verify`);
};
