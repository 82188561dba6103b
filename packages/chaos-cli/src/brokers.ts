import { Connection, type RequestOptions } from "@chronik/client";
import { formatAddress, parseServer } from "@chronik/common";
import {
  type AnyApi,
  errorCodes,
  errorInfo,
  findCoordinator,
  metadata,
  offsetFetch,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import type { Address, ClusterAccess } from "./address.ts";
import { clientSettings } from "./security/client-settings.ts";
import { FatalError, within } from "./wait-for.ts";

export type MetadataResponse = ResponseOf<typeof metadata>;
export type Node = Address & { readonly nodeId: number };

const REQUEST_MS_MAX = 2000;
const KEY_TYPES = { group: 0, transaction: 1 } as const;
/** The last versions that take a single key and a single group. */
const FIND_COORDINATOR_VERSION = 3;
const OFFSET_FETCH_VERSION = 7;
const DENIED_RESOURCES: Readonly<Record<number, string>> = {
  [errorCodes.TOPIC_AUTHORIZATION_FAILED]: "topics",
  [errorCodes.GROUP_AUTHORIZATION_FAILED]: "groups",
  [errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED]: "transactional ids",
};

/** Sends requests to chosen brokers, without retries or cached metadata, which would hide the state under test. */
export class Brokers implements Disposable {
  readonly #access: ClusterAccess;
  readonly #servers: readonly Address[];
  readonly #connections = new Map<string, Promise<Connection>>();
  readonly #closed = new AbortController();
  #serverIndex = 0;

  constructor(access: ClusterAccess) {
    this.#access = access;
    this.#servers = access.bootstrapServers.map(parseAddress);
  }

  /** Sends the newest version that both sides support. @throws Error if no response arrives in time. */
  async request<Api extends AnyApi>(
    broker: Address,
    api: Api,
    body: RequestInputOf<Api>,
    { timeoutMs = REQUEST_MS_MAX, ...versions }: RequestOptions = {},
  ): Promise<ResponseOf<Api>> {
    const connection = await within({ what: formatAddress(broker), timeoutMs }, this.#connectionTo(broker));
    return connection.request(api, body, { ...versions, timeoutMs });
  }

  /** Sends a request to a bootstrap server. Each call uses the next one, so that a retry gets past a failed node. */
  requestAny<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Api>> {
    return this.request(this.#servers[this.#serverIndex++ % this.#servers.length]!, api, body, options);
  }

  /** Fetches the metadata of these topics, or of all if null, from one broker or from any. Creates no topic. */
  metadata(topics: readonly string[] | null, broker?: Address, timeoutMs?: number): Promise<MetadataResponse> {
    const body = { topics: topics?.map((name) => ({ name })) ?? null, allowAutoTopicCreation: false };
    // Version 7 is the first with leader epochs (KIP-320).
    const options = { versionMin: 7, ...(timeoutMs !== undefined && { timeoutMs }) };
    return broker ? this.request(broker, metadata, body, options) : this.requestAny(metadata, body, options);
  }

  /** @throws Error if the partition has no leader. */
  async leader(topic: string, partition: number): Promise<Node> {
    const { brokers, topics } = await this.metadata([topic]);
    const leaderId = topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === partition)?.leaderId;
    const leader = brokers.find(({ nodeId }) => nodeId === leaderId);
    if (leader === undefined) throw new Error("no leader");
    return leader;
  }

  /** Returns the broker that takes requests for the controller. @throws Error if there is none. */
  async controller(): Promise<Node> {
    const { brokers, controllerId } = await this.metadata([]);
    const controller = brokers.find(({ nodeId }) => nodeId === controllerId);
    if (controller === undefined) throw new Error("no controller");
    return controller;
  }

  /** @throws Error if the group or transactional id has no coordinator. */
  async coordinator(kind: keyof typeof KEY_TYPES, key: string): Promise<Node> {
    const body = { key, keyType: KEY_TYPES[kind] };
    const response = await this.requestAny(findCoordinator, body, { versionMax: FIND_COORDINATOR_VERSION });
    checkResponse(`cannot find the coordinator of ${key}`, response);
    return response;
  }

  /** Returns a group's offset for partition 0, or −1. @throws Error while a transaction may still change it. */
  async committedOffset(topic: string, groupId: string): Promise<number> {
    const body = { groupId, topics: [{ name: topic, partitionIndexes: [0] }], requireStable: true };
    const versions = { versionMin: OFFSET_FETCH_VERSION, versionMax: OFFSET_FETCH_VERSION };
    const response = await this.request(await this.coordinator("group", groupId), offsetFetch, body, versions);
    const what = `cannot read the offset of the group ${groupId}`;
    checkResponse(what, response);
    const partition = response.topics[0]!.partitions[0]!;
    checkResponse(what, partition);
    return partition.committedOffset;
  }

  /** Closes all connections. Later requests fail. */
  close(): void {
    this.#closed.abort();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  /** A connection that is still being opened outlives a request's timeout, so that a slow handshake can finish. */
  async #connectionTo(broker: Address): Promise<Connection> {
    const key = formatAddress(broker);
    const known = this.#connections.get(key);
    if (known !== undefined) {
      const connection = await known;
      if (connection.isOpen) return connection;
      connection.retire();
      if (this.#connections.get(key) === known) this.#connections.delete(key);
      return this.#connectionTo(broker);
    }
    const opening = openConnection(this.#access, broker, this.#closed.signal);
    this.#connections.set(key, opening);
    opening.catch(() => this.#connections.delete(key));
    return opening;
  }
}

/** Returns a client for requests to this broker alone, with the credentials of its address. */
export function clientOf({ host, port, security }: Address): Brokers {
  return new Brokers({ bootstrapServers: [formatAddress({ host, port })], security });
}

/** Opens an authenticated connection, which the signal closes. */
export async function openConnection(access: ClusterAccess, broker: Address, signal: AbortSignal): Promise<Connection> {
  // A signal of its own, because Node.js warns if many sockets listen to the same one.
  return Connection.open(broker, { ...(await clientSettings(access)), signal: AbortSignal.any([signal]) });
}

/** Throws if a response has an error code: a {@link FatalError} if Kafka does not consider it retriable. */
export function checkResponse(
  what: string,
  { errorCode, errorMessage }: { readonly errorCode: number; readonly errorMessage?: string | null },
): void {
  if (errorCode === 0) return;
  const info = errorInfo(errorCode);
  const error = `${info?.name ?? `error ${errorCode}`}${errorMessage ? ` (${errorMessage})` : ""}`;
  const denied = DENIED_RESOURCES[errorCode];
  const advice = denied === undefined ? "" : `; grant the user All on the ${denied} that start with the prefix`;
  const message = `${what}: ${error}${advice}`;
  // CONCURRENT_TRANSACTIONS is not marked retriable, but every client retries it.
  throw info?.retriable || info?.name === "CONCURRENT_TRANSACTIONS" ? new Error(message) : new FatalError(message);
}

function parseAddress(server: string): Address {
  const parsed = parseServer(server);
  if (parsed.ok) return parsed.value;
  throw new Error(parsed.problem);
}
