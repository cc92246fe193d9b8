// Puts into words what a device has found out about a certificate by itself. The server's answer has the same order and texts.

/** @typedef {import("./verify.js").Report} Report */

/** The signed values that a person compares with the car and its journey, each with its claim. */
const SIGNED = { vin: 1, make: 3, model: 4, colour: 5, engine_tail: 8, battery_tail: 9, destination: 10 };
const EXPORTER_CLAIM = 13;
/** @type {Record<string, string>} */
const SYMBOLS = { yes: "✓", need: "!", no: "✕" };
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

const STOPS = "NOT_GENUINE UNKNOWN_ANSWER REVOKED VIN_MISTYPED OTHER_CAR SUPERSEDED EXPIRED USED ARRIVED NOT_EXPORTED RESERVED".split(" ");

/** The severities, the gravest first, each with its style class and the reasons that a device can find, in their order. */
const SEVERITIES = [
  { severity: "stop", signal: "no", codes: STOPS },
  { severity: "unsettled", signal: "need", codes: ["NOT_CHECKED"] },
  { severity: "doubt", signal: "need", codes: ["NO_AUTHORITY_KNOWN", "CAR_NOT_COMPARED", "ISSUER_SILENT"] },
];

/** @param {string} verdict @param {string} side */
const findReasonOfVerdict = (verdict, side) => {
  if (["VALID", "EXPORTED"].includes(verdict)) return null;
  if (NOT_GENUINE.includes(verdict)) return "NOT_GENUINE";
  if (["COULD_NOT_CHECK", "STALE_STATUS"].includes(verdict)) return "NOT_CHECKED";
  if (verdict === "USED" && side === "IMPORT") return "ARRIVED";
  return STOPS.includes(verdict) ? verdict : "UNKNOWN_ANSWER";
};

/**
 * Mirrors `decide_at_border` of libs/border for a device that has no answer of the issuer. The table offline.json there tests both.
 * @param {Report} report
 * @param {string} side EXPORT or IMPORT
 * @param {boolean} [isSilent] the issuer was reached, but gave no answer; a second try may bring its findings
 * @returns {{ signal: string, severity: string, reasons: string[] }} notes are left out
 */
export const decide = (report, side, isSilent = false) => {
  const ofVerdict = findReasonOfVerdict(report.verdict, side);
  const car = identifyCar(report);
  const needsComparison = !STOPS.includes(ofVerdict ?? "") && Boolean(report.record || !ofVerdict);
  const isMistyped = report.comparisons.some(({ field, seen }) => field === "vin" && seen.replace(/[^\p{L}\p{N}]/gu, "").length !== 17);
  const found = [
    !(isMistyped && ofVerdict === "OTHER_CAR") && ofVerdict,
    report.record?.simulated && "NO_AUTHORITY_KNOWN",
    isMistyped ? "VIN_MISTYPED" : car === "car-other" && "OTHER_CAR",
    car === "car-unconfirmed" && needsComparison && "CAR_NOT_COMPARED",
    isSilent && !ofVerdict && "ISSUER_SILENT",
  ];

  const reasons = SEVERITIES.flatMap(({ codes }) => codes).filter((code) => found.includes(code));
  const { signal, severity } = SEVERITIES.find(({ codes }) => codes.includes(reasons[0] ?? "")) ?? { signal: "yes", severity: "note" };
  return { signal, severity, reasons };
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

/**
 * @param {Report} report @param {ReturnType<typeof decide>} decision
 * @param {string} status when the status list was made @param {import("./names.js").Entry[]} makes
 */
export const renderAnswer = (report, { signal, severity, reasons }, status, makes) => {
  const isForged = NOT_GENUINE.includes(report.verdict);
  const record = isForged ? null : report.record;
  const texts = {
    title: record ? word(`title-${record.simulated}`) : "",
    meaning: record ? word(`meaning-${record.simulated}`) : "",
    genuine: word(isForged ? "genuine-no" : record ? "genuine-yes" : "genuine-unknown"),
    verdict: word(report.reason === "exported_or_presented" ? report.reason : report.verdict),
    car: word(identifyCar(report)),
    exporter: record?.stated(EXPORTER_CLAIM) ?? "",
    action: word(`action-${severity}`),
    status,
  };

  const answer = document.importNode(template("device-answer"), true);
  answer.querySelector(".signal")?.classList.add(signal);
  answer.querySelector(".signal")?.toggleAttribute("data-finished", signal === "yes");
  answer.querySelector("h1")?.append(`${SYMBOLS[signal]} ${word(`signal-${signal}`)}`);
  answer.querySelector("h1")?.after(...reasons.map((code) => create("p", word(`reason-${code}`), "reason")));
  for (const [slot, text] of Object.entries(texts)) answer.querySelector(`[data-slot=${slot}]`)?.append(text);
  answer.querySelector(".signed")?.append(...listSignedValues(report, makes));
  if (!record) for (const part of answer.querySelectorAll("[data-if-genuine]")) part.remove();
  return answer;
};
