// Tests which methods the built package has: `npm run build && npm test`.

import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { test } from "node:test";

import { getOption } from "@bufbuild/protobuf";

import { scope } from "../dist/generated/tongguan/common/v1/policy_pb.js";

test("has no peer methods", async () => {
  const files = globSync("../dist/generated/tongguan/**/*_pb.js", { cwd: import.meta.dirname });
  const modules = await Promise.all(files.map((file) => import(file)));
  const methods = modules
    .flatMap((module) => Object.values(module))
    .filter((descriptor) => descriptor.kind === "service")
    .flatMap((service) => service.methods);

  const peerMethods = methods.filter((method) => getOption(method, scope).endsWith(".peer")).map(String);

  assert.ok(methods.some((method) => getOption(method, scope) === "registry.write"));
  assert.deepEqual(peerMethods, [], "add these methods to exclude_types in buf.gen.yaml");
});
