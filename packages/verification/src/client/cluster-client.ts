import { type AnyApi, metadata } from "@chronik/kafka-protocol";
import { type Task, wait } from "@chronik/wal/internal";
import type { History } from "../history/history.ts";
import type { RequestOutcome } from "./broker-connection.ts";
import { BrokerConnection, type Request } from "./broker-connection.ts";
import { ClientLifecycle } from "./client-lifecycle.ts";
import { MetadataView, type PartitionLeader } from "./metadata-view.ts";
import type { ClientOptions, Endpoint, VersionCaps } from "./ports.ts";

/** Connection state for one node. */
interface Link {
  endpoint: Endpoint;
  connection: BrokerConnection | null;
  /** Number of consecutive failed connections. */
  failures: number;
  redialAtMs: number;
}

const REQUEST_TIMEOUT_MS = 2000;
const CONNECT_TIMEOUT_MS = 1000;
const RETRY_BACKOFF_MS = 50;
const RECONNECT_BACKOFF_MS = 50;
const RECONNECT_BACKOFF_MS_MAX = 1000;
const METADATA_MAX_AGE_MS = 10_000;

/**
 * A client's view of the cluster and its connections. Shared by producers, consumers and admins.
 *
 * Invariants:
 * - Each node has at most one regular and one coordinator connection. At most one metadata request is in flight.
 * - An unreachable node is retried with capped exponential backoff until it responds.
 */
