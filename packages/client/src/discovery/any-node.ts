import { type Address, nodeClock } from "@chronik/common";
import { ClientError } from "../client-error.ts";
import type { ClientSettings } from "../client-settings.ts";
import { COMMAND_LINE_ADVICE } from "../connection/advice.ts";
import type { Connection } from "../connection/connection.ts";
import { type Connector, OVERDUE_MS, type VerifiedConnection } from "./connector.ts";
import { findNode } from "./find-node.ts";
import { isSameAddress, type Topology } from "./topology.ts";

export interface AnyNodeParts {
  readonly servers: readonly Address[];
  readonly settings: ClientSettings;
  readonly topology: Topology;
  readonly connector: Connector;
}

/** A broker that lists only itself is usually right, so the client looks for others less often. */
const ALONE_SEARCH_MS_MIN = 5000;

/**
 * The connection for requests that any node can serve. It stays with one node, so that a caller reads its own writes,
 * until there is a reason to try another. Learned brokers take turns, and the bootstrap servers come last.
 */
export class AnyNode {
  readonly #parts: AnyNodeParts;
  #current: VerifiedConnection | null = null;
  /** When the last search ended. */
  #searchedAtMs = 0;
  #connecting: Promise<Connection> | null = null;
  #replacing: Promise<void> | null = null;
  #closed = new AbortController();

  constructor(parts: AnyNodeParts) {
    this.#parts = parts;
  }

  /** @throws ClientError */
  async connection(): Promise<Connection> {
    if (this.#current?.connection.isOpen) return this.#current.connection;
    this.#connecting ??= this.#search(this.#candidates())
      .then((found) => this.#adopt(found))
      .finally(() => {
        this.#connecting = null;
      });
    return this.#connecting;
  }

  /** Sends a request that is safe to repeat. If the node is silent, also sends it to the node that replaces it. */
  async requestWithBackup<Response>(send: (connection: Connection) => Promise<Response>): Promise<Response> {
    let latest = await this.connection();
    let timer: NodeJS.Timeout | undefined;
    let isSettled = false;
    try {
      return await new Promise((resolve, reject) => {
        const sendTo = (connection: Connection) => {
          latest = connection;
          send(connection).then(resolve, (error) => connection === latest && reject(error));
        };
        const backUp = async () => {
          if (this.#current?.connection === latest) await this.#replace();
          const next = this.#current?.connection;
          if (!isSettled && next !== undefined && next !== latest) sendTo(next);
        };
        timer = setInterval(() => backUp().catch(reject), OVERDUE_MS);
        sendTo(latest);
      });
    } finally {
      isSettled = true;
      clearInterval(timer);
    }
  }

  /** The id of the current node, or null if no live broker advertises its address. */
  get nodeId(): number | null {
    return this.#current && this.#parts.topology.nodeAt(this.#current.address);
  }

  /** Whether another node may exist. If not, a bootstrap address is at most another name of the only broker. */
  get mayHaveOthers(): boolean {
    return this.#parts.topology.hadSeveralBrokers || this.#parts.servers.length > 1;
  }

  /**
   * Looks for another node in the background, unless the last search was less than `ageMsMin` ago. Returns whether a
   * search is in progress.
   */
  moveOn(ageMsMin: number): boolean {
    const intervalMs = Math.max(ageMsMin, this.#parts.topology.brokers.size < 2 ? ALONE_SEARCH_MS_MIN : 0);
    if (nodeClock.monotonicMs() - this.#searchedAtMs >= intervalMs) void this.#replace();
    return this.#replacing !== null;
  }

  /** If the current node is at one of these addresses, replaces it if possible. */
  async avoid(addresses: readonly Address[]): Promise<void> {
    const { signal } = this.#closed;
    const current = this.#current;
    if (current !== null && addresses.some((each) => isSameAddress(each, current.address))) await this.#replace();
    // The caller would otherwise connect again.
    signal.throwIfAborted();
  }

  /** Makes the next request connect, and so authenticate, again. */
  retire(): void {
    this.#current?.connection.retire();
  }

  /** Ends the searches in progress. */
  close(): void {
    this.#closed.abort(new ClientError("UNREACHABLE", "the client has closed its connections"));
    this.#closed = new AbortController();
  }

  /** The current connection stays in use until another node has responded. */
  async #replace(): Promise<void> {
    const old = this.#current;
    if (old === null || !old.connection.isOpen || !this.mayHaveOthers) return;
    const others = this.#candidates().filter((address) => !isSameAddress(address, old.address));
    if (others.length === 0 || this.#parts.settings.staysOnBootstrap) return;
    this.#replacing ??= this.#search(others)
      .then(
        (found) => void this.#adopt(found),
        (error) => {
          // No other node is available, so requests report how the current one fails.
          if (!(error instanceof ClientError)) throw error;
        },
      )
      .finally(() => {
        this.#replacing = null;
      });
    return this.#replacing;
  }

  async #search(candidates: readonly Address[]): Promise<VerifiedConnection> {
    const { connector, topology, settings } = this.#parts;
    const advice = (settings.advice ?? COMMAND_LINE_ADVICE).noBroker;
    const { isDiscovered } = topology;
    try {
      return await findNode({ connector, candidates, isDiscovered, advice, signal: this.#closed.signal });
    } finally {
      this.#searchedAtMs = nodeClock.monotonicMs();
    }
  }

  #adopt(found: VerifiedConnection): Connection {
    this.retire();
    this.#current = found;
    return found.connection;
  }

  #candidates(): readonly Address[] {
    const { servers, settings, topology } = this.#parts;
    if (settings.staysOnBootstrap) return servers;
    const learned = [...topology.brokers.values()];
    const last = this.#current?.address;
    const next = last === undefined ? 0 : learned.findIndex((address) => isSameAddress(address, last)) + 1;
    return [...learned.slice(next), ...learned.slice(0, next), ...servers];
  }
}
