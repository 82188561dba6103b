import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import type { Address } from "../ports.ts";
import type { SchemaRecord } from "../schema-log/index.ts";

/** The cluster that a node may mirror, as the node's own configuration defines it. It has no stability guarantee. */
export interface MirrorSource {
  /** Calls `done` once, asynchronously, with the bootstrap servers or with what is wrong with the configuration. */
  listServers(done: (servers: readonly Address[] | Error) => void): void;
  /** Starts to connect and to authenticate. Requests wait for that. */
  connect(address: Address): SourceConnection;
  /**
   * Calls `done` once, asynchronously, with the schema registry that the configuration names. Without one, schemas are
   * copied with the source's topic `_schemas`.
   */
  findRegistry?(done: (registry: SourceRegistry | null | Error) => void): void;
}

export interface SourceRegistry {
  /** Reads the whole registry. Calls `done` once, asynchronously. Returns a function that ends the read early. */
  read(done: (content: RegistryContent | Error) => void): () => void;
}

export interface RegistryContent {
  /** Records for `_schemas`, each with a different key and a JSON value. Unchanged content gives the same bytes. */
  readonly records: readonly SchemaRecord[];
  /** The contexts besides the default one. Their schemas are left out. */
  readonly otherContexts: readonly string[];
}

export interface SourceRequestOptions {
  readonly versionMin?: number;
  readonly versionMax?: number;
}

export interface SourceConnection {
  /** False once the connection accepts no further requests. It closes when those in flight have completed. */
  readonly isOpen: boolean;
  /** Whether the connection has presented a password, a token or a certificate. Default: false. */
  readonly isAuthenticated?: boolean;
  /**
   * Sends a request in the highest version that both sides support. Calls `done` once, asynchronously, and with an
   * error if no response arrives in time. The caller may modify the records of the response.
   */
  request<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    options: SourceRequestOptions,
    done: (response: ResponseOf<Api> | Error) => void,
  ): void;
  close(): void;
}
