import type { ConnectionOptions as TlsOptions } from "node:tls";

export type SaslOptions =
  | {
      readonly mechanism: "plain" | "scram-sha-256" | "scram-sha-512";
      readonly username: string;
      readonly password: string;
    }
  | {
      readonly mechanism: "oauthbearer";
      /** Returns the token. Called for every connection and reauthentication. */
      readonly oauthBearerProvider: () => Promise<{ value: string; extensions?: Record<string, string> }>;
    };

/** The options are named as in KafkaJS. */
export interface ConnectionOptions {
  /** Bootstrap servers as `host:port`, in an array or separated by commas. */
  readonly brokers: readonly string[] | string;
  /** Default `chronik-queue`. */
  readonly clientId?: string | undefined;
  /** True to use TLS with the default CAs, or options of `tls.connect()` such as `ca`, `cert` and `key`. */
  readonly ssl?: boolean | TlsOptions | undefined;
  readonly sasl?: SaslOptions | undefined;
}

export type Compression = "none" | "gzip" | "snappy" | "lz4" | "zstd";

export interface QueueOptions<Data = unknown> extends ConnectionOptions {
  /** Default `none`. */
  readonly compression?: Compression | undefined;
  /** Encodes a job's data. Default `JSON.stringify`. */
  readonly serialize?: ((data: Data) => string | Uint8Array) | undefined;
}

/** Omitted settings keep their current values, which at first are the cluster's defaults. */
export interface SetupOptions {
  /** The share group of the workers. Defaults to the name of the topic. */
  readonly group?: string | undefined;
  /** Applies only if the topic is created. */
  readonly partitions?: number | undefined;
  /** Applies only to topics that are created. */
  readonly replicationFactor?: number | undefined;
  /** Maximum number of deliveries of a job. Brokers allow 2 to 10 by default. */
  readonly attempts?: number | undefined;
  /**
   * Delay in milliseconds before a failed job is delivered again, or false to remove it. A number is a fixed delay.
   * Apache Kafka 4.4 does not support it.
   */
  readonly backoff?:
    | number
    | false
    | { readonly type: "fixed" | "exponential"; readonly delay: number; readonly maxDelay?: number | undefined }
    | undefined;
  /** Milliseconds after which the job of an unresponsive worker is delivered again. */
  readonly lockDuration?: number | undefined;
  /** The topic for copies of jobs that failed permanently, or false for none. `dlq.<topic>` if the group has none. */
  readonly deadLetterTopic?: string | false | undefined;
}

export interface JobOptions {
  /** Selects the partition. It does not order or deduplicate jobs. */
  readonly key?: string | Uint8Array | undefined;
  readonly headers?: Readonly<Record<string, string | Uint8Array>> | undefined;
}

export interface AddedJob {
  /** `<partition>:<offset>`, which is unique in the topic and the same for all deliveries. */
  readonly id: string;
  readonly partition: number;
  readonly offset: number;
}
