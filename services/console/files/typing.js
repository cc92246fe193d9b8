// Keeps what a user types until it is saved. Drafts stay in this tab's session storage, and hold no password or file.

/**
 * @typedef {object} Draft
 * @property {string} page the address of its form
 * @property {string} title
 * @property {Record<string, string[]>} values the typed values, by the name of their control
 * @property {Record<string, string[]>} versions the versions of the records that the form showed
 */
/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Control */

const PREFIX = "typing ";
/** Holds the key of the form that was sent last, or `PREFIX` after a sign-out. */
const SENT = "sent form";
const VERSIONS = ["etag", "price_etag"];
/** Hidden fields that do not say which records a form is about. */
const VOLATILE = /^(request|from_page|next|etag|price_etag|shown:.*)$/;
/** The shortest idle limit of a session is a minute. */
const KEEP_SESSION_MS = 10_000;

const offer = document.querySelector("template#draft-offer");
const { user = "", page = "", keepSession = "" } = offer instanceof HTMLElement ? offer.dataset : {};
const isRefused = Boolean(document.querySelector("main :is([role=alert], [data-back])"));

/** The forms with unsaved values, each with the key of its draft. @type {Map<HTMLFormElement, string>} */
const unsaved = new Map();
let isSending = false;
let lastContact = performance.now();

/** @param {HTMLFormElement} form */
const keyOf = (form) => {
  const hidden = [...form.querySelectorAll("input")].filter(({ type, name, value }) => type === "hidden" && value && !VOLATILE.test(name));
  const target = (form.getAttribute("action") ?? location.pathname).replace(/\?request=.*/, "");
  return `${PREFIX}${user} ${target} ${hidden.map(({ value }) => value.slice(0, 64)).join()}`;
};

/** @param {string} key @returns {Draft | null} */
const load = (key) => JSON.parse(sessionStorage.getItem(key) ?? "null");

/** The inspector's form has drafts of its own. @param {unknown} element @returns {element is Control} */
const isKept = (element) =>
  (element instanceof HTMLInputElement || element instanceof HTMLSelectElement || element instanceof HTMLTextAreaElement) &&
  !["hidden", "password", "file"].includes(element.type) &&
  element.matches("main form[method=post]:not(#inspection, #check) [name]:not(.pick *)");

/** @param {Control} control @returns {control is HTMLInputElement & { type: "checkbox" | "radio" }} */
const isTickable = (control) => ["checkbox", "radio"].includes(control.type);

/** @param {HTMLFormElement} form @param {string} name @returns {HTMLInputElement[]} */
const inputsNamed = (form, name) => [...document.getElementsByName(name)].filter((input) => input instanceof HTMLInputElement).filter((input) => input.form === form);

/** @param {HTMLFormElement} form @param {Control} control */
const valuesOf = (form, control) =>
  isTickable(control) ? inputsNamed(form, control.name).filter(({ checked }) => checked).map(({ value }) => value) : [control.value];

/** @param {HTMLFormElement} form @param {Control[]} controls */
const remember = (form, controls) => {
  const key = unsaved.get(form) ?? keyOf(form);
  unsaved.set(form, key);

  // After a refusal the user knows of any conflict, and may apply the draft to the newest version.
  const listVersions = () => (isRefused ? [] : VERSIONS.map((name) => [name, inputsNamed(form, name).map(({ value }) => value)]));
  /** @type {Draft} */
  const draft = load(key) ?? { page, title: document.querySelector("h1")?.textContent ?? "", values: {}, versions: Object.fromEntries(listVersions()) };
  for (const control of controls) draft.values[control.name] = valuesOf(form, control);
  try {
    sessionStorage.setItem(key, JSON.stringify(draft));
  } catch {
    // The storage is full. The browser still asks before the page is left.
  }
};

