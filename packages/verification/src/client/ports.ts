/** The interfaces through which a simulated client uses its environment. */
import type { PeerAddress, Sockets } from "@chronik/transport-tcp";
import type { SeededRandom } from "@chronik/wal/testing";
import type { History } from "../history/history.ts";

/** Simulated time, as provided by the event queue. */
export interface ClientTime {
  /** Milliseconds since the start of the run. */
  readonly nowMs: number;
  /** Calls back once, never from inside this call. */
  after(delayMs: number, callback: () => void): { cancel(): void };
}

/** A broker's actual or advertised address. */
export type Endpoint = PeerAddress;

/** The connecting side of the sockets port. */
export type Dialer = Pick<Sockets, "connect">;

/** Highest version to use, by API name. Other APIs use the newest version that both sides support. */
export type VersionCaps = Readonly<Record<string, number>>;

/** Options common to all clients. Times are in simulated milliseconds. */
export interface ClientOptions {
  /** The client id and the name in the history. Must be unique within a run. */
  readonly id: string;
  readonly queue: ClientTime;
  readonly random: SeededRandom;
  readonly sockets: Dialer;
  readonly history: History;
  /** Bootstrap servers; at least one. */
  readonly bootstrap: readonly Endpoint[];
  /** Default: the newest versions that both sides support. */
  readonly versionMax?: VersionCaps;
  /** Whether the client asks for the versions of Chronik's own APIs. Default false. */
  readonly usesOperations?: boolean;
  /** Time to wait for a response before closing the connection. Default 2000. */
  readonly requestTimeoutMs?: number;
  /** Delay before a retry. Default 50. */
  readonly retryBackoffMs?: number;
  /** Initial and maximum delay of the exponential reconnect backoff. Defaults: 50 and 1000. */
  readonly reconnectBackoffMs?: number;
  readonly reconnectBackoffMsMax?: number;
  /** Metadata is refreshed at least this often. Default 10,000. */
  readonly metadataMaxAgeMs?: number;
  /** Called with the producer id of every successful InitProducerId response. */
  readonly onProducerId?: (producerId: number, transactionalId: string | null) => void;
}
