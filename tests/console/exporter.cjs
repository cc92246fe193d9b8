// The exporter's whole job, from an empty data folder to the deregistration: only the start command, and then the browser.
"use strict";
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const path = require("node:path");
const readline = require("node:readline");
const { chromium } = require("playwright-core");
const clerk = require("./clerk.cjs");
const mistakes = require("./mistakes.cjs");
const paperReports = require("./paper-reports.cjs");
const shipping = require("./shipping.cjs");
const { assert, check, folder, sound, widths } = require("./common.cjs");
const { TIMEOUT_MS, awaitNewYearIfNear } = require("./waiting.cjs");

/** What fifty cars under one contract may cost the clerk. */
const BUDGET = { clicks: 100, fields: 40 };
const MAX_CARS_INSPECTED_BY_HAND = 3;
/** True to check every page for accessibility too, and to export fifty cars. Both take minutes. */
const isThorough = Boolean(process.env.CONSOLE_THOROUGH);

/** Starts the program in an empty folder on a Chinese system, and returns it with the link that it prints. */
const startProgram = async () => {
  const env = {
    ...process.env,
    LC_ALL: "zh_CN.UTF-8",
    TONGGUAN_SERVER__LISTEN: "127.0.0.1:0",
    TONGGUAN_ADMIN__LISTEN: "127.0.0.1:0",
    TONGGUAN_CLEARANCE__SERVICE__PEER_TIMEOUT_MS: String(TIMEOUT_MS),
    TONGGUAN_GATEWAY__SERVICE__READINESS_WAIT_MS: String(TIMEOUT_MS / 2),
  };
  const cwd = fs.mkdtempSync(path.join(folder, "company-"));
  const program = spawn(process.env.TONGGUAN, [], { env, cwd, stdio: ["ignore", "pipe", "ignore"] });
  // An error in the checks that run beside these ends Node at once.
  const stop = () => program.kill();
  process.once("exit", stop);
  program.once("exit", () => process.off("exit", stop));

  for await (const line of readline.createInterface({ input: program.stdout })) {
    const printedLink = /http:\/\/\S+\/console\/set-up\/\S+/.exec(line)?.[0];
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

/** Runs `work` with a clerk and an inspector on a new installation. If it fails, the error says what the clerk saw. */
const onNewInstallation = async (browser, viewport, inspectPage, work) => {
  await awaitNewYearIfNear();
  const { program, printedLink } = await startProgram();
  const user = await openUser(browser, viewport, inspectPage);
  const inspector = await openUser(browser, viewport, inspectPage);

  try {
    await clerk.setUp(user, printedLink);
    await clerk.completeCompany(user);
    await clerk.enterContract(user);
    await work(user, inspector);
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

/** Runs in the inspector's page. Sends the form of each waiting car without drawing it, and returns the results. */
const sendInspectionForms = async ({ cars, values }) => {
  const results = [];

  for (const order of document.querySelectorAll("#orders a[href*='/yard/form']")) {
    const page = new DOMParser().parseFromString(await (await fetch(order.href)).text(), "text/html");
    const form = page.querySelector("#inspection");
    const fields = new FormData(form);
    const car = cars.find(({ vin }) => vin === fields.get("vin"));

    const answers = { engine: car.engine, colour: "A", odometer: car.kilometres + 30, number: `JC-${car.number}`, inspector: "JY-01", action: "send" };
    for (const [name, value] of Object.entries(answers)) fields.set(name, value);
    for (const radio of form.querySelectorAll("[value=CONFORMING]")) fields.set(radio.name, radio.value);

    // The service reports measurements that were copied from another car.
    form.querySelectorAll(".values input").forEach(({ name }, index) => {
      const usual = values[name.split("@")[0]];
      const percent = (car.number * (2 * index + 3) + index * index) % 53;
      if (usual) fields.set(name, (usual * (1 + percent / 700)).toFixed(3));
    });

    const response = await fetch(form.getAttribute("action"), { method: "POST", body: fields });
    results.push(response.url.includes("/yard/inspections/"));
  }
  return results;
};

/** The inspector finds the cars as their list describes them. */
const inspectCars = async (inspector, cars) => {
  await inspector.page.reload();

  if (cars.length > MAX_CARS_INSPECTED_BY_HAND) {
    const results = await inspector.page.evaluate(sendInspectionForms, { cars, values: shipping.GOOD_VALUES });
    assert.deepEqual(results, cars.map(() => true), "reports that were accepted");
    return;
  }

  const readCar = (vin) => {
    const car = cars.find((listed) => listed.vin === vin);
    return { engine: car.engine, odometer: car.kilometres + 30 };
  };

  assert.equal(await shipping.inspectWaitingCars(inspector.page, readCar, inspector.look), cars.length);
};

/** Takes cars from the grid of what they lack through the check. */
const completeCars = async (user, inspector, cars) => {
  await clerk.addDetails(user);
  await clerk.requestInspections(user);
  await inspectCars(inspector, cars);

  await clerk.uploadScans(user, cars);
  await clerk.actOnAllCars(user, "生成单证");
  await shipping.sealDeclaration(user);
  for (const car of cars.filter(({ kind }) => kind === "young")) await clerk.uploadLetter(user, car);
  await clerk.submitCars(user, cars);
};

/** Takes cars with reports on paper from their list through the check. */
const prepareCars = async (user, cars) => {
  await clerk.importCars(user, cars);
  await clerk.openDetails(user);
  await clerk.addDetails(user);
  await clerk.enterPaperReports(user, cars);
  await clerk.actOnAllCars(user, "生成单证");
  await shipping.sealDeclaration(user);
  await clerk.submitCars(user, cars);
};

/** Takes cars that passed the check to their deregistration. No officer decides anything. */
const exportCars = async (user, cars) => {
  await shipping.formBatches(user);
  await shipping.printPapers(user);
  await shipping.enterLicences(user, cars.length);
  await shipping.openCertificate(user);

  const buyer = await user.page.context().browser().newPage({ viewport: user.page.viewportSize() });
  await shipping.shareWithBuyer(user, buyer);
  await buyer.close();

  await shipping.reportExits(user, cars.length);
  await shipping.reportDeregistrations(user, cars.length);

  await user.click(clerk.section(user, "车辆"));
  await clerk.awaitStage(user, "已完成", cars.length);
  await user.look("cars-done");
};

/** A Chinese page fits the window, and shows no English sentence and no code of the API. */
const inspectChinesePage = (width) => async (page, name) => {
  assert.equal(await page.getAttribute("html", "lang"), "zh", name);
  assert.doesNotMatch(await page.innerText("main"), /\b[a-z]+ [a-z]+ [a-z]+\b|\b[A-Z]+_[A-Z_]+\b|\b(vehicle|trip|importer)\.[a-z]/, name);
  await sound(page, `exporter-${width}-${name}`, isThorough && width === "desk");
};

const exportThreeCars = async (user, inspector) => {
  const listedCars = [clerk.buildCar("petrol", 1), clerk.buildCar("electric", 2)];
  const youngCar = clerk.buildCar("young", 3);

  await clerk.inviteInspectionBody(user, inspector);
  await user.click(clerk.section(user, "车辆"));
  await clerk.importCars(user, listedCars);
  await clerk.addCarByForm(user, youngCar);
  await clerk.changeOneTerm(user);
  await clerk.openDetails(user);
  await clerk.fillOneRow(user, [...listedCars, youngCar]);
  await completeCars(user, inspector, [...listedCars, youngCar]);
  await exportCars(user, [...listedCars, youngCar]);
};

const exportFiftyCars = async (user, inspector) => {
  const cars = Array.from({ length: 50 }, (_, index) => clerk.buildCar(index < 30 ? "petrol" : "electric", index + 1));

  await clerk.inviteInspectionBody(user, inspector);
  await user.click(clerk.section(user, "车辆"));
  await clerk.importCars(user, cars);
  await clerk.openDetails(user);
  await completeCars(user, inspector, cars);
  await exportCars(user, cars);

  const { clicks, fields } = user.effort;
  console.log(`        fifty cars, with set-up, company and contract: ${clicks} clicks, ${fields} typed fields`);
  assert.ok(clicks <= BUDGET.clicks && fields <= BUDGET.fields, `${clicks} clicks, ${fields} typed fields`);
};

module.exports = async (launchOptions) => {
  const browser = await chromium.launch(launchOptions);

  for (const [width, viewport] of Object.entries(widths)) {
    const name = `an exporter takes a petrol, an electric and a young car the whole way, at ${viewport.width} pixels`;
    await check(name, () => onNewInstallation(browser, viewport, inspectChinesePage(width), exportThreeCars));
  }

  for (const [name, scenario] of Object.entries(mistakes)) {
    const work = (user) => scenario(user, (cars) => prepareCars(user, cars));
    await check(name, () => onNewInstallation(browser, widths.desk, inspectChinesePage("desk"), work));
  }

  await check("ten cars for three countries go the whole way with reports on paper", () =>
    onNewInstallation(browser, widths.desk, inspectChinesePage("paper"), paperReports));

  if (isThorough) {
    const name = `fifty cars take an exporter at most ${BUDGET.clicks} clicks and ${BUDGET.fields} typed fields`;
    await check(name, () => onNewInstallation(browser, widths.desk, async () => {}, exportFiftyCars));
  }

  await browser.close();
};
