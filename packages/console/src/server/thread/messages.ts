/** The messages between the node and the console's thread. Plain data only. */
import type { RegistryResponse } from "@chronik/schema-registry/serde";
import type { Credentials, GroupDeliveries, Overview } from "../../api.ts";

/** The identity behind a request. */
export interface Viewer {
  /** The browser's session id. Empty for all anonymous viewers. */
  readonly id: string;
  /** Null if the listener requires no authentication. */
  readonly credentials: Credentials | null;
}

/** The listener through which the console reaches the cluster. */
export interface ConsoleEndpoint {
  /** The node that owns the listener. */
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  /** Null for plaintext. Certificates are in PEM format. */
  readonly tls: {
    /** The listener's own certificate. */
    readonly certificate: string;
    /** The CAs that are trusted for other nodes. */
    readonly caCertificates: readonly string[];
  } | null;
}

/** Node state that is not available through the Kafka protocol. */
export interface NodeFacts {
  readonly rates: Overview["rates"];
  readonly clusterThroughput: Overview["clusterThroughput"];
  /** The nodes that are out of service because their disks are full. */
  readonly fullNodes: readonly number[];
  /** The nodes that are out of service because their disks have stalled. */
  readonly stalledNodes: readonly number[];
  /** The default for topics that do not set their own. */
  readonly minInsyncReplicas: number;
  /** By topic setting, the defaults that the node can derive from another unit. Kafka reports no synonym for them. */
  readonly derivedDefaults: Readonly<Record<string, string | null | undefined>>;
  /** Whether the viewer may be allowed to create any topic. Authorized operations cover only existing ones. */
  readonly mayCreateTopics: boolean;
  /** By the name of each mirror topic, the settings that only its source can change. Null without a mirror. */
  readonly readOnlyTopics: ReadonlyMap<string, readonly string[]> | null;
}

/** A viewer as a client of the schema registry. Without a principal, the registry may reject the viewer. */
export type RegistryCaller = { readonly host: string } | { readonly host: string; readonly principal: string };

/** Sends a `GET` request to the node's schema registry. Rejects if the registry is not running. */
export type ReadRegistry = (path: string, caller: RegistryCaller) => Promise<RegistryResponse>;

export type DeliveryCounts = Pick<GroupDeliveries, "missingNodes" | "partitions">;

/** Collects a share group's counts from all nodes, regardless of ACLs. */
export type ReadDeliveryCounts = (groupId: string) => Promise<DeliveryCounts>;

/** One request of a browser. */
export interface Job {
  readonly id: number;
  readonly method: string;
  /** The path after `/api`, including the query. */
  readonly url: string;
  readonly body: Uint8Array;
  readonly viewer: Viewer;
  readonly endpoint: ConsoleEndpoint;
  readonly facts: NodeFacts;
  /** Present if the job may read the schema registry. */
  readonly registryCaller?: RegistryCaller;
}

export type ToThread =
  | { readonly kind: "job"; readonly job: Job }
  /** The previous chunk was accepted, so the next one may be sent. */
  | { readonly kind: "next"; readonly id: number }
  /** The browser is no longer waiting for the response. */
  | { readonly kind: "cancel"; readonly id: number }
  /** The response to the `registry` message with the same `call`. */
  | { readonly kind: "registry"; readonly call: number; readonly response: RegistryResponse }
  /** The response to the `deliveryCounts` message with the same `call`. */
  | { readonly kind: "deliveryCounts"; readonly call: number; readonly response: DeliveryCounts }
  /** The session is over. */
  | { readonly kind: "forget"; readonly viewer: string };

export type FromThread =
  | {
      readonly kind: "head";
      readonly id: number;
      readonly status: number;
      readonly headers: Readonly<Record<string, string>>;
    }
  | { readonly kind: "chunk"; readonly id: number; readonly bytes: Uint8Array }
  /** `isComplete` is false if the response failed midway. */
  | { readonly kind: "end"; readonly id: number; readonly isComplete: boolean }
  /** A `GET` request to the schema registry. */
  | { readonly kind: "registry"; readonly call: number; readonly path: string; readonly caller: RegistryCaller }
  | { readonly kind: "deliveryCounts"; readonly call: number; readonly groupId: string }
  /** An internal error, for the node's log. */
  | { readonly kind: "fault"; readonly request: string; readonly error: Error };
