/** The calls between a node's thread and its schema registry's thread. */

import type { SecureContextOptions } from "node:tls";
import type { LogFields } from "@chronik/broker";
import type { Address } from "@chronik/common";
import type { Operation, SchemaLog } from "@chronik/schema-registry";
import type { RegistryRequest, RegistryResponse } from "@chronik/schema-registry/serde";
import type { RegistryCounts } from "../telemetry/registry-metrics.ts";

export interface RegistrySettings {
  readonly address: Address;
  readonly tls: SecureContextOptions | null;
  readonly clientAuth: "none" | "requested" | "required";
  readonly connectionsMax: number;
  /** The `WWW-Authenticate` header. */
  readonly challenge: string;
  /** Whether clients are authenticated or ACLs apply. If not, the registry never asks the node about a client. */
  readonly controlsAccess: boolean;
  /** Whether to reject a `Host` header that names another machine, as in DNS rebinding. */
  readonly checksHost: boolean;
}

/** What a client presents. */
export interface ClientCredentials {
  /** The `Authorization` header. */
  readonly authorization?: string | undefined;
  /** A client certificate whose chain has been verified, in DER format. */
  readonly certificate?: Uint8Array | undefined;
  /** The IP address of the client. */
  readonly host: string;
}

/** An authenticated client. */
export interface Client {
  readonly principal: string;
  readonly host: string;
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
  changeTls(tls: SecureContextOptions): void;
  subjectsOf(schema: SchemaIdentifier): Promise<readonly string[]>;
  request(request: RegistryRequest, caller: Caller): Promise<RegistryResponse>;
  counts(): RegistryCounts;
  /** Closes the listener. Resolves after the responses to the requests in flight. */
  drain(): Promise<void>;
}

/** Served by the node's thread. */
export interface NodeCalls extends SchemaLog {
  /** Returns the principal, or null if the credentials are missing or wrong. */
  authenticate(credentials: ClientCredentials): Promise<string | null>;
  filter(client: Client, operation: Operation, subjects: readonly (string | null)[]): readonly (string | null)[];
  /** @param isLimited Whether the line may be dropped if it is frequent. */
  log(level: "info" | "warn", message: string, fields: LogFields, isLimited: boolean): void;
}
