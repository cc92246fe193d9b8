// Tests the browser's verifier outside of a browser: the published vectors, and certificates that the example `generate` wrote.
//
//   node verifier.mjs [CERTIFICATES.ndjson]

import { createReadStream, readFileSync } from "node:fs";
import { createInterface } from "node:readline";

const files = new URL("../../services/console/files/", import.meta.url);
const library = new URL("../../libs/certificate/", import.meta.url);
const { verify } = await import(new URL("verify.js", files).href);
const { Bundle, Statuses } = await import(new URL("trust.js", files).href);
const { comparer } = await import(new URL("names.js", files).href);
const { decide } = await import(new URL("answer.js", files).href);

const json = (path) => JSON.parse(readFileSync(new URL(path, library), "utf8"));
const bytes = (text, form = "base64") => new Uint8Array(Buffer.from(text, form));
const compare = comparer(json("names.json"));
let [total, wrong] = [0, 0];

/** Counts one answer, and prints it where it is another than expected. */
const expect = (name, found, expected) => {
  total += 1;
  if (found === expected) return;
  wrong += 1;
  if (wrong <= 20) console.log(`${name}: ${found}, expected ${expected}`);
};

for (const [field, stated, seen, expected] of json("vectors/comparisons.json").comparisons) {
  expect(`${field} ${stated} / ${seen}`, compare[field](stated, seen), expected);
}

const compareVin = (seen, result) => [{ field: "vin", seen, result }];
const COMPARISONS = {
  same: compareVin("LSVTGD014N0000001", "AGREES"),
  other: compareVin("LSVTGD014N0000002", "DIFFERS"),
  mistyped: compareVin("LSVTGD014N000001", "DIFFERS"),
  unconfirmed: [],
};
for (const row of json("../border/offline.json")) {
  const record = row.signed === "no" ? null : { simulated: row.signed === "flagged" };
  const { severity, reasons } = decide({ verdict: row.verdict, record, comparisons: COMPARISONS[row.car] }, row.side, row.issuer === "silent");
  expect(JSON.stringify(row), [severity, ...reasons].join(" "), row.decision);
}

const vectors = json("vectors/v1.json");
const bundle = await Bundle.read(bytes(vectors.trust_bundle), bytes(vectors.root));
const statuses = await Statuses.read(bytes(vectors.status_list), bundle);
for (const vector of vectors.certificates) {
  for (const presented of [bytes(vector.cose, "hex"), bytes(vector.qr, "utf8")]) {
    const asked = { bundle, statuses, now: vector.now, side: "EXPORT", seen: {}, comparer: compare };
    const { verdict, reason, record } = await verify(presented, asked);
    expect(vector.name, `${verdict} ${reason}`, `${vector.verdict} ${vector.reason}`);
    expect(vector.name, record?.stated(1), vector.record.record.vehicle.vin);
  }
}

if (process.argv[2]) {
  let trust = null;
  for await (const line of createInterface({ input: createReadStream(process.argv[2]) })) {
    const row = JSON.parse(line);
    if (!trust) {
      const keys = await Bundle.read(bytes(row.trust_bundle), bytes(row.root));
      trust = { bundle: keys, statuses: await Statuses.read(bytes(row.status_list), keys) };
      continue;
    }
    const seen = Object.fromEntries(Object.entries(row.seen ?? {}).map(([field, text]) => [field, text ?? ""]));
    const asked = { ...trust, statuses: row.with_status ? trust.statuses : null, now: row.now, side: row.side, seen, maxAge: row.max_age, comparer: compare };
    const { verdict, reason } = await verify(bytes(row.input), asked);
    expect(`${row.n} ${row.kind}`, `${verdict} ${reason}`, `${row.verdict} ${row.reason}`);
  }
}
console.log(`${total} answers, ${wrong} disagreements`);
process.exitCode = wrong || !total ? 1 : 0;
