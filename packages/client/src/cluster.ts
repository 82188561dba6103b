import { type Address, escapeLine, formatAddress, nodeClock } from "@chronik/common";
import {
  type AnyApi,
  errorCodes,
  findCoordinator,
  type MetadataResponse,
  metadata,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { ClientError, responseError } from "./client-error.ts";
import { type ClientSettings, PLAINTEXT } from "./client-settings.ts";
import { COMMAND_LINE_ADVICE } from "./connection/advice.ts";
import { Connection, type RequestOptions } from "./connection/connection.ts";
import { denial } from "./denial.ts";

/** How long to retry while the cluster elects a leader, loads a coordinator or propagates a new topic. */
export const RETRY_TIMEOUT_MS = 30_000;
const RETRY_MS = 100;

/** Destination of {@link Cluster.request}: a node id, or any node. */
export type Destination = number | "any";

type Subject = string | { readonly topic: string; readonly partition: number };
type ResponseStatus = { readonly errorCode: number; readonly errorMessage?: string | null };

/**
 * A client of a Kafka cluster. Discovers brokers from the bootstrap servers and keeps one lazily opened connection per
 * broker.
 */
export class Cluster {
  readonly #servers: readonly Address[];
  readonly #settings: ClientSettings;
  readonly #connections = new Map<Destination, Promise<Connection>>();
  #brokers: ReadonlyMap<number, Address> = new Map();

  constructor(servers: readonly Address[], settings: ClientSettings = PLAINTEXT) {
    this.#servers = servers;
    this.#settings = settings;
  }

  /** Whether the client authenticates as this user with this SASL mechanism. */
  authenticatesAs(user: string, mechanism: string): boolean {
    const { sasl } = this.#settings;
    return sasl?.mechanism === mechanism && sasl.principal === `User:${user}`;
  }

  /** Returns a client of the same cluster with its own connections. */
  clone(overrides: Partial<ClientSettings> = {}): Cluster {
    return new Cluster(this.#servers, { ...this.#settings, ...overrides });
  }

  /** @throws ClientError */
  async request<Api extends AnyApi>(
    destination: Destination,
    api: Api,
    body: RequestInputOf<Api>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Api>> {
    return (await this.connectionTo(destination)).request(api, body, options);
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
    const body = { topics: topics?.map((name) => ({ name })) ?? null, allowAutoTopicCreation: creating };
    const response = await this.request(from, metadata, body);
    this.#brokers = new Map(response.brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]));
    return response;
  }

  /** Returns the ids of all live brokers. */
  async brokers(): Promise<readonly number[]> {
    await this.describe([]);
    return [...this.#brokers.keys()];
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
      this.#brokers = new Map([...this.#brokers, [found.nodeId, { host: found.host, port: found.port }]]);
      return found.nodeId;
    });
  }

  /** @throws ClientError if a response, or one result in it, has an error code. See {@link responseError}. */
  checkResponse(api: AnyApi, what: Subject, { errorCode, errorMessage }: ResponseStatus): void {
    if (errorCode !== errorCodes.NONE) throw this.responseError(api, what, errorCode, errorMessage);
  }

  /**
   * Builds the error for a response's error code. Authorization errors name the principal, operation and resource.
   *
   * @param what The subject of the request: a partition, or text such as `group billing`.
   */
  responseError(api: AnyApi, what: Subject, errorCode: number, message?: string | null): ClientError {
    const [subject, resource] =
      typeof what === "string" ? [what, what] : [`${what.topic}-${what.partition}`, `topic ${what.topic}`];
    const denied = denial(api, resource, errorCode, this.#settings);
    if (denied === null) return responseError(subject, errorCode, message && escapeLine(message));
    return new ClientError("REFUSED", denied, { kafkaCode: errorCode });
  }

  close(): void {
    for (const opening of this.#connections.values()) {
      opening.then(
        (connection) => connection.close(),
        () => {},
      );
    }
    this.#connections.clear();
  }

  /** Returns the shared connection to a destination, which the caller must not close. */
  async connectionTo(destination: Destination): Promise<Connection> {
    const opening = this.#connections.get(destination);
    if (opening === undefined) return this.#open(destination);
    const known = await opening.catch(() => undefined);
    if (known?.isOpen) return known;
    known?.retire();
    // A concurrent request may already have reconnected.
    return this.#connections.get(destination) === opening ? this.#open(destination) : this.connectionTo(destination);
  }

  #open(destination: Destination): Promise<Connection> {
    const opening = destination === "any" ? this.#connectToAny() : this.openConnection(destination);
    this.#connections.set(destination, opening);
    return opening;
  }

  async #connectToAny(): Promise<Connection> {
    const failures: string[] = [];
    // A bootstrap server is usually also a known broker.
    const addresses = new Map([...this.#servers, ...this.#brokers.values()].map((each) => [formatAddress(each), each]));
    for (const address of addresses.values()) {
      try {
        return await Connection.open(address, this.#settings);
      } catch (error) {
        // Other brokers would reject the same credentials too.
        if (!(error instanceof ClientError) || error.code === "REFUSED") throw error;
        failures.push(error.message);
      }
    }
    const message = `cannot connect to a Kafka broker at ${failures.join(", ")}`;
    // If a server did accept the connection, the failure already ends with a configuration hint.
    const hint = message.endsWith("?)") ? "" : `; ${(this.#settings.advice ?? COMMAND_LINE_ADVICE).noBroker}`;
    throw new ClientError("UNREACHABLE", `${message}${hint}`);
  }

  /** Opens a connection that is not shared with other requests. The caller closes it. */
  async openConnection(nodeId: number): Promise<Connection> {
    if (!this.#brokers.has(nodeId)) await this.describe([]);
    const address = this.#brokers.get(nodeId);
    if (address === undefined) throw new ClientError("NOT_NOW", `node ${nodeId} is offline`);
    try {
      return await Connection.open(address, this.#settings);
    } catch (error) {
      if (!(error instanceof ClientError) || error.code === "REFUSED") throw error;
      const hint = "if it is running, check its advertised.listeners";
      throw new ClientError("UNREACHABLE", `cannot connect to node ${nodeId} at ${error.message}; ${hint}`);
    }
  }
}

/** Whether a retry may succeed, for example after an election, a coordinator load or a failover. */
export function isRetriableError(error: unknown): boolean {
  return error instanceof ClientError && error.code !== "REFUSED";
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
  const deadlineMs = nodeClock.monotonicMs() + timeoutMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isRetriable(error) || nodeClock.monotonicMs() > deadlineMs) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}
