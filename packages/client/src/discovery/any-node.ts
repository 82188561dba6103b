import { type Address, nodeClock } from "@chronik/common";
import { metadata } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { ClientSettings } from "../client-settings.ts";
import { COMMAND_LINE_ADVICE } from "../connection/advice.ts";
import type { Connection } from "../connection/connection.ts";
import { BROKERS_ONLY, type Connector, OVERDUE_MS, type VerifiedConnection } from "./connector.ts";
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
/** How long a node counts as current after it has reported that, and how long a failed search for one is valid. */
const FRESHNESS_MS = 1000;
/** Bounds the delay of a request while no node is current, for example because a majority is frozen. */
const CURRENT_SEARCH_MS_MAX = 2000;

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
  #leaving: Promise<void> | null = null;
  /** No search for a current node starts before this time, because the last one has failed. */
  #leaveAfterMs = Number.NEGATIVE_INFINITY;
  /** The last connection whose node reported current metadata. */
  #checked: { readonly connection: Connection; readonly atMs: number } | null = null;
  #closed = new AbortController();

  constructor(parts: AnyNodeParts) {
    this.#parts = parts;
  }

  /**
   * Returns a connection to a node whose metadata is current, if there is one.
   *
   * @throws ClientError
   */
  async connection(): Promise<Connection> {
    await this.#hasLeft(await this.#connect());
    return this.#connect();
  }

  async #connect(): Promise<Connection> {
    if (this.#current?.connection.isOpen) return this.#current.connection;
    this.#connecting ??= this.#search(this.#candidates())
      .then((found) => this.#adopt(found))
      .finally(() => {
        this.#connecting = null;
      });
    return this.#connecting;
  }

  /**
   * Sends a request that is safe to repeat. If the node's metadata may be outdated and that of another node is not, it
   * returns the response of the latter.
   *
   * @param reportsOutdated Reads that from a response that has it. Otherwise the node is asked afterward.
   */
  async request<Response>(
    send: (connection: Connection) => Promise<Response>,
    reportsOutdated?: (response: Response) => boolean,
  ): Promise<Response> {
    const { connection, response } = await this.#requestWithBackup(async (connection) => {
      return { connection, response: await send(connection) };
    });
    return (await this.#hasLeft(connection, reportsOutdated?.(response))) ? this.#requestWithBackup(send) : response;
  }

  /** Leaves the node if its metadata may be outdated and that of another is not. Returns whether it did. */
  async #hasLeft(connection: Connection, isOutdated?: boolean): Promise<boolean> {
    if (!this.mayHaveOthers || this.#parts.settings.staysOnBootstrap) return false;
    if (!(await this.#isOutdated(connection, isOutdated))) return false;
    if (this.#current?.connection === connection) await this.#leaveOutdated();
    return this.#current?.connection !== connection;
  }

  async #isOutdated(connection: Connection, reported: boolean | undefined): Promise<boolean> {
    const atMs = nodeClock.monotonicMs();
    const isRecent = this.#checked?.connection === connection && atMs - this.#checked.atMs < FRESHNESS_MS;
    if (reported === undefined && isRecent) return false;
    const ask = async (each: Connection) => {
      // Another node has taken over, so the response in question cannot be checked.
      return each !== connection || (await each.request(metadata, BROKERS_ONLY)).mayBeOutdated;
    };
    const isOutdated = reported ?? (await this.#requestWithBackup(ask));
    this.#checked = isOutdated ? null : { connection, atMs };
    return isOutdated;
  }

  async #leaveOutdated(): Promise<void> {
    if (nodeClock.monotonicMs() < this.#leaveAfterMs) return;
    this.#leaving ??= this.#findCurrent().finally(() => {
      this.#leaving = null;
    });
    return this.#leaving;
  }

  async #findCurrent(): Promise<void> {
    const { signal } = this.#closed;
    const limit = new AbortController();
    const end = () => limit.abort(new ClientError("TIMED_OUT", "found no node with current metadata"));
    const timer = setTimeout(end, CURRENT_SEARCH_MS_MAX);
    signal.addEventListener("abort", end);
    try {
      this.#adopt(await this.#search(this.#others(), { needsCurrent: true, signal: limit.signal }));
    } catch (error) {
      // The outdated node remains the best source, as during an election.
      if (!(error instanceof ClientError)) throw error;
      this.#leaveAfterMs = nodeClock.monotonicMs() + FRESHNESS_MS;
    } finally {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
    }
  }

  /** If the node is silent, also sends the request to the node that replaces it. */
  async #requestWithBackup<Response>(send: (connection: Connection) => Promise<Response>): Promise<Response> {
    let latest = await this.#connect();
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

  /** Whether the node last reported that its metadata may be outdated, and no better one was found. */
  get isOutdated(): boolean {
    return this.#current !== null && this.#checked === null && this.#leaveAfterMs > Number.NEGATIVE_INFINITY;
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
    const others = this.#others();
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

  async #search(
    candidates: readonly Address[],
    { needsCurrent = false, signal = this.#closed.signal } = {},
  ): Promise<VerifiedConnection> {
    const { connector, topology, settings } = this.#parts;
    const advice = (settings.advice ?? COMMAND_LINE_ADVICE).noBroker;
    const { isDiscovered } = topology;
    try {
      return await findNode({ connector, candidates, isDiscovered, advice, needsCurrent, signal });
    } finally {
      this.#searchedAtMs = nodeClock.monotonicMs();
    }
  }

  #adopt(found: VerifiedConnection): Connection {
    this.retire();
    this.#current = found;
    if (!found.wasOutdated) this.#checked = { connection: found.connection, atMs: nodeClock.monotonicMs() };
    return found.connection;
  }

  #others(): readonly Address[] {
    return this.#candidates().filter((address) => !isSameAddress(address, this.#current!.address));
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
