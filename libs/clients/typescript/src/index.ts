/** A client of Tongguan: all services on one connection, with a token on every call, and the reasons of refusals. */

import type { DescService } from "@bufbuild/protobuf";
import { type Client, Code, ConnectError, createClient, type Interceptor } from "@connectrpc/connect";
import { createGrpcTransport } from "@connectrpc/connect-node";

import { ExportClearance } from "../generated/tongguan/clearance/v1/clearance_pb.js";
import { type AttachPaperScanResponse, ExportPapers } from "../generated/tongguan/clearance/v1/papers_pb.js";
import { ExportTrade } from "../generated/tongguan/clearance/v1/trade_pb.js";
import { DestinationRules } from "../generated/tongguan/destinations/v1/destinations_pb.js";
import { Accounts } from "../generated/tongguan/gateway/v1/accounts_pb.js";
import { Events, Webhooks } from "../generated/tongguan/gateway/v1/events_pb.js";
import { ExportReadiness, type ModelCatalogue } from "../generated/tongguan/gateway/v1/readiness_pb.js";
import { Sandbox } from "../generated/tongguan/gateway/v1/sandbox_pb.js";
import { InspectionIntake } from "../generated/tongguan/inspection/v1/inspection_pb.js";
import { InspectionPapers } from "../generated/tongguan/inspection/v1/papers_pb.js";
import { MaintenanceLookup } from "../generated/tongguan/maintenance/v1/maintenance_pb.js";
import { VehicleRegistry } from "../generated/tongguan/registry/v1/registry_pb.js";
import { toBaseUrl } from "./address.js";
import { type CatalogueOptions, type CheckedList, checkList, type Costs, type ListOptions, uploadModelCatalogue } from "./lists.js";
import { attachScan, type Outlet } from "./papers.js";
import { type Refusal, refusal, type Violation } from "./refusal.js";
import { retries } from "./retries.js";

export type { CatalogueOptions, CheckedList, Costs, ListOptions, Outlet, Refusal, Violation };

/** The clients of every service. */
export interface Tongguan {
  readonly registry: Client<typeof VehicleRegistry>;
  readonly inspection: Client<typeof InspectionIntake>;
  readonly maintenance: Client<typeof MaintenanceLookup>;
  readonly destinations: Client<typeof DestinationRules>;
  readonly clearance: Client<typeof ExportClearance>;
  readonly trade: Client<typeof ExportTrade>;
  readonly papers: Client<typeof ExportPapers>;
  readonly inspectionPapers: Client<typeof InspectionPapers>;
  readonly readiness: Client<typeof ExportReadiness>;
  readonly events: Client<typeof Events>;
  readonly webhooks: Client<typeof Webhooks>;
  readonly sandbox: Client<typeof Sandbox>;
  readonly accounts: Client<typeof Accounts>;
}

/** The clients of every service, and what takes several calls. */
export interface Connected extends Tongguan {
  /** Uploads a workbook, CSV, JSON or XML file, and waits until every car is checked. */
  checkList(file: Uint8Array, options?: ListOptions): Promise<CheckedList>;
  /** Stores a list as your catalogue of models, from which later checks take the power and the displacement. */
  uploadModelCatalogue(file: Uint8Array, options?: CatalogueOptions): Promise<ModelCatalogue>;
  /** Uploads the scan of a printed paper that its issuer has sealed, and attaches it to the paper's cases. */
  attachScan(printNumber: string, scan: Uint8Array, serviceOutlets?: readonly Outlet[]): Promise<AttachPaperScanResponse>;
}

/** Settings of `connect`. */
export interface Options {
  /** Default deadline of a call in milliseconds, also of streams; 0 means no deadline. */
  readonly timeoutMs?: number;
}

/**
 * Returns the clients of the server at `address`: "http://127.0.0.1:7070", "https://…", or "host:port" alone. The connection uses TLS
 * unless the host is loopback or the address says "http://", with which others on the network can read the token. "https://" asks for
 * TLS on loopback too. An unknown scheme or a malformed address throws a TypeError.
 *
 * `token` is the output of `tongguan token`; without one only public methods can be called. The client connects at the first call.
 */
export function connect(address: string, token?: string, options: Options = {}): Connected {
  const baseUrl = toBaseUrl(address);
  const bearer: Interceptor = (next) => (request) => {
    if (token !== undefined) request.header.set("authorization", `Bearer ${token.trim()}`);
    return next(request);
  };
  const transport = createGrpcTransport({
    baseUrl,
    interceptors: [bearer, retries],
    // Without pings, a watch would wait for ever for a server that lost its power or its network.
    pingIntervalMs: 30_000,
    pingTimeoutMs: 10_000,
    ...(options.timeoutMs ? { defaultTimeoutMs: options.timeoutMs } : {}),
  });
  const client = <T extends DescService>(service: T): Client<T> => createClient(service, transport);
  const readiness = client(ExportReadiness);
  const clearance = client(ExportClearance);
  const papers = client(ExportPapers);
  return {
    checkList: (file, listOptions) => checkList({ readiness, baseUrl, token }, file, listOptions),
    uploadModelCatalogue: (file, catalogueOptions) => uploadModelCatalogue(readiness, file, catalogueOptions),
    attachScan: (printNumber, scan, outlets) => attachScan({ clearance, papers }, printNumber, scan, outlets),
    registry: client(VehicleRegistry),
    inspection: client(InspectionIntake),
    maintenance: client(MaintenanceLookup),
    destinations: client(DestinationRules),
    clearance,
    trade: client(ExportTrade),
    papers,
    inspectionPapers: client(InspectionPapers),
    readiness,
    events: client(Events),
    webhooks: client(Webhooks),
    sandbox: client(Sandbox),
    accounts: client(Accounts),
  };
}

export { Code, ConnectError, refusal };
