/**
 * A simulated network with TCP-like connections over links that a seed and a fault plan control.
 *
 * Each process incarnation gets its own {@link SimSockets}. Each pair of hosts has one {@link Link} per direction, on
 * which faults impose conditions. Connections can be reset or severed. The network uses one event per group of writes
 * and one per fragment read, and none while idle.
 */
import type { PeerAddress } from "@chronik/transport-tcp";
import type { SeededRandom } from "@chronik/wal/testing";
import type { EventQueue } from "../world/event-queue.ts";
import { Connection, type ResetSides } from "./connection.ts";
import type { NetworkEnvironment } from "./environment.ts";
import { Fragmentation } from "./fragmentation.ts";
import { Host } from "./host.ts";
import { Link, type LinkConditions } from "./link.ts";
import { Pipe } from "./pipe.ts";
import type { ProcessGuard } from "./process-guard.ts";
import { SimSockets } from "./sim-sockets.ts";
import type { SimStream } from "./sim-stream.ts";

/** A directed pair of host names. */
export type Way = readonly [from: string, to: string];

export interface SimNetworkOptions {
  readonly queue: EventQueue;
  /** The source of the network's randomness, such as `RandomStreams`. */
  readonly streams: { stream(name: string): SeededRandom };
  /** Latency of every link between two hosts. Default 0.2. */
  readonly latencyMs?: number;
  /** Default 0.3. */
  readonly jitterMs?: number;
  /** Maximum fragment size; 0 disables fragmentation. Default 64 KiB. */
  readonly fragmentBytesMax?: number;
  /** Capacity of each direction of a connection, in unread bytes. Default 256 KiB. */
  readonly bufferBytes?: number;
  /** Called before a fragment is delivered to a host, for tracing. */
  readonly onDelivered?: (host: string, byteCount: number) => void;
}

const OPEN: Pick<LinkConditions, "bytesPerMs" | "lossProbability" | "isBlocked" | "dialling"> = {
  bytesPerMs: 0,
  lossProbability: 0,
  isBlocked: false,
  dialling: "open",
};
/** From a host to itself. */
const LOOPBACK = { latencyMs: 0.02, jitterMs: 0.02 };
/** Maximum delay until TCP retransmits to a host that was off. */
const RETRY_MS_MAX = 1000;
/** Closed connections are pruned when the list reaches this length. */
const CONNECTIONS_SWEEP = 64;

export class SimNetwork {
  readonly environment: NetworkEnvironment;
  readonly #options: SimNetworkOptions;
  readonly #hosts = new Map<string, Host>();
  /** The sockets of the process that is running on each host. */
  readonly #processes = new Map<string, SimSockets>();
  /** By source and destination host. */
  readonly #links = new Map<string, Map<string, Link>>();
  #connections: Connection[] = [];
  #sweepAt = CONNECTIONS_SWEEP;

  constructor(options: SimNetworkOptions) {
    this.#options = options;
    this.environment = {
      queue: options.queue,
      random: options.streams.stream("network faults"),
      bufferBytes: options.bufferBytes ?? 256 * 1024,
      delivered: (host, byteCount) => options.onDelivered?.(host, byteCount),
    };
  }

  /**
   * Powers the host on and returns the sockets for a new process incarnation. The previous one must have exited; see
   * {@link processEnded}.
   */
  sockets(hostName: string, guard: ProcessGuard): SimSockets {
    const host = this.#hosts.getOrInsertComputed(hostName, () => new Host(hostName));
    if (this.#processes.has(hostName)) throw new Error(`a process is already running on ${hostName}`);
    host.switchOn(() => this.environment.random.below(RETRY_MS_MAX));
    const sockets = new SimSockets(this, host, guard);
    this.#processes.set(hostName, sockets);
    return sockets;
  }

  /**
   * Closes the sockets of the host's process. See {@link SimSockets.kill} for a kill or exit, and
   * {@link SimSockets.cutPower} for a power loss.
   */
  processEnded(hostName: string, how: "killed" | "exited" | "powerCut"): void {
    const sockets = this.#processes.get(hostName);
    this.#processes.delete(hostName);
    if (how === "powerCut") sockets?.cutPower();
    else sockets?.kill();
  }

  /** Returns the link from one host to another. The hosts need not exist yet. */
  link(from: string, to: string): Link {
    const links = this.#links.getOrInsertComputed(from, () => new Map());
    return links.getOrInsertComputed(to, () => {
      const { queue, streams, latencyMs = 0.2, jitterMs = 0.3 } = this.#options;
      const times = from === to ? LOOPBACK : { latencyMs, jitterMs };
      const random = streams.stream(`network ${from} > ${to}`);
      return new Link({ from, to }, { queue, random, conditions: { ...OPEN, ...times } });
    });
  }

  /** Applies conditions to these links until the returned function is called. */
  impose(ways: readonly Way[], conditions: Partial<LinkConditions>): () => void {
    const undo = ways.map(([from, to]) => this.link(from, to).impose(conditions));
    return () => {
      for (const takeBack of undo) takeBack();
    };
  }

  /** Blocks these links until the returned function is called. */
  block(ways: readonly Way[]): () => void {
    return this.impose(ways, { isBlocked: true });
  }

  /** Removes all imposed conditions from all links. */
  heal(): void {
    for (const links of this.#links.values()) for (const link of links.values()) link.heal();
  }

  /** Resets every connection between two hosts in mid-stream. Returns the number of connections. */
  reset(one: string, other: string, options: { sides?: ResetSides; skewMsMax?: number } = {}): number {
    const connections = this.#between(one, other);
    for (const connection of connections) connection.reset(options.sides ?? "both", options.skewMsMax ?? 0);
    return connections.length;
  }

  /** Silently severs every connection between two hosts. Returns the number of connections. */
  sever(one: string, other: string): number {
    const connections = this.#between(one, other);
    for (const connection of connections) connection.sever();
    return connections.length;
  }

  /** @internal */
  findHost(name: string): Host | undefined {
    return this.#hosts.get(name);
  }

  /** @internal */
  dial(stream: SimStream, address: PeerAddress): void {
    this.#connections.push(new Connection(this, stream, address));
    if (this.#connections.length < this.#sweepAt) return;
    this.#connections = this.#connections.filter((connection) => !connection.isOver);
    this.#sweepAt = this.#connections.length * 2 + CONNECTIONS_SWEEP;
  }

  /** @internal */
  pipe(writer: SimStream, link: Link, back: Link): Pipe {
    const random = this.#options.streams.stream(`network pieces ${link.from} > ${link.to}`);
    const fragmentation = new Fragmentation(random, this.#options.fragmentBytesMax ?? 64 * 1024);
    return new Pipe(this.environment, { writer, link, back, fragmentation });
  }

  #between(one: string, other: string): Connection[] {
    return this.#connections.filter(
      (connection) => connection.isEstablished && !connection.isOver && connection.isBetween(one, other),
    );
  }
}
