// The verification page: checks a certificate in the browser itself, also without network once the page was opened.
// Where the browser lacks something for that, or cannot run this script, the form goes to the server.

import { create, decide, renderAnswer, word } from "./answer.js";
import { comparer } from "./names.js";
import { read } from "./reader.js";
import { Bundle, Statuses } from "./trust.js";
import { base64, digest } from "./values.js";
import { verify } from "./verify.js";

/** @typedef {{ bundle: Bundle, statuses: Statuses | null, names: ReturnType<typeof comparer>, makes: import("./names.js").Entry[], clock: () => number }} Trust */

/** Milliseconds for which an answer waits for the issuer, and for the upload of a file that only the server can read. */
const ISSUER_TIMEOUT = 12_000;
const UPLOAD_TIMEOUT = 60_000;
const PINNED = "tongguan-root";

/** @param {string} id */
const element = (id) => {
  const found = document.getElementById(id);
  if (!found) throw new Error(`no element ${id}`);
  return found;
};
/** @param {string} text */
const bytes = (text) => Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0));
const language = document.documentElement.lang;

/** An instant with its age, such as "2 Mar 2026, 04:00 (5 minutes ago)". @param {number} seconds @param {number} now */
const shown = (seconds, now) => {
  const age = Math.max(0, Math.round((now - seconds) / 60));
  /** @type {[number, Intl.RelativeTimeFormatUnit]} */
  const [count, unit] = age < 120 ? [age, "minute"] : age < 2880 ? [Math.round(age / 60), "hour"] : [Math.round(age / 1440), "day"];
  const time = new Date(seconds * 1000).toLocaleString(language, { dateStyle: "medium", timeStyle: "short" });
  return `${time} (${new Intl.RelativeTimeFormat(language).format(-count, unit)})`;
};

/** What an address answers, and when it did: a kept answer has its first date. @param {string} address */
const json = async (address) => {
  const answer = await fetch(address);
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  return { told: await answer.json(), time: Date.parse(answer.headers.get("date") ?? "") || Date.now() };
};

/**
 * The keys and the status list, fetched or kept from before. The first root key is remembered: another one, or an older
 * bundle, does not count.
 * @returns {Promise<Trust>}
 */
const trusted = async () => {
  const { told } = await json("/console/trust/bundle");
  const root = bytes(told.rootKey);
  const bundle = await Bundle.read(bytes(told.bundle), root);
  const known = JSON.parse(localStorage.getItem(PINNED) ?? "null");
  const isOtherKey = known && (known.root !== told.rootKey || known.version > bundle.version);
  element("other-key").hidden = !isOtherKey;
  if (isOtherKey) throw new Error("another root key, or an older bundle");
  localStorage.setItem(PINNED, JSON.stringify({ root: told.rootKey, version: bundle.version }));
  element("root").textContent = base64(await digest(root)).slice(0, 16);
  let statuses = null;
  // A simulated issuer may live on another day than this device.
  let ahead = 0;
  try {
    const { told: list, time } = await json("/console/trust/status");
    statuses = await Statuses.read(bytes(list.token), bundle);
    if (told.simulated) ahead = Math.floor((Date.parse(list.makeTime) - time) / 1000);
  } catch (error) {
    console.warn("no status list", error); // The answer then says that the certificate could not be checked.
  }
  const tables = (await json("/console/files/names.json")).told;
  const clock = () => Math.floor(Date.now() / 1000) + ahead;
  element("keys").textContent = shown(bundle.issued, clock());
  element("status").textContent = statuses ? shown(statuses.issued, clock()) : "–";
  return { bundle, statuses, names: comparer(tables), makes: tables.makes, clock };
};

/** What the person presents; null where no code can be read. @returns {Promise<Uint8Array | null>} */
const presented = async () => {
  const inputs = ["camera", "file"].map(element);
  const file = inputs.flatMap((input) => (input instanceof HTMLInputElement ? [...(input.files ?? [])] : [])).at(-1);
  const text = element("text");
  if (!file) {
    const typed = text instanceof HTMLTextAreaElement ? text.value.replace(/[\r\n]/g, "").trim().toUpperCase() : "";
    return typed ? new TextEncoder().encode(typed) : null;
  }
  if (!file.type.startsWith("image/")) return new Uint8Array(await file.arrayBuffer());
  const code = await read(file).catch(() => null);
  return code ? new TextEncoder().encode(code) : null;
};

/**
 * The server's page, which also knows who stands behind the certificate, and the findings. Null if it cannot be reached.
 * @param {FormData} fields
 * @param {Uint8Array | null} code is sent in place of a large photograph
 */
const askIssuer = async (fields, code) => {
  if (code) {
    fields.delete("camera");
    fields.set("file", new Blob([new Uint8Array(code)]), "certificate");
  }
  try {
    const response = await fetch(form.action, { method: "POST", body: fields, signal: AbortSignal.timeout(code ? ISSUER_TIMEOUT : UPLOAD_TIMEOUT) });
    if (response.redirected) location.assign(response.url); // The officer's session has ended.
    return new DOMParser().parseFromString(await response.text(), "text/html");
  } catch {
    return null;
  }
};