export class ClusterClient {
  readonly id: string;
  readonly history: History;
  readonly lifecycle: ClientLifecycle;
  readonly metadata = new MetadataView();
  readonly retryBackoffMs: number;
  readonly requestTimeoutMs: number;
  readonly #options: ClientOptions;
  readonly #versionMax: VersionCaps;
  readonly #links = new Map<string, Link>();
  readonly #topics = new Set<string>();
  readonly #listeners: (() => void)[] = [];
  #refreshing = false;
  #refreshWanted = false;
  #refreshTimer: { cancel(): void } | null = null;
  #refreshedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: ClientOptions) {
    this.id = options.id;
    this.history = options.history;
    this.#options = options;
    this.#versionMax = consistent(options.versionMax ?? {});
    this.lifecycle = new ClientLifecycle(options.queue, options.sockets);
    this.retryBackoffMs = options.retryBackoffMs ?? RETRY_BACKOFF_MS;
    this.requestTimeoutMs = options.requestTimeoutMs ?? REQUEST_TIMEOUT_MS;
  }

  /** Records a protocol violation as an anomaly with this name. */
  report(name: string, detail: string): void {
    this.history.report(this.id, name, detail);
  }

  /** Calls back after the retry backoff. */
  retryLater(callback: () => void): void {
    this.lifecycle.after(this.retryBackoffMs, callback);
  }

  sleep(delayMs = this.retryBackoffMs): Task {
    return wait((done) => this.lifecycle.after(delayMs, done));
  }

  /** Reports the producer id of a successful InitProducerId response. */
  receivedProducerId(producerId: number, transactionalId: string | null): void {
    this.#options.onProducerId?.(producerId, transactionalId);
  }

  /** Registers a listener for metadata updates. */
  onMetadata(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Includes the topic in all future metadata requests. */
  follow(topic: string): void {
    this.#topics.add(topic);
    this.refresh();
  }

  /** Requests metadata, after a backoff if the last refresh was recent. */
  refresh(): void {
    if (this.#refreshing) this.#refreshWanted = true;
    else this.#refreshIn(Math.max(0, this.#refreshedAtMs + this.retryBackoffMs - this.lifecycle.nowMs));
  }

  /**
   * Sends a request to a node from the metadata. Coordinator requests use a separate connection, because responses are
   * ordered and a JoinGroup can block for a long time.
   */
  send<Api extends AnyApi>(nodeId: number, request: Request<Api>, as: "node" | "coordinator" = "node"): void {
    const endpoint = this.metadata.brokers.get(nodeId);
    if (endpoint === undefined) return this.#fail(request, `node ${nodeId} is not known`);
    const link = this.#link(`${as} ${nodeId}`, endpoint);
    if (!this.#isOpen(link)) return this.#fail(request, `node ${nodeId} was recently unreachable`);
    this.#connection(link).send(request as unknown as Request<AnyApi>);
  }

  /**
   * Sends a request to the least loaded node: an idle connection if possible, otherwise a new one, otherwise the one
   * with the fewest requests. Responses are ordered, so a request sent after a long poll waits for it.
   */
  sendAny<Api extends AnyApi>(request: Request<Api>): void {
    const links = this.#knownLinks().filter((link) => this.#isOpen(link));
    const least = Math.min(...links.map(load));
    const choice = links.filter((link) => load(link) === least);
    if (choice.length === 0) return this.#fail(request, "no node can be reached");
    this.#connection(this.#options.random.pick(choice)).send(request as unknown as Request<AnyApi>);
  }

  /** Sends a request as a step: to a node, to the least loaded node, or to a coordinator. */
  call<Api extends AnyApi>(
    to: number | "any" | { send(request: Request<Api>): void },
    api: Api,
    body: Request<Api>["body"],
  ): Task<RequestOutcome<Api>> {
    return wait((done) => {
      if (to === "any") this.sendAny({ api, body, done });
      else if (typeof to === "number") this.send(to, { api, body, done });
      else to.send({ api, body, done });
    });
  }

  /** Returns the partition's leader if a request to it would be tried now. Otherwise requests metadata. */
  reachableLeader(topic: string, partition: number): PartitionLeader | undefined {
    const leader = this.metadata.leader(topic, partition);
    const link = leader && this.#links.get(`node ${leader.nodeId}`);
    if (leader && this.metadata.brokers.has(leader.nodeId) && (link === undefined || this.#isOpen(link))) return leader;
    this.refresh();
    return undefined;
  }

  #knownLinks(): Link[] {
    const links = [...this.metadata.brokers].map(([nodeId, endpoint]) => this.#link(`node ${nodeId}`, endpoint));
    // All known nodes may have moved or been removed. Fall back to the bootstrap servers (KIP-899).
    if (links.some((link) => this.#isOpen(link))) return links;
    return this.#options.bootstrap.map((endpoint) => this.#link(`${endpoint.host}:${endpoint.port}`, endpoint));
  }

  #link(name: string, endpoint: Endpoint): Link {
    let link = this.#links.get(name);
    if (link === undefined) {
      link = { endpoint, connection: null, failures: 0, redialAtMs: 0 };
      this.#links.set(name, link);
    } else if (link.endpoint.host !== endpoint.host || link.endpoint.port !== endpoint.port) {
      const old = link.connection;
      link.endpoint = endpoint;
      link.failures = 0;
      link.redialAtMs = 0;
      old?.close("the node has moved");
    }
    return link;
  }

  #isOpen(link: Link): boolean {
    return link.connection !== null || link.redialAtMs <= this.lifecycle.nowMs;
  }

  #connection(link: Link): BrokerConnection {
    if (link.connection !== null) return link.connection;
    const connection = new BrokerConnection({
      lifecycle: this.lifecycle,
      endpoint: link.endpoint,
      clientId: this.id,
      versionMax: this.#versionMax,
      usesOperations: this.#options.usesOperations ?? false,
      requestTimeoutMs: this.requestTimeoutMs,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
      onReady: () => {
        link.failures = 0;
      },
      onClosed: () => {
        if (link.connection === connection) link.connection = null;
        this.#backOff(link);
        this.refresh();
      },
      onAnomaly: (name, detail) => this.report(name, detail),
    });
    link.connection = connection;
    return connection;
  }

  #backOff(link: Link): void {
    const base = this.#options.reconnectBackoffMs ?? RECONNECT_BACKOFF_MS;
    const max = this.#options.reconnectBackoffMsMax ?? RECONNECT_BACKOFF_MS_MAX;
    const backoffMs = Math.min(max, base * 2 ** link.failures);
    link.failures++;
    // Jitter of ±20%, so that clients do not all reconnect at once.
    link.redialAtMs = this.lifecycle.nowMs + (backoffMs * (80 + this.#options.random.below(41))) / 100;
  }

  #fail<Api extends AnyApi>(request: Request<Api>, reason: string): void {
    this.refresh();
    this.lifecycle.after(0, () => request.done({ kind: "failed", sent: false, reason }));
  }

  #refreshIn(delayMs: number): void {
    this.#refreshTimer?.cancel();
    this.#refreshTimer = this.lifecycle.after(delayMs, () => this.#fetchMetadata());
  }

  #fetchMetadata(): void {
    if (this.#refreshing) return;
    this.#refreshing = true;
    this.#refreshWanted = false;
    const topics = [...this.#topics].map((name) => ({ name }));
    this.sendAny({
      api: metadata,
      body: () => ({ topics, allowAutoTopicCreation: false }),
      done: ({ body }) => {
        this.#refreshing = false;
        this.#refreshedAtMs = this.lifecycle.nowMs;
        if (body !== undefined) this.metadata.update(body);
        const again = body === undefined || this.#refreshWanted;
        this.#refreshIn(again ? this.retryBackoffMs : (this.#options.metadataMaxAgeMs ?? METADATA_MAX_AGE_MS));
        if (body !== undefined) for (const listener of this.#listeners) listener();
      },
    });
  }
}

/** Connecting costs more than using an idle connection and less than waiting for another request. */
const CONNECTING_LOAD = 0.5;

function load({ connection }: Link): number {
  return connection?.inFlightCount ?? CONNECTING_LOAD;
}

/** The first Metadata version with topic ids, and the last versions of other APIs that work without them. */
const TOPIC_ID_VERSION = 10;
const NAMES_ONLY: VersionCaps = { Produce: 12, Fetch: 12, OffsetCommit: 9, OffsetFetch: 9 };

/** Adds the version caps that are implied by the given ones. */
function consistent(versionMax: VersionCaps): VersionCaps {
  if ((versionMax[metadata.name] ?? TOPIC_ID_VERSION) >= TOPIC_ID_VERSION) return versionMax;
  const caps: Record<string, number> = { ...versionMax };
  for (const [name, cap] of Object.entries(NAMES_ONLY)) caps[name] = Math.min(cap, caps[name] ?? cap);
  return caps;
}
