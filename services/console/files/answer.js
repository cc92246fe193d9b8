// Puts into words what a device has found out about a certificate by itself. The server's answer has the same order and texts.

/** @typedef {import("./verify.js").Report} Report */

/** The signed values that a person compares with the car and its journey, each with its claim. */
const SIGNED = { vin: 1, make: 3, model: 4, colour: 5, engine_tail: 8, battery_tail: 9, destination: 10 };
const EXPORTER_CLAIM = 13;
const NOT_GENUINE = ["MALFORMED", "UNKNOWN_ISSUER", "NOT_LOGGED"];

/** @param {string} id */
const template = (id) => /** @type {HTMLTemplateElement} */ (document.getElementById(id)).content;

/** A text in the page's language. @param {string} code */
export const word = (code) => template("words").querySelector(`[data-code="${CSS.escape(code)}"]`)?.textContent ?? code;

/** @param {string} tag @param {string} textContent @param {string} [className] */
export const create = (tag, textContent, className = "") => Object.assign(document.createElement(tag), { textContent, className });

/** @param {Report} report */
const identifyCar = ({ comparisons }) => {
  if (comparisons.some(({ result }) => result === "DIFFERS")) return "car-other";
  const isSame = comparisons.some(({ field }) => field === "vin") && comparisons.every(({ result }) => result === "AGREES");
  return isSame ? "car-same" : "car-unconfirmed";
};

/**
 * @param {Report} report
 * @param {boolean} [isRefused] the issuer was reached, but gave no answer; a second try may bring its findings
 * @returns {{ signal: "yes" | "need" | "no", heading: string, action: string }}
 */
export const judge = (report, isRefused = false) => {
  const { verdict, reason, record } = report;
  if (NOT_GENUINE.includes(verdict)) return { signal: "no", heading: "heading-not-genuine", action: "action-rescan" };
  if (!record) return { signal: "need", heading: "heading-unchecked", action: "action-again" };
  if (verdict === "OTHER_CAR") return { signal: "no", heading: "heading-other-car", action: "action-other-car" };
  if (verdict === "USED") return { signal: "no", heading: "heading-used", action: "action-left" };

  // A status list knows that the car has left, though not whether it has arrived. That is no outage.
  if (verdict === "VALID" || reason === "exported_or_presented") {
    if (identifyCar(report) !== "car-same") return { signal: "need", heading: "heading-compare", action: "action-compare" };
    const mayPass = verdict === "VALID" && !record.simulated && !isRefused;
    return { signal: mayPass ? "yes" : "need", heading: "heading-same-car", action: mayPass ? "action-release" : "action-again" };
  }
  if (["COULD_NOT_CHECK", "STALE_STATUS"].includes(verdict)) return { signal: "need", heading: "heading-status-unknown", action: "action-again" };
  return { signal: "no", heading: "heading-revoked", action: "action-stop" };
};

/** A signed value as a reader abroad knows it. @param {string} field @param {string} value @param {import("./names.js").Entry[]} makes */
const translate = (field, value, makes) => {
  if (field === "destination") return new Intl.DisplayNames(document.documentElement.lang, { type: "region" }).of(value) ?? value;
  const make = field === "make" && makes.find(({ also }) => also.includes(value.replace(/牌$/, "")));
  return make ? `${make.name} ${value}` : value;
};

/** @param {Report} report @param {import("./names.js").Entry[]} makes */
const listSignedValues = ({ record, comparisons }, makes) =>
  Object.entries(SIGNED).flatMap(([field, claim]) => {
    const value = record?.stated(claim) ?? "";
    const comparison = comparisons.find((compared) => compared.field === field);
    if (!value && !comparison) return [];

    const cell = create("dd", translate(field, value, makes));
    if (comparison?.result === "AGREES") cell.append(" ✓");
    else if (comparison) cell.append(comparison.result === "DIFFERS" ? " ≠" : " ?", create("span", `${word("seen")}: ${comparison.seen}`, "seen"));
    const row = create("div", "");
    row.append(create("dt", word(field)), cell);
    return [row];
  });

/** @param {Report} report @param {string} status when the status list was made @param {import("./names.js").Entry[]} makes @param {boolean} isRefused */
export const renderAnswer = (report, status, makes, isRefused) => {
  const { signal, heading, action } = judge(report, isRefused);
  const isForged = NOT_GENUINE.includes(report.verdict);
  const record = isForged ? null : report.record;
  const texts = {
    title: record ? word(`title-${record.simulated}`) : "",
    meaning: record ? word(`meaning-${record.simulated}`) : "",
    genuine: word(isForged ? "genuine-no" : record ? "genuine-yes" : "genuine-unknown"),
    verdict: word(report.reason === "exported_or_presented" ? report.reason : report.verdict),
    car: word(identifyCar(report)),
    exporter: record?.stated(EXPORTER_CLAIM) ?? "",
    action: word(action),
    status,
  };

  const answer = document.importNode(template("device-answer"), true);
  answer.querySelector(".signal")?.classList.add(signal);
  answer.querySelector(".signal")?.toggleAttribute("data-finished", signal === "yes");
  answer.querySelector("h1")?.append(`${{ yes: "✓", need: "!", no: "✕" }[signal]} ${word(heading)}`);
  for (const [slot, text] of Object.entries(texts)) answer.querySelector(`[data-slot=${slot}]`)?.append(text);
  answer.querySelector(".signed")?.append(...listSignedValues(report, makes));
  if (!record) for (const part of answer.querySelectorAll("[data-if-genuine]")) part.remove();
  return answer;
};