/** True if this browser has all that a check needs. Without TLS it has no `crypto.subtle`; Chrome has Ed25519 from version 137. */
const detectSupport = async () => {
  try {
    const basePoint = Uint8Array.from({ length: 32 }, (_, index) => (index ? 0x66 : 0x58));
    await crypto.subtle.importKey("raw", basePoint, "Ed25519", false, ["verify"]);
    localStorage.getItem(PINNED);
    return "DecompressionStream" in window;
  } catch {
    return false;
  }
};

/** @param {Uint8Array} code @param {FormData} fields */
const checkOnDevice = async (code, fields) => {
  /** @param {string} name */
  const typed = (name) => String(fields.get(name) ?? "");
  const seen = { vin: typed("vin"), colour: typed("colour"), engine_tail: typed("engine") };
  try {
    const earlier = trust;
    trust = trusted().catch((error) => earlier ?? Promise.reject(error));
    const { bundle, statuses, names, makes, clock } = await trust;
    const side = typed("side") === "import" ? "IMPORT" : "EXPORT";
    return { report: await verify(code, { bundle, statuses, now: clock(), side, seen, comparer: names }), makes };
  } catch (error) {
    console.warn(error); // Without keys nothing can be said about a certificate.
    return { report: { verdict: "COULD_NOT_CHECK", reason: "trust_unavailable", record: null, comparisons: [] }, makes: [] };
  }
};

/** The issuer knows more than a status list, but cannot overrule a device that has found a reason to stop. @param {FormData} fields */
const findAnswer = async (fields) => {
  const code = await presented();
  const own = code && (await checkOnDevice(code, fields));
  const isRead = own && !["not_a_certificate", "image_unreadable"].includes(own.report.reason);
  const page = await askIssuer(fields, isRead ? code : null);
  const fromIssuer = page?.getElementById("answer");

  const side = fields.get("side") === "import" ? "IMPORT" : "EXPORT";
  const stopsAlone = isRead && decide(own.report, side).signal === "no" && !fromIssuer?.querySelector(".signal.no");
  if (fromIssuer && !stopsAlone) {
    if (own?.report.record) fromIssuer.querySelector("#checked-by-server")?.remove();
    return [...fromIssuer.childNodes];
  }
  if (!own) return [create("p", word(page ? "reason-NOT_CHECKED" : "no-code"), "note bad")];
  return [renderAnswer(own.report, decide(own.report, side, Boolean(page)), element("status").textContent ?? "", own.makes)];
};

/** @param {string} side */
const showAnswer = async (side) => {
  const fields = new FormData(form);
  fields.set("side", side);
  const answer = element("answer");
  // The last car's answer must not stand beside this car, nor arrive after this car's.
  answer.replaceChildren();
  form.inert = true;
  try {
    answer.replaceChildren(...(await findAnswer(fields)));
  } finally {
    form.inert = false;
  }

  if (answer.querySelector("[data-finished]")) clearInputs([...sources, ...seenValues]);
  hasAnsweredValues = Boolean(answer.querySelector(".signed"));
  answer.focus();
  scrollTo(0, 0);
};

/** @param {string[]} ids */
const clearInputs = (ids) => {
  for (const id of ids) Object.assign(element(id), { value: "" });
};

/** Says whether there is network. */
const online = () => {
  element("offline").hidden = navigator.onLine;
};

const prepareDevice = () => {
  element("on-device").hidden = false;
  trust = trusted();
  trust.catch((error) => console.warn(error));
  online();
  addEventListener("online", online);
  addEventListener("offline", online);
  navigator.serviceWorker?.register("/console/worker.js", { scope: "/console/verify" }).catch((error) => console.warn(error));
};

/** @param {SubmitEvent} event */
const onSubmit = async (event) => {
  event.preventDefault();
  if (await isSupported) await showAnswer(event.submitter?.getAttribute("value") ?? "export");
  // A form cannot be sent again while its event is dispatched.
  else setTimeout(() => event.submitter?.click());
};

/** @type {Promise<Trust> | null} */
let trust = null;
const form = /** @type {HTMLFormElement} */ (element("check"));
// Only the certificate that was presented last counts.
const sources = ["camera", "file", "text"];
// Values that were compared with one certificate belong to its car, and not to the next.
const seenValues = ["vin", "colour", "engine"];
let hasAnsweredValues = false;
for (const id of sources) {
  element(id).addEventListener("input", () => clearInputs([...sources.filter((other) => other !== id), ...(hasAnsweredValues ? seenValues : [])]));
}
for (const id of seenValues) {
  element(id).addEventListener("input", () => {
    hasAnsweredValues = false;
  });
}
form.addEventListener("submit", onSubmit);

const isSupported = detectSupport();
isSupported.then((supported) => {
  if (supported) return prepareDevice();
  element("by-server").hidden = false;
  form.removeEventListener("submit", onSubmit);
});
