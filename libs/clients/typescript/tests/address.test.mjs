// Tests how the client reads an address, without a connection: `npm test`.

import assert from "node:assert/strict";
import { test } from "node:test";

import addresses from "../../test-addresses.json" with { type: "json" };
import { toBaseUrl } from "../src/address.ts";

test("uses TLS unless the address is loopback or says http", () => {
  for (const [address, url] of Object.entries(addresses.urls)) assert.equal(toBaseUrl(address), new URL(url).origin, address);
});

test("keeps the path of a proxy", () => {
  assert.equal(toBaseUrl("cars.example/Tongguan/"), "https://cars.example/Tongguan");
});

test("refuses an unknown scheme by its name", () => {
  for (const address of addresses.unknownSchemes) {
    assert.throws(() => toBaseUrl(address), { name: "TypeError", message: new RegExp(`unknown scheme ${address.split(":")[0]}://`) });
  }
});

test("refuses a malformed address without repeating it", () => {
  for (const address of addresses.malformed) {
    assert.throws(() => toBaseUrl(address), { name: "TypeError", message: /^(?!.*secret).*not a host with a port/ }, address);
  }
});
