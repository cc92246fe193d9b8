// The exporter's installations: a new one, and copies of one in which the company and a contract are entered already.
"use strict";
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const path = require("node:path");
const readline = require("node:readline");
const clerk = require("./clerk.cjs");
const { folder } = require("./common.cjs");
const { TIMEOUT_MS, awaitNewYearIfNear } = require("./waiting.cjs");

const makeFolder = () => fs.mkdtempSync(path.join(folder, "company-"));

/** Starts the program in `cwd` on a Chinese system, and returns it with the link to its console that it prints. */
const startProgram = async (cwd) => {
  const env = {
    ...process.env,
    LC_ALL: "zh_CN.UTF-8",
    TONGGUAN_SERVER__LISTEN: "127.0.0.1:0",
    TONGGUAN_ADMIN__LISTEN: "127.0.0.1:0",
    TONGGUAN_CLEARANCE__SERVICE__PEER_TIMEOUT_MS: String(TIMEOUT_MS),
    TONGGUAN_GATEWAY__SERVICE__READINESS_WAIT_MS: String(TIMEOUT_MS / 2),
  };
  const program = spawn(process.env.TONGGUAN, [], { env, cwd, stdio: ["ignore", "pipe", "ignore"] });
  // An error in the checks that run beside these ends Node at once.
  const stop = () => program.kill();
  process.once("exit", stop);
  program.once("exit", () => process.off("exit", stop));

  for await (const line of readline.createInterface({ input: program.stdout })) {
    const printedLink = /http:\/\/\S+\/console\S*/.exec(line)?.[0];
    if (printedLink) return { program, printedLink };
  }
  throw new Error("the program ended without a link");
};

/** A person at a browser of their own, whose clicks and typed fields are counted. `inspectPage` is called for each page worth a look. */
const openUser = async (browser, viewport, inspectPage) => {
  const context = await browser.newContext({ viewport, locale: "zh-CN", timezoneId: "Asia/Shanghai", acceptDownloads: true });
  context.setDefaultTimeout(TIMEOUT_MS);
  const page = await context.newPage();
  const effort = { clicks: 0, fields: 0 };

  return {
    page,
    effort,
    async click(locator) {
      effort.clicks += 1;
      await locator.click();
      // A click returns when the next page begins to load, before its rows and scripts are there.
      await page.waitForLoadState();
    },
    async fill(locator, text) {
      effort.fields += 1;
      await locator.fill(text);
    },
    /** One click opens the list, and one chooses. */
    async choose(locator, option) {
      effort.clicks += 2;
      await locator.selectOption(option);
    },
    /** One click opens the dialogue, and one confirms the files. */
    async upload(locator, files) {
      effort.clicks += 2;
      await locator.setInputFiles(files);
    },
    async look(name) {
      await page.waitForLoadState();
      await inspectPage(page, name);
    },
  };
};

/** Runs `work` with a clerk, an inspector and the printed link, on the data in `cwd`. If it fails, the error says what the clerk saw. */
const onInstallation = async (cwd, { browser, viewport, inspectPage }, work) => {
  await awaitNewYearIfNear();
  const { program, printedLink } = await startProgram(cwd);
  const user = await openUser(browser, viewport, inspectPage);
  const inspector = await openUser(browser, viewport, inspectPage);

  try {
    return await work(user, inspector, printedLink);
  } catch (error) {
    const shown = await user.page.innerText("main");
    throw new Error(`${error.message.slice(0, 400)}\n${user.page.url()}\n${shown.replace(/\s+/g, " ")}`, { cause: error });
  } finally {
    await user.page.context().close();
    await inspector.page.context().close();
    program.kill();
    await once(program, "exit");
  }
};

/** Sets up the company and its contract in an empty folder, and goes on with `work`. */
const onNewInstallation = (workplace, work, cwd = makeFolder()) =>
  onInstallation(cwd, workplace, async (user, inspector, printedLink) => {
    await clerk.setUp(user, printedLink);
    await clerk.completeCompany(user);
    await clerk.enterContract(user);
    return work(user, inspector);
  });

/** Sets up an installation and stops it. Returns its folder, and the clerk's cookies, last page and effort. */
const prepareInstallation = (workplace) => {
  const cwd = makeFolder();
  const describe = async ({ page, effort }) => {
    const { pathname, search } = new URL(page.url());
    return { cwd, cookies: await page.context().cookies(), lastPage: pathname + search, effort };
  };
  return onNewInstallation(workplace, describe, cwd);
};

/** The installation that is copied. The first scenario that needs it prepares it. */
let prepared;

/** Runs `work` on a copy of the prepared installation, where the clerk has just saved the contract. */
const onCopiedInstallation = async (workplace, work) => {
  prepared ??= prepareInstallation(workplace);
  const original = await prepared;
  const cwd = makeFolder();
  fs.cpSync(original.cwd, cwd, { recursive: true, preserveTimestamps: true });

  await onInstallation(cwd, workplace, async (user, inspector, printedLink) => {
    // The budgets of clicks and typed fields include the set-up.
    Object.assign(user.effort, original.effort);
    await user.page.context().addCookies(original.cookies);
    await user.page.goto(new URL(original.lastPage, printedLink).href);
    await work(user, inspector);
  });
};

module.exports = { onCopiedInstallation, onNewInstallation };