/** @param {HTMLFormElement} form @param {string} key */
const restore = (form, key) => {
  const draft = load(key);
  for (const control of [...form.elements].filter(isKept)) {
    const values = draft?.values[control.name];
    if (!values) continue;
    if (isTickable(control)) control.checked = values.includes(control.value);
    else control.value = values[0] ?? "";
    control.closest("details")?.setAttribute("open", "");
  }
  for (const [name, values] of Object.entries(draft?.versions ?? {})) {
    inputsNamed(form, name).forEach((input, index) => (input.value = values[index] ?? input.value));
  }
  unsaved.set(form, key);
};

/** Offers a draft above its form, or else links to its page. @param {string} key @param {HTMLFormElement} [form] */
const offerDraft = (key, form) => {
  const draft = load(key);
  const note = offer instanceof HTMLTemplateElement && offer.content.firstElementChild?.cloneNode(true);
  if (!draft || !(note instanceof HTMLElement)) return;

  Object.assign(note.querySelector("a") ?? {}, { href: draft.page, textContent: draft.title });
  note.querySelector(form ? "a" : "[value=restore]")?.remove();
  note.addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLButtonElement)) return;
    if (form && target.value === "restore") restore(form, key);
    else sessionStorage.removeItem(key);
    note.remove();
  });

  form?.closest("details")?.setAttribute("open", "");
  if (form) form.before(note);
  else document.querySelector("main")?.prepend(note);
};

/** True if a refused form shows another value than the stored one. @param {Control} control */
const differsFromStored = (control) => {
  const [shown] = document.getElementsByName(`shown:${control.name}`);
  return (isTickable(control) && !control.checked ? "" : control.value) !== (shown?.getAttribute("value") ?? "");
};

/** Removes the draft of the form that led to this page, if that was saved or has come back with its values. */
const settleSentForm = () => {
  const sent = sessionStorage.getItem(SENT);
  sessionStorage.removeItem(SENT);
  if (sent === PREFIX) for (const key of Object.keys(sessionStorage)) if (key.startsWith(PREFIX)) sessionStorage.removeItem(key);

  // After a failure of the network, the user arrives by the history or by a typed address.
  const [navigation] = performance.getEntriesByType("navigation");
  const isResponse = navigation instanceof PerformanceNavigationTiming && navigation.type === "navigate" && document.referrer;
  if (!sent || !user || !isResponse) return;

  const returned = document.querySelector(".error-summary")?.closest("form");
  if (returned || !document.querySelector("main [data-back]")) sessionStorage.removeItem(sent);
  const typed = [...(returned?.elements ?? [])].filter(isKept).filter(differsFromStored);
  if (returned && typed.length) remember(returned, typed);
};

/** A paste changes many cells at once, which are stored together. @type {Control[]} */
const changed = [];

addEventListener("input", ({ target }) => {
  if (!user || !isKept(target) || !target.form) return;
  const { form } = target;
  isSending = false;
  if (changed.push(target) === 1) queueMicrotask(() => remember(form, changed.splice(0)));

  if (performance.now() - lastContact > KEEP_SESSION_MS) {
    lastContact = performance.now();
    fetch(keepSession).catch(() => {});
  }
});

addEventListener("submit", ({ target }) => {
  if (!(target instanceof HTMLFormElement) || target.method !== "post") return;
  const isSignOut = target.matches(".out");
  isSending = !isSignOut;
  sessionStorage.setItem(SENT, isSignOut ? PREFIX : keyOf(target));
});

addEventListener("beforeunload", (event) => {
  if (!isSending && unsaved.size) event.preventDefault();
});

// A user who goes on with this page has called the sending or the sign-out off.
addEventListener("pointerdown", () => isSending || sessionStorage.removeItem(SENT));

settleSentForm();
if (user) {
  for (const form of document.forms) if (!unsaved.has(form)) offerDraft(keyOf(form), form);
  if (page === "/console") for (const key of Object.keys(sessionStorage)) if (key.startsWith(`${PREFIX}${user} `)) offerDraft(key);
}
