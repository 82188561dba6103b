/** The calls between a node's thread and its schema registry's thread. */

import type { SecureContextOptions } from "node:tls";
import type { LogFields } from "@chronik/broker";
import type { Address } from "@chronik/common";
import type { LogRecord, Operation, SchemaLog, WriteOutcome } from "@chronik/schema-registry";
import type { RegistryRequest, RegistryResponse } from "@chronik/schema-registry/serde";
import type { RegistryCounts } from "../telemetry/registry-metrics.ts";

export interface RegistryTls {
  readonly context: SecureContextOptions;
  /** The certificate revocation lists of the Kafka listeners, in PEM format. */
  readonly revocationLists: readonly string[];
}

export interface RegistrySettings {
  readonly clusterId: string;
  readonly version: string;
  readonly address: Address;
  readonly tls: RegistryTls | null;
  readonly clientAuth: "none" | "requested" | "required";
  readonly connectionsMax: number;
  /** The `WWW-Authenticate` header. */
  readonly challenge: string;
  /** In shared memory, because it can change while the node runs: 1 while ACLs apply, and otherwise 0. */
  readonly hasAcls: Int32Array;
  /** Whether clients are authenticated. If not, and without ACLs, the registry never asks the node about a client. */
  readonly authenticates: boolean;
  /** Whether to reject a `Host` header that names another machine, as in DNS rebinding. */
  readonly checksHost: boolean;
  /** See `SchemaRegistryOptions`. */
  readonly otherContextsRemedy?: string | undefined;
}

/** What a client presents. */
export interface ClientCredentials {
  /** The `Authorization` header. */
  readonly authorization?: string | undefined;
  /** A client certificate whose chain has been verified, in DER format. */
  readonly certificate?: Uint8Array | undefined;
  /** Why a certificate that passed the handshake is rejected. No other credential can make up for it. */
  readonly certificateProblem?: string | undefined;
  /** The IP address of the client. */
  readonly host: string;
}

/** An authenticated client. */
export interface Client {
  readonly principal: string;
  readonly host: string;
}

export interface AuditedRequest extends Client {
  /** The method and the path. */
  readonly request: string;
}

/** For whom a request from inside the process is made. `node` is not subject to ACLs. */
export type Caller = ClientCredentials | Client | "node";

export type SchemaIdentifier = { readonly id: number } | { readonly guid: string };

/** Served by the registry's thread. `open` comes first. */
export interface RegistryCalls {
  /** Creates the registry. */
  open(settings: RegistrySettings): void;
  /** Opens the listener and returns its port. */
  listen(port: number): Promise<number>;
  changeTls(tls: RegistryTls): void;
  /** Whether the subject has a live version of the schema. */
  hasSchema(subject: string, schema: SchemaIdentifier): Promise<boolean>;
  addRecords(records: readonly LogRecord[], client: Client): Promise<string | null>;
  request(request: RegistryRequest, caller: Caller): Promise<RegistryResponse>;
  counts(): RegistryCounts;
  /** Closes the listener. Resolves after the responses to the requests in flight. */
  drain(): Promise<void>;
}

/** Served by the node's thread. */
export interface NodeCalls extends Required<SchemaLog> {
  /** Returns the principal or, if the credentials are missing or wrong, how long to delay the response. */
  authenticate(credentials: ClientCredentials): Promise<{ readonly principal: string } | { readonly delayMs: number }>;
  /** Returns for each subject whether the operation is allowed. */
  allows(client: Client, operation: Operation, subjects: readonly (string | null)[]): Promise<readonly boolean[]>;
  /** Announces a write to the audit log, before it is appended. */
  beginWrite(id: number, request: AuditedRequest, changes: readonly string[]): void;
  endWrite(id: number, outcome: WriteOutcome): void;
  logDenial(request: AuditedRequest, reason: string): Promise<void>;
  /** Reports a change of `SchemaRegistry.problem`. */
  reportProblem(problem: string | null): void;
  /** The line is dropped if it is frequent. */
  log(level: "info" | "warn", message: string, fields: LogFields): Promise<void>;
}
