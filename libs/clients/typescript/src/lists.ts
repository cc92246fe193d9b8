/** Takes a car list to its answers, or to a catalogue of models. */

import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";

import type { Client } from "@connectrpc/connect";

import type { ExportReadiness, ModelCatalogue, ReadinessJob, ReadinessRow } from "../generated/tongguan/gateway/v1/readiness_pb.js";
import { refusal } from "./refusal.js";
import { withRetries } from "./retries.js";

const CHUNK_BYTES = 256 << 10;
const UPLOAD_RETRIES = 24;
const POLL_MS = 500;

/** How to read and check a list. If the file is refused, `refusal(error).metadata` may propose these options. */
export interface ListOptions {
  /** Market codes, such as "KZ". A row's own destination is checked too. */
  readonly markets?: readonly string[];
  /** "en", "zh" or "ru"; by default the language of the headings. */
  readonly language?: string;
  /** Name of the file. */
  readonly name?: string;
  /** Heading of your own references. */
  readonly key?: string;
  /** Fields by heading. */
  readonly columns?: Readonly<Record<string, string>>;
  /** Units by heading. */
  readonly units?: Readonly<Record<string, string>>;
  /** Values for all cars, by field. */
  readonly defaults?: Readonly<Record<string, string>>;
  /** If true, every sheet that lists cars is read. */
  readonly allSheets?: boolean;
  /** Idempotency key; by default a new one. */
  readonly requestId?: string;
}

/** How to read and store a catalogue of models. */
export interface CatalogueOptions extends Omit<ListOptions, "markets" | "key"> {
  /** If true, all stored rows are dropped. Otherwise only those with the trim id or the title of a new row are. */
  readonly replace?: boolean;
}

/** A seller's cost sheet: a workbook or CSV as `file`, or CSV as `text`. */
export interface Costs {
  readonly file?: Uint8Array;
  readonly text?: string;
  /** If true, prices also show purchase price and margin, which a buyer must not see. */
  readonly seller?: boolean;
}

/** A finished job. `job.list` has the reader's notes and proposals. */
export interface CheckedList {
  readonly job: ReadinessJob;
  /** The short answer of each row. `readiness.key` is your key; an unreadable row has a `problem`. With `costs`, markets have a `price`. */
  rows(costs?: Costs): AsyncIterable<ReadinessRow>;
  /** The workbook of answers, or with `costs` that of prices, which is for the buyer unless `costs.seller`. */
  workbook(costs?: Costs): Promise<Uint8Array>;
}

/** What `checkList` needs of a connection. */
export interface Connection {
  readonly readiness: Client<typeof ExportReadiness>;
  readonly baseUrl: string;
  readonly token: string | undefined;
}

function pairs(name: string, values: Readonly<Record<string, string>> = {}): { name: string; value: string }[] {
  return Object.entries(values).map(([left, right]) => ({ name, value: `${left}=${right}` }));
}

/** Repeats an upload, which has a request id, while the server is overloaded, and after a failure of the connection. */
async function retryUpload<T>(send: () => Promise<T>): Promise<T> {
  const upload = () => withRetries(send, { isIdempotent: true });
  for (let retries = 0; retries < UPLOAD_RETRIES; retries++) {
    try {
      return await upload();
    } catch (error) {
      const { reason, retryAfterMs } = refusal(error);
      if (reason !== "OVERLOADED" || retryAfterMs === undefined) throw error;
      await setTimeout(retryAfterMs);
    }
  }
  return upload();
}

/** The fields that the headers of both kinds of upload have. */
function describeFile(file: Uint8Array, options: ListOptions) {
  return {
    requestId: options.requestId || randomUUID(),
    language: options.language ?? "",
    name: options.name ?? "",
    size: BigInt(file.length),
    options: [
      ...(options.key === undefined ? [] : [{ name: "key", value: options.key }]),
      ...(options.allSheets === true ? [{ name: "sheets", value: "all" }] : []),
      ...pairs("column", options.columns),
      ...pairs("unit", options.units),
      ...pairs("default", options.defaults),
    ],
  };
}

async function* uploadMessages<Header>(header: Header, file: Uint8Array) {
  yield { part: { case: "header" as const, value: header } };
  for (let start = 0; start < file.length; start += CHUNK_BYTES) {
    yield { part: { case: "chunk" as const, value: file.subarray(start, start + CHUNK_BYTES) } };
  }
}

/** Stores a list as the caller's catalogue of models. */
export function uploadModelCatalogue(readiness: Connection["readiness"], file: Uint8Array, options: CatalogueOptions = {}): Promise<ModelCatalogue> {
  const header = { ...describeFile(file, options), replace: options.replace ?? false };
  return retryUpload(() => readiness.uploadModelCatalogue(uploadMessages(header, file)));
}

/** Uploads a workbook, CSV, JSON or XML file, and waits until every car is checked. */
export async function checkList(connection: Connection, file: Uint8Array, options: ListOptions = {}): Promise<CheckedList> {
  const { readiness, baseUrl, token } = connection;
  const header = { ...describeFile(file, options), markets: [...(options.markets ?? [])] };

  let job = await retryUpload(() => readiness.checkList(uploadMessages(header, file)));
  while (!job.operation?.done) {
    await setTimeout(POLL_MS);
    job = await readiness.getReadinessJob({ job: job.name });
  }

  return {
    job,
    rows: (costs) =>
      costs === undefined
        ? readiness.readReadinessResults({ job: job.name, short: true })
        : readiness.priceReadinessResults({ job: job.name, costs }),
    async workbook(costs?: Costs): Promise<Uint8Array> {
      const url = `${baseUrl}/v1/${job.name}`;
      const headers = { authorization: `Bearer ${token?.trim() ?? ""}` };
      const response = await (costs === undefined
        ? fetch(`${url}/results.xlsx`, { headers })
        : fetch(`${url}/prices.xlsx?seller=${costs.seller ?? false}`, {
            method: "POST",
            headers,
            body: costs.file === undefined ? (costs.text ?? "") : new Uint8Array(costs.file),
          }));
      if (!response.ok) throw new Error(`the workbook was refused (${response.status}): ${await response.text()}`);
      return new Uint8Array(await response.arrayBuffer());
    },
  };
}
