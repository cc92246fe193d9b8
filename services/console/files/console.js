// What HTML can not do by itself. Every page also works without this file.

/**
 * The element of this kind with an id; null where the page has none.
 * @template {Element} T
 * @param {string} id
 * @param {new () => T} kind
 * @returns {T | null}
 */
const byId = (id, kind) => {
  const found = document.getElementById(id);
  return found instanceof kind ? found : null;
};

/**
 * Reads a page of the console. A session that ended leads to the sign-in page, which is then opened.
 * @param {string} address
 * @returns {Promise<Document>}
 */
const read = async (address) => {
  const answer = await fetch(address, { headers: { accept: "text/html" } });
  if (answer.redirected) location.assign(answer.url);
  if (!answer.ok) throw new Error(String(answer.status));
  return new DOMParser().parseFromString(await answer.text(), "text/html");
};

/**
 * Puts parts of a page that was read anew in the place of the same parts here.
 * @param {Document} page
 * @param {string[]} ids
 */
const renew = (page, ids) => {
  for (const id of ids) {
    const [now, then] = [document.getElementById(id), page.getElementById(id)];
    if (then) now?.replaceWith(then);
    else now?.remove();
  }
  centre();
  more();
};

/** Loads the parts of the page that take too long to wait for. */
const loadDeferredParts = async () => {
  for (const link of document.querySelectorAll("a[data-load]")) {
    if (!(link instanceof HTMLAnchorElement)) continue;
    try {
      renew(await read(link.href), [link.dataset.load ?? ""]);
    } catch {
      link.textContent = link.dataset.failed ?? "";
      link.parentElement?.classList.add("note", "warn");
    }
  }
};

/** Shows how far long work is, and its answers as they come. */
const follow = () => {
  const seconds = Number(byId("progress", HTMLElement)?.dataset.again);
  if (!seconds) return;
  setTimeout(async () => {
    try {
      const page = await read(location.href);
      if (!page.getElementById("progress")) return location.reload(); // With the filters for all answers.
      renew(page, ["progress", "answers"]);
    } catch {
      // The service may be back at the next turn.
    }
    follow();
  }, seconds * 1000);
};

/** Shows at once what a form chooses, without loading the page again. */
const choose = () => {
  for (const form of document.querySelectorAll("form[data-part]")) {
    if (!(form instanceof HTMLFormElement)) continue;
    let [turn, pause] = [0, 0];
    const show = async () => {
      const mine = ++turn;
      const fields = [...new FormData(form)].map(([name, value]) => [name, String(value)]);
      const address = `${location.pathname}?${new URLSearchParams(fields)}`;
      try {
        const page = await read(address);
        if (mine !== turn) return; // Something else was chosen meanwhile.
        history.replaceState(null, "", address);
        renew(page, [form.dataset.part ?? "", "languages"]);
      } catch {
        form.submit();
      }
    };
    form.addEventListener("change", (event) => {
      if (!(event.target instanceof HTMLInputElement) || event.target.type !== "search") show();
    });
    form.addEventListener("input", (event) => {
      if (!(event.target instanceof HTMLInputElement) || event.target.type !== "search") return;
      clearTimeout(pause);
      pause = setTimeout(show, 250);
    });
  }
};

/** Shows the day of the slider while it moves, and which markets close before it. */
const slide = () => {
  const [weeks, arrival] = [byId("weeks", HTMLInputElement), byId("arrival", HTMLOutputElement)];
  const today = Date.parse(arrival?.dataset.today ?? "");
  if (!weeks || !arrival || Number.isNaN(today)) return;
  const other = document.querySelector("input[type=hidden][name=weeks]"); // The form with facts sends the weeks too.
  weeks.addEventListener("input", () => {
    if (other instanceof HTMLInputElement) other.value = weeks.value;
    const date = new Date(today + Number(weeks.value) * 7 * 86_400_000);
    const day = date.toISOString().slice(0, 10);
    arrival.value = date.toLocaleDateString(document.documentElement.lang, { dateStyle: "long", timeZone: "UTC" });
    for (const tile of document.querySelectorAll(".tile[data-until]")) {
      const until = tile.getAttribute("data-until");
      tile.classList.toggle("closed", Boolean(until) && String(until) < day);
    }
  });
};

/** Keeps the chosen order of the markets when the form with facts is sent. */
const keepOrder = () => {
  const order = byId("sort", HTMLSelectElement);
  const hidden = document.querySelector("input[type=hidden][name=sort]");
  if (order && hidden instanceof HTMLInputElement) order.addEventListener("change", () => (hidden.value = order.value));
};

/** Rows that are far from the window, by the part of the table whose place they keep. @type {WeakMap<Element, Element[]>} */
const folded = new WeakMap();

/** Takes rows out of the page while they are far from the window: browsers lay out all that is there. */
const folding = new IntersectionObserver((seen) => {
  // All heights are measured before anything is changed.
  const heights = seen.map((one) => one.boundingClientRect.height);
  seen.forEach(({ target, isIntersecting }, place) => {
    const rows = folded.get(target);
    if (isIntersecting && rows) {
      target.replaceChildren(...rows);
      folded.delete(target);
    } else if (!isIntersecting && !rows && !target.querySelector("input, :focus")) {
      const [row, cell] = [document.createElement("tr"), document.createElement("td")];
      cell.colSpan = 99;
      row.className = "folded";
      cell.style.height = `${heights[place]}px`;
      row.append(cell);
      folded.set(target, [...target.children]);
      target.replaceChildren(row);
    }
  });
}, { rootMargin: "4000px" });

