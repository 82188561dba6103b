import type { ClientSecurity } from "./security/client-security.ts";

/** A node's client address. */
export interface Address {
  readonly host: string;
  readonly port: number;
  /** Set if the listener uses TLS and SASL. */
  readonly security?: ClientSecurity | undefined;
}

/** Everything that a client needs to connect to a cluster. It can be passed to another process as JSON. */
export interface ClusterAccess {
  /** Each as host:port. */
  readonly bootstrapServers: readonly string[];
  /** The generated credentials of a cluster that the tool has started. */
  readonly security?: ClientSecurity | undefined;
  /** Path of a Kafka client properties file. */
  readonly commandConfig?: string | undefined;
}
