// The inspector's pages: every change is kept on the device, and sent as soon as there is network.

import { Refused, SignedOut, all, forget, keep, one, send } from "./drafts.js";

/** @typedef {import("./drafts.js").Draft} Draft */

/** Kinds of cars whose forms are kept for use without network, before anybody opened them. */
const USUAL = ["ICE&fuel=PETROL", "HEV&fuel=PETROL", "PHEV&fuel=PETROL", "BEV&fuel="].map((drive) => `category=M1&drive=${drive}&axles=`);
/** How far the clock in China is ahead of UTC, all year. */
const CHINA_OFFSET_MS = 8 * 3_600_000;
const CODE = "tongguan-inspector";
/** Milliseconds until what waits is tried again: twice as long each time, at most this. */
const PAUSE = 20_000;
let pause = 1_000;

/** Tries again after the pause. @param {() => void} go */
const later = (go) => {
  setTimeout(go, pause);
  pause = Math.min(2 * pause, PAUSE);
};

const form = document.getElementById("inspection");
const list = document.getElementById("device");
const here = new URL(location.href);

/** Says how the sending goes. @param {string} text @param {boolean} [bad] */
const say = (text, bad = false) => {
  const place = document.getElementById("kept") ?? list?.querySelector("[role=status]");
  if (!(place instanceof HTMLElement)) return;
  place.hidden = !text;
  place.textContent = text;
  place.classList.toggle("bad", bad);
};
const words = document.getElementById("kept")?.dataset ?? list?.dataset ?? {};

/** Sends a draft and says what came of it. @param {Draft} draft @returns {Promise<string | null>} the page to go on with */
const deliver = async (draft) => {
  say(words.sending ?? "");
  try {
    const next = await send(draft);
    say("");
    return next;
  } catch (error) {
    if (error instanceof Refused) {
      draft.pressed = null;
      await keep(draft);
      say(error.message, true);
    } else say((error instanceof SignedOut ? words.signIn : words.wait) ?? "");
    return null;
  }
};

/** Keeps pages for use without network. @param {string[]} kinds */
const keepPages = async (kinds) => {
  if (!("caches" in window)) return; // Browsers keep pages only of addresses with TLS.
  const forms = await caches.open("tongguan-yard");
  for (const address of ["/console/yard", ...kinds.map((kind) => `/console/yard/form?${kind}`)]) {
    const answer = await fetch(`${address}${address.includes("?") ? "&" : "?"}offline=1`);
    if (answer.ok && !answer.redirected) await forms.put(address, answer);
  }
};

/** The form as a draft. @param {HTMLFormElement} form @param {Draft} draft */
const gather = (form, draft) => {
  /** @type {[string, string][]} */
  const fields = [];
  for (const [name, value] of new FormData(form)) if (typeof value === "string") fields.push([name, value]);
  draft.fields = fields;
  draft.revision = Math.max(Date.now(), draft.revision + 1);
};

/** Shows the photographs that only this device has. @param {HTMLFormElement} form @param {Draft} draft */
const showPhotographs = (form, draft) => {
  for (const old of form.querySelectorAll(".own")) old.remove();
  for (const photograph of draft.photographs) {
    const place = form.querySelector(`[data-shot="${CSS.escape(photograph.shot)}"]`);
    const [label, box, picture] = [document.createElement("label"), document.createElement("input"), document.createElement("img")];
    label.className = "choice own";
    box.type = "checkbox";
    box.checked = true;
    box.addEventListener("change", async () => {
      draft.photographs = draft.photographs.filter((other) => other !== photograph);
      await keep(draft);
      showPhotographs(form, draft);
    });
    picture.src = URL.createObjectURL(photograph.file);
    picture.alt = place?.querySelector("label")?.textContent ?? "";
    label.append(box, picture);
    place?.append(label);
  }
};

