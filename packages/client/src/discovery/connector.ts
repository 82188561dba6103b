import { type Address, formatAddress, nodeClock } from "@chronik/common";
import { metadata } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { ClientSettings } from "../client-settings.ts";
import { CONNECT_MS_MAX, Connection } from "../connection/connection.ts";
import { isSameAddress, type Topology } from "./topology.ts";

export interface VerifiedConnection {
  readonly connection: Connection;
  readonly address: Address;
  /** Whether the node reported in the handshake that its metadata may be outdated. */
  readonly wasOutdated: boolean;
}

/** A connection from the start of its handshake until it closes. */
interface WatchedConnection {
  readonly address: Address;
  /** Null for a bootstrap address that no broker advertises. */
  nodeId: number | null;
  /** Null during the handshake. */
  connection: Connection | null;
  readonly startedAtMs: number;
  readonly aborter: AbortController;
}

/** After this long without a response, the client asks other nodes. The request itself continues. */
export const OVERDUE_MS = 1000;
export const BROKERS_ONLY = { topics: [], allowAutoTopicCreation: false, includeFreshness: true };

/**
 * Opens the connections of one client, and verifies that each leads to the client's cluster before it is used. Closes a
 * connection if its node has moved, or if it is silent and the cluster reports its node as offline. This finds a frozen
 * node within seconds, without a short timeout that would also fail requests to a node that is only slow.
 */
export class Connector {
  readonly #topology: Topology;
  readonly #settings: ClientSettings;
  readonly #refresh: (silent: readonly Address[]) => Promise<unknown>;
  readonly #watched = new Set<WatchedConnection>();
  readonly #onAbort = (): void => this.closeAll();
  #timer: NodeJS.Timeout | undefined;
  #isRefreshing = false;
  #isProven = false;

  /** @param refresh Updates the topology from a node that is not at one of the given addresses, if possible. */
  constructor(topology: Topology, settings: ClientSettings, refresh: (silent: readonly Address[]) => Promise<unknown>) {
    this.#topology = topology;
    this.#settings = settings;
    this.#refresh = refresh;
  }

  /**
   * @param signal Abandons the handshake. It has no effect afterward.
   * @throws ClientError as `Connection.open` does, or ForeignServerError.
   */
  async open(address: Address, nodeId: number | null, signal?: AbortSignal): Promise<VerifiedConnection> {
    if (this.#settings.signal?.aborted) throw new ClientError("REFUSED", "the client is closed");
    const aborter = new AbortController();
    const own: WatchedConnection = { address, nodeId, connection: null, startedAtMs: nodeClock.monotonicMs(), aborter };
    const abandon = () => this.#close(own, "the client has closed the connection");
    signal?.addEventListener("abort", abandon);
    this.#watch(own);
    try {
      const connection = await Connection.open(address, {
        ...this.#settings,
        signal: aborter.signal,
        isProven: this.#isProven,
      });
      const response = await connection.request(metadata, BROKERS_ONLY, { timeoutMs: CONNECT_MS_MAX });
      this.#topology.verify(address, response);
      this.#isProven = true;
      own.nodeId ??= this.#topology.nodeAt(address);
      own.connection = connection;
      this.closeOutdated();
      aborter.signal.throwIfAborted();
      return { connection, address, wasOutdated: response.mayBeOutdated };
    } catch (error) {
      const failure = aborter.signal.aborted ? aborter.signal.reason : error;
      abandon();
      throw failure;
    } finally {
      signal?.removeEventListener("abort", abandon);
    }
  }

  /** Closes the connections that the topology shows to be useless. */
  closeOutdated(): void {
    for (const each of this.#watched) {
      const { nodeId, address, connection } = each;
      if (connection?.isClosed) this.#forget(each);
      else if (nodeId !== null) {
        const current = this.#topology.brokers.get(nodeId);
        if (current === undefined && isOverdue(each)) this.#close(each, `no response, and node ${nodeId} is offline`);
        else if (current !== undefined && !isSameAddress(current, address)) {
          this.#close(each, `node ${nodeId} has moved to ${formatAddress(current)}`);
        }
      }
    }
  }

  closeAll(): void {
    for (const each of this.#watched) this.#close(each, "the client has closed the connection");
  }

  #close(watched: WatchedConnection, reason: string): void {
    const error = new ClientError("UNREACHABLE", `${formatAddress(watched.address)} (${reason})`);
    this.#forget(watched);
    watched.connection?.fail(new ClientError("UNREACHABLE", `lost the connection to ${error.message}`));
    watched.aborter.abort(error);
  }

  #watch(watched: WatchedConnection): void {
    if (this.#watched.size === 0) {
      this.#timer = setInterval(() => void this.#check(), OVERDUE_MS).unref();
      this.#settings.signal?.addEventListener("abort", this.#onAbort);
    }
    this.#watched.add(watched);
  }

  #forget(watched: WatchedConnection): void {
    if (!this.#watched.delete(watched) || this.#watched.size > 0) return;
    clearInterval(this.#timer);
    this.#settings.signal?.removeEventListener("abort", this.#onAbort);
  }

  async #check(): Promise<void> {
    this.closeOutdated();
    const silent = [...this.#watched].filter(isOverdue).map(({ address }) => address);
    if (this.#isRefreshing || silent.length === 0) return;
    this.#isRefreshing = true;
    try {
      await this.#refresh(silent);
    } catch (error) {
      // The overdue request reports its own failure.
      if (!(error instanceof ClientError)) throw error;
    } finally {
      this.#isRefreshing = false;
    }
  }
}

function isOverdue({ connection, startedAtMs }: WatchedConnection): boolean {
  return (connection?.waitingMs ?? nodeClock.monotonicMs() - startedAtMs) >= OVERDUE_MS;
}
