// Keeps the verification page, its scripts, the keys and the status list, so that certificates can be checked without network.

const KEPT = "tongguan-verify";
const SCRIPTS = ["answer", "camera", "cbor", "check", "console", "message", "names", "reader", "record", "selection", "trust", "typing", "values", "verify"];
const ALL = ["/console/verify", "/console/trust/bundle", "/console/trust/status", "/console/files/names.json", "/console/files/style.css",
  ...SCRIPTS.map((name) => `/console/files/${name}.js`)];
/** @type {any} The types of pages have no worker. */
const worker = self;

/** The address without what follows it, such as a file's version. @param {Request} request */
const plain = (request) => request.url.replace(/\?.*/, "");

/** @param {Request} request */
const fresh = async (request) => {
  const kept = await caches.open(KEPT);
  try {
    const answer = await fetch(request);
    if (answer.ok) await kept.put(plain(request), answer.clone());
    return answer;
  } catch (error) {
    const known = await kept.match(plain(request));
    if (known) return known;
    throw error;
  }
};

worker.addEventListener("install", (/** @type {any} */ event) => {
  worker.skipWaiting();
  event.waitUntil(caches.open(KEPT).then((kept) => kept.addAll(ALL)));
});
worker.addEventListener("activate", (/** @type {any} */ event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener("fetch", (/** @type {any} */ event) => {
  const path = new URL(event.request.url).pathname;
  const ours = path === "/console/verify" || path.startsWith("/console/files/") || path.startsWith("/console/trust/");
  if (event.request.method === "GET" && ours) event.respondWith(fresh(event.request));
});
