// Integrators: a sandbox with its keys, a webhook receiver that refuses and accepts, the event log, a badge.
"use strict";
const http = require("node:http");
const path = require("node:path");
const { assert, check, everywhere, folder, serve, signIn, sound } = require("./common.cjs");
const { reloadUntilShown } = require("./waiting.cjs");

/** A receiver that refuses its first message. */
const receive = () => {
  const messages = [];
  const receiver = http.createServer((request, response) => {
    messages.push(request.headers["webhook-id"]);
    request.resume();
    response.writeHead(messages.length === 1 ? 500 : 200).end(messages.length === 1 ? "not <b>yet</b>" : "thanks");
  });
  return new Promise((resolve) => receiver.listen(0, "127.0.0.1", () => resolve({ receiver, messages, url: `http://127.0.0.1:${receiver.address().port}/hook` })));
};

module.exports = async (page) => {
  // A suite of its own, which may send webhooks to this machine.
  const data = path.join(folder, "sandbox");
  const settings = { TONGGUAN_DATA__FOLDER: data, TONGGUAN_GATEWAY__SERVICE__WEBHOOK_PRIVATE_ADDRESSES: "true" };
  const [{ running, address }, { receiver, messages, url }] = await Promise.all([serve([], settings), receive()]);
  const suite = { origin: address, key: path.join(data, "issuer.p8") };
  const home = `${suite.origin}/console/integrator`;
  try {
    await check("an integrator makes and revokes an API key of its sandbox", async () => {
      await signIn(page, "--role integrator --tenant sandbox-one", suite);
      await page.click(".top nav a:text('For programs')");
      await page.waitForLoadState();
      assert.ok((await page.locator("main table tr").count()) > 20);
      await page.click("text=New API key");
      await page.fill("#label", "<i>listings</i>");
      await page.click("form[action$=keys] button");
      const secret = await page.textContent("main .good code");
      const caller = () => fetch(`${suite.origin}/v1/caller`, { headers: { authorization: `Bearer ${secret}` } });
      assert.equal((await (await caller()).json()).tenant, "sandbox-one");
      await sound(page, "integrator-key");
      // Its requests stand in the log, each under its id.
      const refused = await fetch(`${suite.origin}/v1/vehicles/not-a-vin`, { headers: { authorization: `Bearer ${secret}`, "x-request-id": "order <b>7</b>" } });
      assert.equal(refused.headers.get("x-request-id"), "order <b>7</b>");
      const entry = page.locator("main li", { hasText: "order <b>7</b>" });
      await page.goto(`${home}/requests`);
      await reloadUntilShown(page, entry);
      assert.match(await entry.textContent(), /GET \/v1\/vehicles\/not-a-vin/);
      assert.ok((await page.locator("main li").count()) > 1, "the request that succeeded is missing");
      await page.fill("#id", "order <b>7</b>");
      await page.click("main form button");
      await page.waitForURL(/id=order/);
      assert.equal(await page.locator("main li").count(), 1);
      await sound(page, "integrator-requests");
      await page.goto(home);
      assert.equal(await page.getByText(secret).count(), 0, "the secret is shown twice");
      await page.click("button:text('Revoke')");
      await page.locator(".answer", { hasText: "revoked" }).first().waitFor();
    });

    await check("a webhook endpoint shows every attempt with its response", async () => {
      await page.click("text=New endpoint");
      await page.fill("#url", url);
      await page.click("form[action$=endpoints] button");
      assert.match(await page.textContent("main .good code"), /^whpk_/);
      await page.click(`a:text('${url}')`);
      await page.click("text=Send a test event");
      const attempt = page.locator("li", { hasText: "HTTP 500" });
      await reloadUntilShown(page, attempt);
      assert.match(await attempt.textContent(), /not <b>yet<\/b>/);
      await sound(page, "integrator-attempts");
      await page.click("text=Send a test event");
      await reloadUntilShown(page, page.locator("li", { hasText: "thanks" }));
      assert.ok((await page.locator("li", { hasText: "thanks" }).count()) > 0);
      assert.ok(messages.length > 1);
    });
    const endpoint = new URL(page.url()).pathname;
    await everywhere(page, { integrator: "/console/integrator", requests: "/console/integrator/requests", endpoint }, suite.origin);
    await check("an endpoint is ended", async () => {
      await page.goto(suite.origin + endpoint);
      await page.click("text=End this endpoint");
      await page.waitForURL(home);
      assert.equal(await page.locator(`a:text('${url}')`).count(), 0);
    });
  } finally {
    running.kill();
    receiver.close();
  }

  await check("the event log begins with the newest, and a badge tells today's answer", async () => {
    await signIn(page, "--role exporter --tenant demo --organisation 91654004MA8TGD002K");
    await page.click(".menu summary");
    await page.click(".top nav a:text('For programs')");
    await page.click("text=Event log");
    await page.waitForLoadState();
    const numbers = async () => (await page.locator("main summary b").allTextContents()).map(Number);
    const newest = await numbers();
    await page.click("text=Older");
    await page.waitForURL(/after=/);
    assert.ok((await numbers())[0] < newest.at(-1));
    await page.fill("#kind", "case.");
    await page.click("main form button");
    await page.waitForURL(/kind=case/);
    const kinds = await page.locator("main summary code").allTextContents();
    assert.ok(kinds.length > 0 && kinds.every((kind) => kind.startsWith("case.")));
    await page.goto(page.url().replace(/events.*/, "badge"));
    await page.fill("#vin", "LSVTGD014N0000001");
    await page.selectOption("#market", "KZ");
    await page.click("main form button");
    await page.waitForURL(/market=KZ/);
    assert.match(await page.getAttribute("img.badge", "alt"), /^Kazakhstan: may go/);
    assert.ok(await page.locator("img.badge").evaluate((picture) => picture.complete && picture.naturalWidth > 100));
  });
  await everywhere(page, { events: "/console/integrator/events", badge: "/console/integrator/badge?vin=LSVTGD014N0000001&market=KZ" });
};