/** Rows that a browser lays out within a frame. */
const PART = 10;

/** Adds rows to the end of a table, a part in each frame. @param {Element} table @param {Element[]} rows */
const add = async (table, rows) => {
  while (rows.length) {
    const part = document.createElement("tbody");
    part.append(...rows.splice(0, PART));
    table.append(part);
    folding.observe(part);
    await new Promise(requestAnimationFrame);
  }
};

/** Adds the next cars when the end of the table comes into view. */
const more = () => {
  const next = document.querySelector("a[data-more]");
  if (!(next instanceof HTMLAnchorElement)) return;
  const id = next.dataset.more ?? "";
  const watcher = new IntersectionObserver(async (seen) => {
    if (!seen.some((one) => one.isIntersecting)) return;
    watcher.disconnect();
    try {
      const page = await read(next.href);
      const first = byId(id, HTMLElement);
      if (!first?.parentElement) return;
      if (first.children.length > PART) await add(first.parentElement, [...first.children].slice(PART));
      folding.observe(first);
      await add(first.parentElement, [...(page.getElementById(id)?.children ?? [])]);
      const pages = page.querySelector(".pages");
      if (pages) next.closest(".pages")?.replaceWith(pages);
      more();
    } catch {
      // The link stays and can be followed by hand.
    }
  }, { rootMargin: "3000px" });
  watcher.observe(next);
};

/** Scrolls a map that is wider than the window to the chosen markets. */
const centre = () => {
  for (const frame of document.querySelectorAll(".scroll:has(.world)")) {
    const tiles = [...frame.querySelectorAll("[data-chosen]")].map((tile) => tile.getBoundingClientRect());
    if (!tiles.length) continue;

    const middle = (Math.min(...tiles.map((tile) => tile.left)) + Math.max(...tiles.map((tile) => tile.right))) / 2;
    frame.scrollLeft += middle - frame.getBoundingClientRect().left - frame.clientWidth / 2;
  }
};

/** Opens what is folded around the place that a link leads to. */
const unfold = () => {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  for (let at = target; at; at = at.parentElement) if (at instanceof HTMLDetailsElement) at.open = true;
  target?.scrollIntoView();
};

/** Tells the server the reader's time zone, in which it shows times from the next page on. */
const reportZone = () => {
  document.cookie = `tongguan_zone=${-new Date().getTimezoneOffset()}; Path=/; SameSite=Lax; Max-Age=31536000`;
};

/** Returns from a refusal through the browser's history, which keeps what was typed. */
const returnToForm = () => {
  const link = document.querySelector("a[data-back]");
  if (!(link instanceof HTMLAnchorElement) || link.href === location.href || link.href !== document.referrer) return;
  link.addEventListener("click", (event) => {
    event.preventDefault();
    history.back();
  });
};

/**
 * Puts a text from a spreadsheet into a control. A list takes it only if it has such a choice.
 * @param {Element | null | undefined} control
 * @param {string} text
 */
const enter = (control, text) => {
  if (control instanceof HTMLSelectElement) {
    const choice = [...control.options].find((option) => option.text === text || option.value === text);
    if (choice) control.value = choice.value;
  } else if (control instanceof HTMLInputElement) {
    const isDate = ["date", "month"].includes(control.type);
    control.value = isDate ? text.replace(/[./](\d+)/g, (_, part) => `-${part.padStart(2, "0")}`) : text;
  }
  control?.dispatchEvent(new Event("input", { bubbles: true }));
};

/** Spreads cells that are pasted from a spreadsheet over a grid, from the control that has the focus. */
const spreadPastedCells = () => {
  addEventListener("paste", (event) => {
    const first = document.activeElement?.closest(".grid td");
    const text = event.clipboardData?.getData("text").replace(/\r?\n$/, "") ?? "";
    if (!(first instanceof HTMLTableCellElement) || !/[\t\n]/.test(text)) return;
    event.preventDefault();

    // Lines that are left over mean that the spreadsheet has other cars, so the values would go to the wrong ones.
    const table = first.closest("table");
    const remainingRows = (table?.rows.length ?? 0) - (first.closest("tr")?.rowIndex ?? 0);
    if (text.split("\n").length > remainingRows) return alert(table?.dataset.tooManyLines);

    /** @type {Element | null | undefined} */
    let row = first.parentElement;
    for (const line of text.split("\n")) {
      for (const [offset, cell] of line.split("\t").entries()) {
        const control = row?.children[first.cellIndex + offset]?.querySelector(".field > :is(select, input:not([type=hidden]))");
        enter(control, cell.trim());
      }
      row = row?.nextElementSibling;
    }
  });
};

/** Refuses files that the server would not take, before they are sent. */
const limitUploads = () => {
  const { maxUpload, tooLarge = "" } = document.querySelector("main")?.dataset ?? {};
  addEventListener("change", ({ target }) => {
    if (!(target instanceof HTMLInputElement) || !target.files) return;
    const bytes = [...target.files].reduce((sum, file) => sum + file.size, 0);
    target.setCustomValidity(bytes > Number(maxUpload) ? tooLarge : "");
    if (target.validity.customError) target.reportValidity();
  });
};

reportZone();
returnToForm();
limitUploads();
spreadPastedCells();
addEventListener("hashchange", unfold);
if (location.hash) unfold();
loadDeferredParts();
follow();
choose();
slide();
keepOrder();
more();
centre();
