// The exporter's whole job, from an empty data folder to the deregistration: only the start command, and then the browser.
"use strict";
const { chromium } = require("playwright-core");
const clerk = require("./clerk.cjs");
const mistakes = require("./mistakes.cjs");
const paperReports = require("./paper-reports.cjs");
const shipping = require("./shipping.cjs");
const { assert, check, sound, widths } = require("./common.cjs");
const { onCopiedInstallation, onNewInstallation } = require("./installations.cjs");

/** What fifty cars under one contract may cost the clerk. */
const BUDGET = { clicks: 100, fields: 40 };
const MAX_CARS_INSPECTED_BY_HAND = 3;
/** True to check every page for accessibility too, and to export fifty cars. Both take minutes. */
const isThorough = Boolean(process.env.CONSOLE_THOROUGH);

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
    await check(name, () => onNewInstallation({ browser, viewport, inspectPage: inspectChinesePage(width) }, exportThreeCars));
  }

  const atDesk = (inspectPage) => ({ browser, viewport: widths.desk, inspectPage });
  for (const [name, scenario] of Object.entries(mistakes)) {
    const work = (user) => scenario(user, (cars) => prepareCars(user, cars));
    await check(name, () => onCopiedInstallation(atDesk(inspectChinesePage("desk")), work));
  }

  await check("ten cars for three countries go the whole way with reports on paper", () =>
    onCopiedInstallation(atDesk(inspectChinesePage("paper")), paperReports));

  if (isThorough) {
    const name = `fifty cars take an exporter at most ${BUDGET.clicks} clicks and ${BUDGET.fields} typed fields`;
    await check(name, () => onNewInstallation(atDesk(async () => {}), exportFiftyCars));
  }

  await browser.close();
};