/** Fills the form with what the device kept. @param {HTMLFormElement} form @param {Draft} draft */
const fill = (form, draft) => {
  for (const control of form.elements) {
    if (!(control instanceof HTMLInputElement || control instanceof HTMLSelectElement) || control.type === "file") continue;
    const found = draft.fields.filter(([name]) => name === control.name);
    if (control instanceof HTMLInputElement && ["radio", "checkbox"].includes(control.type)) {
      control.checked = found.some(([, value]) => value === control.value);
    } else if (found[0] && control.type !== "hidden") control.value = found[0][1];
  }
  addUploadedPhotographs(form, draft);
};

/** Adds the uploaded photographs that this page does not know yet. @param {HTMLFormElement} form @param {Draft} draft */
const addUploadedPhotographs = (form, draft) => {
  const inputs = [...form.querySelectorAll("input")];
  for (const [name, value] of draft.fields) {
    if (!name.startsWith("shot:") || inputs.some((input) => input.name === name && input.value === value)) continue;
    const kept = document.createElement("input");
    [kept.type, kept.name, kept.value] = ["hidden", name, value];
    form.append(kept);
  }
};

/** A random UUID (version 4). Without TLS, browsers have no `crypto.randomUUID`. */
const randomUuid = () => {
  const digits = [...crypto.getRandomValues(new Uint8Array(30))].map((byte) => (byte & 15).toString(16)).join("");
  return digits.replace(/^(.{8})(.{4})(.{3})(.{3})/, "$1-$2-4$3-8$4-");
};

/**
 * Marks one step of the form as the current one. A narrow screen shows only that step. The others stay in the form, so nothing
 * typed is lost.
 * @param {HTMLFormElement} form
 */
const divideIntoSteps = (form) => {
  const steps = [...form.querySelectorAll(".step")];
  const next = form.querySelector("#next-step");

  /** @param {Element | null | undefined} element a step, or anything in it */
  const showStepOf = (element) => {
    const current = steps.findIndex((step) => step.contains(element ?? null));
    if (current < 0) return;
    steps.forEach((step, index) => step.classList.toggle("current", index === current));
    form.querySelectorAll(".stepper li").forEach((item, index) => item.classList.toggle("todo", index === current));
    next?.toggleAttribute("hidden", current === steps.length - 1);
  };

  form.dataset.stepped = "";
  showStepOf(steps[0]);
  showStepOf(document.getElementById(location.hash.slice(1)));
  next?.addEventListener("click", () => {
    showStepOf(steps[steps.findIndex((step) => step.classList.contains("current")) + 1]);
    form.scrollIntoView();
  });
  // The stepper, and the list of what is missing, lead to other steps.
  document.addEventListener("click", ({ target }) => {
    const link = target instanceof Element ? target.closest("a[href^='#']") : null;
    if (link) showStepOf(document.getElementById(link.getAttribute("href")?.slice(1) ?? ""));
  });
  // The browser can point only to a field that it shows.
  form.addEventListener("invalid", () => showStepOf(form.querySelector(":is(input, select):invalid")), true);
};

