import { setTimeout as sleep } from "node:timers/promises";
import {
  type AnyApi,
  errorCodes,
  findCoordinator,
  type MetadataResponse,
  metadata,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { nodeClock } from "../../adapters/node-clock.ts";
import { escapeLine } from "../../adapters/terminal-text.ts";
import type { Address } from "../../config/endpoint.ts";
import { ClientError, refusal } from "./client-error.ts";
import { type ClientSettings, PLAINTEXT } from "./client-settings.ts";
import { type AskOptions, Connection } from "./connection.ts";
import { denial } from "./denial.ts";

/** How long a cluster may take to elect, to load, or to have a new topic everywhere. */
export const PATIENCE_MS = 30_000;
const RETRY_MS = 100;

/** For {@link Cluster.ask}: whom to ask, by node id; or any node. */
export type Whom = number | "any";

type Subject = string | { readonly topic: string; readonly partition: number };

/** A Kafka cluster, as far as one knows some of its servers. Keeps one connection to each broker that was asked. */
export class Cluster {
  readonly #servers: readonly Address[];
  readonly #settings: ClientSettings;
  readonly #connections = new Map<Whom, Promise<Connection>>();
  #brokers: ReadonlyMap<number, Address> = new Map();

  constructor(servers: readonly Address[], settings: ClientSettings = PLAINTEXT) {
    this.#servers = servers;
    this.#settings = settings;
  }

  /** The same cluster, with connections of its own. */
  anew(): Cluster {
    return new Cluster(this.#servers, this.#settings);
  }

  /** @throws ClientError */
  async ask<Api extends AnyApi>(
    whom: Whom,
    api: Api,
    body: RequestInputOf<Api>,
    options?: AskOptions,
  ): Promise<ResponseOf<Api>> {
    return (await this.#connect(whom)).ask(api, body, options);
  }

  /**
   * The brokers, and these topics, or all.
   *
   * @param creating Whether the cluster may create a topic that is not there, if it is configured to.
   */
  async describe(topics: readonly string[] | null, creating = false): Promise<MetadataResponse> {
    const body = { topics: topics?.map((name) => ({ name })) ?? null, allowAutoTopicCreation: creating };
    const answer = await this.ask("any", metadata, body);
    this.#brokers = new Map(answer.brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]));
    return answer;
  }

  /** The ids of all brokers that are up. */
  async brokers(): Promise<readonly number[]> {
    await this.describe([]);
    return [...this.#brokers.keys()];
  }

  /** The broker that looks after a group. Waits while there is none. */
  coordinatorOf(group: string): Promise<number> {
    return patiently(async () => {
      const found = await this.ask("any", findCoordinator, { key: group, keyType: 0 }, { versionMax: 3 });
      if (found.errorCode !== errorCodes.NONE) {
        throw this.refusal(findCoordinator, `group ${group}`, found.errorCode, found.errorMessage);
      }
      this.#brokers = new Map([...this.#brokers, [found.nodeId, { host: found.host, port: found.port }]]);
      return found.nodeId;
    });
  }

  /**
   * The error for an answer's error code. Where this client may not do it, it says who may not do what.
   *
   * @param what What was asked about: a partition, or as it is to begin the sentence, `group billing`, say.
   */
  refusal(api: AnyApi, what: Subject, errorCode: number, message?: string | null): ClientError {
    const [place, resource] =
      typeof what === "string" ? [what, what] : [`${what.topic}-${what.partition}`, `topic ${what.topic}`];
    const denied = denial(api, resource, errorCode, this.#settings);
    if (denied === null) return refusal(place, errorCode, message && escapeLine(message));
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

  async #connect(whom: Whom): Promise<Connection> {
    const opening = this.#connections.get(whom);
    if (opening === undefined) return this.#open(whom);
    const known = await opening.catch(() => undefined);
    if (known?.isOpen) return known;
    known?.retire();
    // Somebody else may have noticed it first.
    return this.#connections.get(whom) === opening ? this.#open(whom) : this.#connect(whom);
  }

  #open(whom: Whom): Promise<Connection> {
    const opening = whom === "any" ? this.#connectToAny() : this.#connectTo(whom);
    this.#connections.set(whom, opening);
    return opening;
  }

  async #connectToAny(): Promise<Connection> {
    const failures: string[] = [];
    for (const address of [...this.#servers, ...this.#brokers.values()]) {
      try {
        return await Connection.open(address, this.#settings);
      } catch (error) {
        // Another server would say the same to a wrong password.
        if (!(error instanceof ClientError) || error.code === "REFUSED") throw error;
        failures.push(error.message);
      }
    }
    const message = `no Kafka server can be reached at ${failures.join(", ")}`;
    // Where somebody answers, the failure asks what may be set up in another way.
    const hint = message.endsWith("?)")
      ? ""
      : "; start one with chronik start, or name another with --bootstrap-server";
    throw new ClientError("UNREACHABLE", `${message}${hint}`);
  }

  async #connectTo(nodeId: number): Promise<Connection> {
    if (!this.#brokers.has(nodeId)) await this.describe([]);
    const address = this.#brokers.get(nodeId);
    if (address === undefined) throw new ClientError("NOT_NOW", `node ${nodeId} of the cluster is not up`);
    try {
      return await Connection.open(address, this.#settings);
    } catch (error) {
      if (!(error instanceof ClientError) || error.code === "REFUSED") throw error;
      const hint = "that is where its advertised.listeners sends clients";
      throw new ClientError("UNREACHABLE", `node ${nodeId} cannot be reached at ${error.message}; ${hint}`);
    }
  }
}

/** Whether the cluster may do it in a moment: it is electing, or loading, or the node that was asked has gone and others take over. */
export function mayPass(error: unknown): boolean {
  return error instanceof ClientError && error.code !== "REFUSED";
}

/** Tries again for as long as the reason may pass. Not for the first contact, which fails at once. @throws what the last attempt threw */
export async function patiently<Result>(
  attempt: () => Promise<Result>,
  { patienceMs = PATIENCE_MS, passes = mayPass }: { patienceMs?: number; passes?: (error: unknown) => boolean } = {},
): Promise<Result> {
  const deadlineMs = nodeClock.monotonicMs() + patienceMs;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!passes(error) || nodeClock.monotonicMs() > deadlineMs) throw error;
      await sleep(RETRY_MS);
    }
  }
}
