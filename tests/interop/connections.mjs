// The TypeScript half of connections.py, which passes the address, and sends a car list to the standard input when the upload is due.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http2";
import { buffer } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";

import { Code, connect } from "tongguan";

const CALLS = 2_000;
const CALLERS = 8;
const PAUSE_MS = 30;
const VIN = "LSVTGA219N2000001";
const client = connect(process.argv[2], process.env.TOKEN);

async function count(rows) {
  const all = [];
  for await (const row of rows) all.push(row);
  return all.length;
}

async function callManyTimes() {
  for (let index = 0; index < CALLS / CALLERS; index++) {
    await setTimeout(PAUSE_MS);
    if (index % 10) assert.equal((await client.registry.decodeVin({ text: VIN })).normalised, VIN);
    else assert.equal(await count(client.readiness.streamReadiness({ listings: [{ vin: VIN }], markets: ["KZ"], short: true })), 1);
  }
}

async function uploadList() {
  const checked = await client.checkList(await buffer(process.stdin), { markets: ["KZ"], name: "cars.csv" });
  assert.equal(await count(checked.rows()), 1);
}

/** Calls a server that gets each request, and drops its connection instead of answering. */
async function countAttempts(requestId) {
  let attempts = 0;
  const sockets = [];
  const server = createServer().on("connection", (socket) => sockets.push(socket));
  server.on("stream", (stream) => {
    attempts++;
    stream.on("error", () => {});
    sockets.at(-1).destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");

  const { readiness } = connect(`http://127.0.0.1:${server.address().port}`, undefined, { timeoutMs: 1_000 });
  await assert.rejects(readiness.startReadinessJob({ requestId }), { code: Code.Unavailable });
  server.close();
  return attempts;
}

assert.throws(() => connect("htps://127.0.0.1:7070"), /unknown scheme/);
await Promise.all([uploadList(), ...Array.from({ length: CALLERS }, callManyTimes)]);
assert.equal(await countAttempts(""), 1);
assert.ok((await countAttempts("job-1")) > 1);
