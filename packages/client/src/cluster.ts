import { type Address, escapeLine, nodeClock } from "@chronik/common";
import {
  type AnyApi,
  describeCluster,
  describeConfigs,
  errorCodes,
  findCoordinator,
  initProducerId,
  type MetadataResponse,
  metadata,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { describeOffsetGaps } from "@chronik/kafka-protocol/internal";
import { ClientError, responseError, timedOut } from "./client-error.ts";
import { type ClientSettings, PLAINTEXT } from "./client-settings.ts";
import type { Connection, RequestOptions } from "./connection/connection.ts";
import { denial } from "./denial.ts";
import { AnyNode } from "./discovery/any-node.ts";
import { Connector } from "./discovery/connector.ts";
import { isRejection } from "./discovery/find-node.ts";
import { LeaderEpochs } from "./discovery/leader-epochs.ts";
import { Topology } from "./discovery/topology.ts";
import { within } from "./within.ts";

/** How long to retry while the cluster elects a leader, loads a coordinator or propagates a new topic. */
export const RETRY_TIMEOUT_MS = 30_000;
const RETRY_MS_MIN = 100;
const RETRY_MS_MAX = 1000;
/** Minimum time between two changes of the node that serves metadata. */
const MOVE_MS_MIN = 1000;
/** An isolated Apache Kafka broker shows no sign of it, so a client that keeps asking for leaders asks others too. */
const MOVE_MS_MAX = 60_000;
/** If retries have not helped for this long, a connection may lead to another node than its address once did. */
const RECONNECT_MS = 5000;
/** The requests for any node that are sent to a second node if the first is silent. */
const REPEATABLE = new Set<AnyApi>([
  metadata,
  findCoordinator,
  initProducerId,
  describeCluster,
  describeConfigs,
  describeOffsetGaps,
]);

/** Destination of {@link Cluster.request}: a node id, or any node. */
export type Destination = number | "any";

export interface Leaders extends MetadataResponse {
  /** Whether the client is moving to another node, whose response may differ. */
  readonly isInDoubt: boolean;
}

type Subject = string | { readonly topic: string; readonly partition: number };
type ResponseStatus = { readonly errorCode: number; readonly errorMessage?: string | null };

/**
 * A client of one Kafka cluster: the first that it reaches. Discovers brokers from the bootstrap servers and keeps one
 * lazily opened connection per broker.
 */
export class Cluster {
  readonly #servers: readonly Address[];
  readonly #settings: ClientSettings;
  readonly #topology: Topology;
  readonly #connector: Connector;
  readonly #anyNode: AnyNode;
  readonly #leaderEpochs = new LeaderEpochs();
  readonly #connections = new Map<number, Promise<Connection>>();
  /** The current series of calls of {@link suspectMetadata}. */
  #suspicion = { sinceMs: 0, lastMs: Number.NEGATIVE_INFINITY };

  constructor(servers: readonly Address[], settings: ClientSettings = PLAINTEXT, topology: Topology = new Topology()) {
    this.#servers = servers;
    this.#settings = settings;
    this.#topology = topology;
    this.#connector = new Connector(topology, settings, async (silent) => {
      if (!this.#anyNode.mayHaveOthers) return;
      // An isolated node would still list itself.
      await this.#anyNode.avoid(silent);
      if (!this.isAborted) await this.describe([]);
    });
    this.#anyNode = new AnyNode({ servers, settings, topology, connector: this.#connector });
  }

  /** Whether the signal of the settings is aborted, so that all requests fail. */
  get isAborted(): boolean {
    return this.#settings.signal?.aborted === true;
  }

  /** Whether the client has to use a node whose metadata may be outdated. */
  get mayBeOutdated(): boolean {
    return this.#anyNode.isOutdated;
  }

  /** Whether the client authenticates as this user with this SASL mechanism. */
  authenticatesAs(user: string, mechanism: string): boolean {
    const { sasl } = this.#settings;
    return sasl?.mechanism === mechanism && sasl.principal === `User:${user}`;
  }

  /** Returns a client of the same cluster with its own connections. */
  clone(overrides: Partial<ClientSettings> = {}): Cluster {
    return new Cluster(this.#servers, { ...this.#settings, ...overrides }, this.#topology);
  }

  /** @throws ClientError */
  async request<Api extends AnyApi>(
    destination: Destination,
    api: Api,
    body: RequestInputOf<Api>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Api>> {
    const send = (connection: Connection) => connection.request(api, body, options);
    if (destination !== "any" || !REPEATABLE.has(api)) return send(await this.connectionTo(destination));
    const reportsOutdated = (response: unknown) => (response as MetadataResponse).mayBeOutdated;
    return this.#anyNode.request(send, (api as AnyApi) === metadata ? reportsOutdated : undefined);
  }

  /**
   * Fetches metadata for the brokers and the given topics (all topics if null).
   *
   * @param creating Whether to allow automatic creation of missing topics.
   */
  async describe(
    topics: readonly string[] | null,
    creating = false,
    from: Destination = "any",
  ): Promise<MetadataResponse> {
    const body = {
      topics: topics?.map((name) => ({ name })) ?? null,
      allowAutoTopicCreation: creating,
      includeFreshness: true,
    };
    const response = await this.request(from, metadata, body);
    this.#topology.update(response);
    this.#connector.closeOutdated();
    return response;
  }

  /** Like {@link describe}, but never returns an older leader of a partition than an earlier call did. */
  async describeLeaders(topics: readonly string[]): Promise<Leaders> {
    const { merged, isOutdated } = this.#leaderEpochs.merge(await this.describe(topics));
    // An isolated node of an older Chronik shows it only by naming itself as the controller.
    const { nodeId } = this.#anyNode;
    const isSuspect = isOutdated || nodeId === null || nodeId === merged.controllerId;
    return { ...merged, isInDoubt: this.#anyNode.moveOn(isSuspect ? MOVE_MS_MIN : MOVE_MS_MAX) };
  }

  /** Returns a retriable error for something that the metadata lacks, and calls {@link suspectMetadata}. */
  metadataError(message: string): ClientError {
    this.suspectMetadata();
    return new ClientError("NOT_NOW", message);
  }

  /** Reports a failure that outdated metadata would explain, so that a retry soon asks another node. */
  suspectMetadata(): void {
    const nowMs = nodeClock.monotonicMs();
    const sinceMs = nowMs - this.#suspicion.lastMs > RECONNECT_MS ? nowMs : this.#suspicion.sinceMs;
    const isPersistent = nowMs - sinceMs >= RECONNECT_MS;
    this.#suspicion = { sinceMs: isPersistent ? nowMs : sinceMs, lastMs: nowMs };
    this.#anyNode.moveOn(MOVE_MS_MIN);
    if (!isPersistent) return;
    for (const opening of this.#connections.values()) {
      opening.then(
        // A connection with a request in flight is left alone, so that no later request overtakes that one.
        (connection) => connection.waitingMs === 0 && connection.retire(),
        () => {},
      );
    }
  }

  /** Returns the ids of all live brokers. */
  async brokers(): Promise<readonly number[]> {
    return (await this.describe([])).brokers.map(({ nodeId }) => nodeId);
  }

  /** Returns the id of the controller. Older Kafka clusters accept changes to topics only there. */
  async controller(): Promise<number> {
    const { controllerId } = await this.describe([]);
    if (controllerId >= 0) return controllerId;
    throw new ClientError("NOT_NOW", "the cluster has no controller: is a majority of the voters up?");
  }

  /** Finds the coordinator of a group or a transactional id, retrying while none is available. */
  coordinatorOf(key: string, type: "group" | "transactional id" = "group"): Promise<number> {
    const keyType = type === "group" ? 0 : 1;
    return withRetries(async () => {
      const found = await this.request("any", findCoordinator, { key, keyType }, { versionMax: 3 });
      this.checkResponse(findCoordinator, `${type} ${key}`, found);
      this.#topology.addIfUnknown(found);
      return found.nodeId;
    });
  }

  /** @throws ClientError if a response, or one result in it, has an error code. See {@link responseError}. */
  checkResponse(api: AnyApi, what: Subject, { errorCode, errorMessage }: ResponseStatus): void {
    if (errorCode !== errorCodes.NONE) throw this.responseError(api, what, errorCode, errorMessage);
  }

  /**
   * Builds the error for a response's error code. Authorization errors name the principal, operation and resource.
   * A retriable error also counts as a call of {@link suspectMetadata}.
   *
   * @param what The subject of the request: a partition, or text such as `group billing`.
   */
  responseError(api: AnyApi, what: Subject, errorCode: number, message?: string | null): ClientError {
    const [subject, resource] =
      typeof what === "string" ? [what, what] : [`${what.topic}-${what.partition}`, `topic ${what.topic}`];
    const denied = denial(api, resource, errorCode, this.#settings);
    if (denied !== null) return new ClientError("REFUSED", denied, { kafkaCode: errorCode });
    const error = responseError(subject, errorCode, message && escapeLine(message));
    if (isRetriableError(error)) this.suspectMetadata();
    return error;
  }

  close(): void {
    this.#anyNode.close();
    this.#connector.closeAll();
    this.#connections.clear();
  }

  /** Returns the shared connection to a destination, which the caller must not close. */
  connectionTo(destination: Destination): Promise<Connection> {
    return destination === "any" ? this.#anyNode.connection() : this.#connectionToNode(destination);
  }

  async #connectionToNode(nodeId: number): Promise<Connection> {
    const opening = this.#connections.get(nodeId);
    if (opening === undefined) return this.#open(nodeId);
    // Concurrent callers share a failure too. Otherwise each would wait for an attempt of its own, one after another.
    const known = await opening;
    if (known.isOpen) return known;
    known.retire();
    // A concurrent request may already have reconnected.
    const current = this.#connections.get(nodeId);
    return current === undefined || current === opening ? this.#open(nodeId) : current;
  }

  #open(nodeId: number): Promise<Connection> {
    const opening: Promise<Connection> = this.openConnection(nodeId).catch((error) => {
      if (this.#connections.get(nodeId) === opening) this.#connections.delete(nodeId);
      throw error;
    });
    this.#connections.set(nodeId, opening);
    return opening;
  }

  /** Opens a connection that is not shared with other requests. The caller closes it. */
  async openConnection(nodeId: number): Promise<Connection> {
    if (!this.#topology.brokers.has(nodeId)) await this.describe([]);
    const address = this.#topology.brokers.get(nodeId);
    try {
      if (address !== undefined) return (await this.#connector.open(address, nodeId)).connection;
    } catch (cause) {
      if (!(cause instanceof ClientError) || this.isAborted) throw cause;
      if (isRejection(cause)) {
        if (!this.#topology.wasVerified(address!)) throw cause;
        // Either the credentials have become invalid, or another server has the address. The next lookup shows which.
        this.#anyNode.retire();
      }
      this.suspectMetadata();
      const isSilent = cause.code === "UNREACHABLE" && !cause.message.includes("closed the connection:");
      const why = isSilent
        ? ` at ${cause.message}; if it is running, check its advertised.listeners`
        : `: ${cause.message}`;
      throw new ClientError("UNREACHABLE", `cannot connect to node ${nodeId}${why}`, { cause });
    }
    this.suspectMetadata();
    throw new ClientError("NOT_NOW", `node ${nodeId} is offline`);
  }
}

/** Whether a retry may succeed, for example after an election, a coordinator load or a failover. */
export function isRetriableError(error: unknown): boolean {
  return error instanceof ClientError && error.code !== "REFUSED";
}

/** Returns the delay before the next attempt, which grows with the duration of the failure. */
export function retryDelayMs(failingMs: number): number {
  return Math.min(Math.max(RETRY_MS_MIN, Math.round(failingMs / 20)), RETRY_MS_MAX);
}

/**
 * Retries `attempt` until it succeeds, fails with a non-retriable error or times out. Not used for the first
 * connection, which should fail fast.
 * @throws The error of the last attempt.
 */
export async function withRetries<Result>(
  attempt: () => Promise<Result>,
  {
    timeoutMs = RETRY_TIMEOUT_MS,
    isRetriable = isRetriableError,
  }: { timeoutMs?: number; isRetriable?: (error: unknown) => boolean } = {},
): Promise<Result> {
  const startMs = nodeClock.monotonicMs();
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      const elapsedMs = nodeClock.monotonicMs() - startMs;
      if (!isRetriable(error) || elapsedMs > timeoutMs) throw error;
      await new Promise((resolve) => setTimeout(resolve, retryDelayMs(elapsedMs)));
    }
  }
}

/**
 * Like {@link withRetries}, but fails at the deadline even if an attempt is in flight. That attempt may still take
 * effect.
 *
 * @throws ClientError TIMED_OUT with the last failure, or an error that is not retriable.
 */
export function withDeadline<Result>(
  deadlineMs: number,
  attempt: () => Promise<Result>,
  isRetriable: (error: unknown) => boolean = isRetriableError,
): Promise<Result> {
  let lastFailure: unknown = null;
  let expiry: ClientError | null = null;
  const retrying = withRetries(() => (expiry === null ? attempt() : Promise.reject(expiry)), {
    timeoutMs: Number.POSITIVE_INFINITY,
    isRetriable: (error) => {
      lastFailure = error;
      return expiry === null && isRetriable(error);
    },
  });
  return within(deadlineMs, retrying, () => {
    expiry = timedOut("the cluster did not complete the request", deadlineMs, lastFailure);
    return expiry;
  });
}
