/** The reasons of refusals. */

import { durationMs } from "@bufbuild/protobuf/wkt";
import { type Code, ConnectError } from "@connectrpc/connect";

import { BadRequestSchema, ErrorInfoSchema, RetryInfoSchema } from "../generated/google/rpc/error_details_pb.js";

/** One wrong field: its path in the request, such as "vehicle.vin", and what is wrong with it. */
export interface Violation {
  readonly field: string;
  readonly description: string;
}

/** The details of a refused or failed call. */
export interface Refusal {
  readonly code: Code;
  readonly message: string;
  /** A name of `ErrorReason`, as the server's `/docs` lists them; empty if the server did not answer. */
  readonly reason: string;
  readonly metadata: Readonly<Record<string, string>>;
  /** All wrong fields. */
  readonly violations: readonly Violation[];
  /** The code of each wrong field, such as "TOO_LONG", in the same order. */
  readonly violationReasons?: readonly string[];
  /** Milliseconds to wait before the next try; undefined if the server named no time. */
  readonly retryAfterMs: number | undefined;
}

/** Returns the details of a caught error: `catch (error) { const { reason, violations } = refusal(error); … }`. */
export function refusal(error: unknown): Required<Refusal> {
  const failed = ConnectError.from(error);
  const info = failed.findDetails(ErrorInfoSchema).find(({ domain }) => domain === "tongguan");
  const delay = failed.findDetails(RetryInfoSchema)[0]?.retryDelay;
  const violations = failed.findDetails(BadRequestSchema).flatMap(({ fieldViolations }) => fieldViolations);
  return {
    code: failed.code,
    message: failed.rawMessage,
    reason: info?.reason ?? "",
    metadata: info?.metadata ?? {},
    violations: violations.map(({ field, description }) => ({ field, description })),
    violationReasons: violations.map(({ reason }) => reason),
    retryAfterMs: delay && durationMs(delay),
  };
}