/** The page with the form of one car. @param {HTMLFormElement} form */
const inspect = async (form) => {
  divideIntoSteps(form);
  const blank = form.dataset.blank !== undefined;
  const id = here.searchParams.get("draft") ?? (blank ? randomUuid() : (form.getAttribute("action")?.split("/").pop() ?? ""));
  here.searchParams.set("draft", id);
  here.searchParams.delete("plate");
  history.replaceState(null, "", here);
  const [vin, code, revision] = ["vin", "inspector", "revision"].map((name) => form.elements.namedItem(name));
  if (!(vin instanceof HTMLInputElement && code instanceof HTMLInputElement && revision instanceof HTMLInputElement)) return;
  const testDay = form.querySelector("[name=date]");
  // The gateway judges by the day in China, and `valueAsDate` takes the day in UTC.
  if (blank && testDay instanceof HTMLInputElement) testDay.valueAsDate = new Date(Date.now() + CHINA_OFFSET_MS);
  vin.value ||= (here.searchParams.get("vin") ?? "").toUpperCase();
  code.value ||= localStorage.getItem(CODE) ?? "";
  /** @type {Draft} */
  let draft = { id, address: here.pathname + here.search, revision: Number(revision.value), fields: [], photographs: [], pressed: null };
  const kept = await one(id);
  // Another device may have gone on with it since.
  if (kept && kept.revision >= draft.revision) {
    draft = kept;
    fill(form, draft);
    showPhotographs(form, draft);
    say(words.kept ?? "");
  } else if (kept) await forget(id);

  let typing = 0;
  const note = async () => {
    clearTimeout(typing);
    gather(form, draft);
    await keep(draft);
  };
  form.addEventListener("input", () => {
    clearTimeout(typing);
    typing = setTimeout(note, 300);
  });
  /** Moves the chosen files of a field into the draft. @param {EventTarget | null} target */
  const takePhotographs = async (target) => {
    if (!(target instanceof HTMLInputElement) || target.type !== "file") return;
    const shot = target.name.replace("photo:", "");
    const taken = [...(target.files ?? [])].map((file) => ({ shot, many: target.multiple, file }));
    draft.photographs = [...draft.photographs.filter((other) => target.multiple || other.shot !== shot), ...taken];
    target.value = "";
    await note();
    showPhotographs(form, draft);
  };
  form.addEventListener("change", ({ target }) => takePhotographs(target));
  const go = async () => {
    const next = await deliver(draft);
    if (next) return location.assign(next);
    // The next attempt reads the form again, so it must have the photographs that did arrive.
    addUploadedPhotographs(form, draft);
    if (draft.pressed) later(go);
  };
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    localStorage.setItem(CODE, code.value);
    const button = event.submitter;
    draft.pressed = button instanceof HTMLButtonElement ? [button.name, button.value] : ["action", "keep"];
    await note();
    await go();
  });
  addEventListener("online", () => draft.pressed && go());

  // On a slow connection, photographs can be chosen before this script has started.
  for (const field of form.querySelectorAll("input")) if (field.files?.length) await takePhotographs(field);
};

/** The page with all that this device keeps. @param {HTMLElement} list */
const overview = async (list) => {
  const unopened = document.getElementById("unopened");
  if (unopened) unopened.hidden = !here.pathname.endsWith("/form");
  const show = async () => {
    const drafts = await all();
    list.hidden = drafts.length === 0;
    const rows = drafts.map((draft) => {
      const [row, link] = [document.createElement("li"), document.createElement("a")];
      const told = ["vin", "number"].map((wanted) => draft.fields.find(([name]) => name === wanted)?.[1]);
      link.href = draft.address;
      link.textContent = told.filter(Boolean).join(" ") || "–";
      row.append(link);
      return row;
    });
    list.querySelector("ul")?.replaceChildren(...rows);
  };
  /** @param {boolean} everything also what nobody pressed a button for */
  const go = async (everything) => {
    let sent = false;
    for (const draft of await all()) if (everything || draft.pressed) sent = Boolean(await deliver(draft)) || sent;
    await show();
    if (sent) location.assign("/console/yard");
    else if (!everything && (await all()).some((draft) => draft.pressed)) later(() => go(false));
  };
  say("");
  list.querySelector("button")?.addEventListener("click", () => go(true));
  addEventListener("online", () => go(false));
  await show();
  await go(false);
};

if (form instanceof HTMLFormElement) inspect(form);
else if (list) overview(list);
navigator.serviceWorker?.register("/console/yard-worker.js", { scope: "/console/yard" }).catch((error) => console.warn(error));
if (navigator.onLine) {
  const kind = new URLSearchParams(["category", "drive", "fuel", "axles"].map((name) => [name, here.searchParams.get(name) ?? ""]));
  keepPages(form ? [String(kind)] : USUAL).catch((error) => console.warn(error));
}
