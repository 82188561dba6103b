import {
  type AnyApi,
  errorCodes,
  type MetadataResponse,
  metadata,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { type Task, wait } from "@chronik/wal/internal";
import type { Address } from "../../ports.ts";
import { attempt, errorName, invalid, MirrorError } from "../error.ts";
import type { MirrorSource, SourceConnection, SourceRegistry, SourceRequestOptions } from "../ports.ts";

/** The first version of Metadata with topic ids that are always set, from Kafka 3.1. */
const METADATA_VERSION_MIN = 12;

/** The brokers that any client of this node has seen last, so that a new one does not depend on a bootstrap server. */
const DISCOVERED = new WeakMap<MirrorSource, ReadonlyMap<number, Address>>();

interface Link {
  readonly connection: SourceConnection;
  /** The cluster that the broker has named. */
  clusterId: string | null;
}

export interface SourceClientInit {
  readonly nodeId: number;
  readonly source: MirrorSource | undefined;
  /** The id that every broker must have, or null to accept the first one that responds. */
  readonly clusterId: string | null;
}

/**
 * Sends requests to the brokers of the source. It only reads.
 *
 * Invariant: no response is returned from a broker of another cluster, which may have taken over an address.
 */
export class SourceClient {
  readonly #init: SourceClientInit;
  readonly #links = new Map<string, Link>();
  #clusterId: string | null;
  #brokers: ReadonlyMap<number, Address> = new Map();
  #turn = 0;

  constructor(init: SourceClientInit) {
    this.#init = init;
    this.#clusterId = init.clusterId;
  }

  /** The live brokers, as of the last call of {@link describe}. */
  get brokerIds(): readonly number[] {
    return [...this.#brokers.keys()];
  }

  get isAuthenticated(): boolean {
    return this.#links.values().some(({ connection }) => connection.isAuthenticated);
  }

  /**
   * Reads the metadata of some topics, or of all. The brokers take turns, so that one that is cut off from the others
   * is soon left out.
   */
  *describe(topics: readonly string[] | null): Task<MetadataResponse> {
    const discovered = this.#clusterId === null ? undefined : DISCOVERED.get(this.#source());
    const known = [...(discovered?.values() ?? [])];
    const first = this.#turn++ % Math.max(1, known.length);
    let failure: MirrorError | undefined;
    for (const list of [[...known.slice(first), ...known.slice(0, first)], null]) {
      for (const address of list ?? (yield* this.#listServers())) {
        const response = yield* attempt(this.#describeAt(address, topics));
        if (response instanceof MirrorError) {
          failure ??= response;
          continue;
        }
        this.#brokers = new Map(response.brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]));
        DISCOVERED.set(this.#source(), this.#brokers);
        return response;
      }
    }
    throw failure ?? invalid("the source has no bootstrap servers");
  }

  /** Like {@link describe}, but asks one broker. */
  describeOn(broker: number, topics: readonly string[]): Task<MetadataResponse> {
    return this.request(broker, metadata, metadataRequest(topics), { versionMin: METADATA_VERSION_MIN });
  }

  /** @param broker A broker's id, or null for any of {@link brokerIds}. */
  *request<Api extends AnyApi>(
    broker: number | null,
    api: Api,
    body: RequestInputOf<Api>,
    options: SourceRequestOptions = {},
  ): Task<ResponseOf<Api>> {
    const address = this.#brokers.get(broker ?? this.brokerIds[this.#turn % this.#brokers.size]!);
    if (address === undefined) throw new MirrorError(`broker ${broker} of the source is offline`);
    // A fetch waits at the broker, and would delay the other requests on its connection.
    return yield* this.#send(address, api.name === "Fetch" ? "fetch" : "other", api, body, options);
  }

  /** Returns the schema registry that this node's configuration names, or null. */
  *findRegistry(): Task<SourceRegistry | null> {
    const source = this.#source();
    if (source.findRegistry === undefined) return null;
    return yield* wait<SourceRegistry | null>((done) =>
      source.findRegistry!((registry) => done(registry instanceof Error ? invalid(registry.message) : registry)),
    );
  }

  close(): void {
    for (const { connection } of this.#links.values()) connection.close();
    this.#links.clear();
  }

  *#listServers(): Task<readonly Address[]> {
    const source = this.#source();
    return yield* wait<readonly Address[]>((done) =>
      source.listServers((servers) => done(servers instanceof Error ? invalid(servers.message) : servers)),
    );
  }

  #source(): MirrorSource {
    const { source, nodeId } = this.#init;
    if (source !== undefined) return source;
    throw invalid(`node ${nodeId} has no source to mirror; set chronik.mirror.bootstrap.servers on every node`);
  }

  *#describeAt(address: Address, topics: readonly string[] | null): Task<MetadataResponse> {
    const options = { versionMin: METADATA_VERSION_MIN };
    const response = yield* this.#send(address, "other", metadata, metadataRequest(topics), options);
    const where = `${address.host}:${address.port}`;
    if (response.errorCode !== errorCodes.NONE) throw new MirrorError(`${where}: ${errorName(response.errorCode)}`);
    if (response.mayBeOutdated || response.brokers.length === 0) {
      throw new MirrorError(`${where} has no contact with its controller`);
    }
    return response;
  }

  *#send<Api extends AnyApi>(
    address: Address,
    lane: string,
    api: Api,
    body: RequestInputOf<Api>,
    options: SourceRequestOptions,
  ): Task<ResponseOf<Api>> {
    const where = `${address.host}:${address.port}`;
    let link = this.#links.get(`${lane} ${where}`);
    if (link?.connection.isOpen !== true) {
      link = { connection: this.#source().connect(address), clusterId: null };
      this.#links.set(`${lane} ${where}`, link);
    }
    if (link.clusterId === null) {
      const response = yield* exchange(link.connection, metadata, metadataRequest([]), {});
      link.clusterId = response.clusterId ?? "";
    }
    this.#clusterId ??= link.clusterId;
    if (link.clusterId !== this.#clusterId) {
      link.connection.close();
      throw invalid(
        `${where} belongs to cluster ${link.clusterId}, but the source is cluster ${this.#clusterId}; ` +
          "if the source is gone for good, promote or delete the mirror topics, and run chronik mirror stop",
      );
    }
    return yield* exchange(link.connection, api, body, options);
  }
}

function metadataRequest(topics: readonly string[] | null): RequestInputOf<typeof metadata> {
  return { topics: topics?.map((name) => ({ name })) ?? null, allowAutoTopicCreation: false, includeFreshness: true };
}

function exchange<Api extends AnyApi>(
  connection: SourceConnection,
  api: Api,
  body: RequestInputOf<Api>,
  options: SourceRequestOptions,
): Task<ResponseOf<Api>> {
  return wait((done) =>
    connection.request(api, body, options, (response) =>
      done(response instanceof Error ? new MirrorError(response.message) : response),
    ),
  );
}
