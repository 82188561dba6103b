import type { Server, Socket } from "node:net";
import type { ClientConnection, ClientSession, Clock, Logger, SaslProvider } from "@chronik/broker";
import { canonicalAddress, LimitedLog } from "@chronik/broker/internal";
import type { Address } from "@chronik/common";
import type { ClientHandshakes } from "@chronik/security";
import type { Arrival, ConnectionLimiter, WaitingClient } from "./connection-limiter.ts";
import { type ClientSocket, LocalSocket, type ServedConnection, type SocketContext } from "./network/client-socket.ts";
import type { NetworkThreads } from "./network/network-threads.ts";
import { closeServers, openServers } from "./tcp-servers.ts";
import type { UnauthenticatedConnection, UnauthenticatedConnections } from "./unauthenticated-connections.ts";

export interface TcpClientListenerOptions {
  readonly name: string;
  readonly bind: Address;
  /** Another port of the same host to listen on, if it is free. */
  readonly secondPort?: number | undefined;
  /** Shared by the listeners of a node. */
  readonly limiter: ConnectionLimiter;
  /** Shared by the listeners of a node. */
  readonly unauthenticated: UnauthenticatedConnections;
  /** Connections without traffic for this long are closed. Checked at least four times per period. */
  readonly idleMsMax: number;
  /** See `MemoryShares`. Default false. */
  readonly hasSmallReads?: boolean;
  /** Default: the event loop serves all connections. */
  readonly threads?: Pick<NetworkThreads, "adopt"> | undefined;
  /** Default: connections are not encrypted. */
  readonly handshakes?: ClientHandshakes | undefined;
  /** Default: no SASL authentication. */
  readonly sasl?: SaslProvider | undefined;
  /** Called for every connection, before any of its bytes are delivered. */
  readonly accept: (connection: ClientConnection) => ClientSession;
  readonly clock: Clock;
  readonly logger: Logger;
}

const SWEEP_INTERVAL_MS_MAX = 30_000;

/**
 * A Kafka listener. A connection first completes the TLS handshake and SASL authentication, if the listener has them,
 * and then takes a `max.connections` slot or waits for one. Idle connections are closed.
 */
export class TcpClientListener {
  /** TLS handshakes that failed. Clients that send nothing, as port probes do, are not counted. */
  failedHandshakes = 0;
  readonly #options: TcpClientListenerOptions;
  readonly #open = new Set<ServedConnection>();
  /** Sockets that are waiting for a slot. */
  readonly #waiting = new Map<WaitingClient, ClientSocket>();
  /** Sockets that exceeded their address's creation rate and will be closed after a delay. */
  readonly #rejected = new Set<ClientSocket>();
  /** Sockets that have not completed authentication. */
  readonly #authenticating = new Map<UnauthenticatedConnection, ClientSocket>();
  readonly #closures: LimitedLog;
  readonly #context: SocketContext;
  #servers: readonly Server[] = [];
  #sweep: NodeJS.Timeout | undefined;

  constructor(options: TcpClientListenerOptions) {
    this.#options = options;
    this.#closures = new LimitedLog({ logger: options.logger, clock: options.clock, isShared: true });
    const { name: listener, handshakes, hasSmallReads, clock, logger } = options;
    this.#context = { listener, handshakes, hasSmallReads, clock, logger, closures: this.#closures };
  }

  get connectionCount(): number {
    return this.#open.size;
  }

  /**
   * Opens the listener and returns its port.
   *
   * @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound.
   */
  async listen(): Promise<number> {
    const { name, bind, secondPort, idleMsMax, logger } = this.#options;
    const purpose = { what: `Kafka listener ${name}`, setting: "listeners" };
    const open = (port: number) => openServers({ host: bind.host, port }, purpose, (socket) => this.#accept(socket));
    const { servers, port } = await open(bind.port);
    this.#servers = servers;
    if (secondPort !== undefined) {
      await open(secondPort).then(
        (second) => (this.#servers = [...servers, ...second.servers]),
        (error: Error) => logger.warn(`listening only on port ${port}: ${error.message}`),
      );
    }
    for (const server of this.#servers) {
      // For example, too many open files. The connection stays in the backlog and the listener keeps running.
      server.on("error", (error) =>
        this.#closures.warn("cannot accept a client connection", { listener: name, error }),
      );
    }
    this.#sweep = setInterval(() => this.#closeIdle(), Math.min(idleMsMax / 4, SWEEP_INTERVAL_MS_MAX)).unref();
    return port;
  }

  /** Stops accepting connections. Existing ones stay open. */
  stopAccepting(): void {
    void closeServers(this.#servers);
    this.#servers = [];
  }

  /** Ignores further requests. Requests already received still get responses. */
  stopReading(): void {
    for (const connection of this.#open) connection.stopReading();
  }

  /** Closes every connection after its last response. */
  end(): void {
    for (const connection of this.#open) connection.end();
  }

  /** Closes every connection immediately. */
  close(): void {
    this.stopAccepting();
    clearInterval(this.#sweep);
    for (const [client, socket] of this.#waiting) {
      this.#options.limiter.cancelWait(client);
      socket.destroy();
    }
    this.#waiting.clear();
    for (const socket of this.#rejected) socket.destroy();
    this.#options.handshakes?.close();
    for (const [pending, socket] of this.#authenticating) {
      this.#forgetUnauthenticated(pending);
      socket.destroy();
    }
    for (const connection of this.#open) connection.destroy();
  }

  #accept(accepted: Socket): void {
    const { name: listener, limiter, unauthenticated, threads, handshakes, sasl } = this.#options;
    const address = canonicalAddress(accepted.remoteAddress ?? "") ?? "";
    const socket = threads?.adopt(accepted, this.#context) ?? new LocalSocket(accepted, this.#context);
    const rejectDelayMs = limiter.rejectionDelayMs(address);
    if (rejectDelayMs > 0) this.#rejectAfter(socket, rejectDelayMs);
    else if (
      limiter.hasTooManyFrom(address, unauthenticated.countFrom(address)) &&
      !unauthenticated.evictFrom(address)
    ) {
      this.#closures.warn("client connection closed: its address has reached max.connections.per.ip", {
        listener,
        address,
      });
      socket.destroy();
    } else if (handshakes !== undefined || sasl !== undefined) this.#authenticate(socket, { listener, address });
    else this.#acquireSlot(socket, { listener, address }, () => this.#openSession(socket));
    unauthenticated.evictExcess();
  }

  #authenticate(socket: ClientSocket, arrival: Arrival): void {
    const { unauthenticated, handshakes, sasl, clock } = this.#options;
    let isEvicted = false;
    const onAuthenticated = (proceed: () => void) => {
      this.#forgetUnauthenticated(pending);
      this.#acquireSlot(socket, { ...arrival, isRateCounted: true }, proceed);
    };
    const afterHandshake = () => {
      if (sasl === undefined) return onAuthenticated(() => this.#openSession(socket));
      this.#openSession(socket, (connection) => {
        connection.setSuspended(true);
        onAuthenticated(() => connection.setSuspended(false));
      });
    };
    const pending: UnauthenticatedConnection = {
      ...arrival,
      start: () => {
        if (handshakes === undefined) return afterHandshake();
        const logClosure = (reason: string) =>
          this.#closures.warn(`client connection closed: ${reason}`, { ...arrival });
        socket.secure((result) => {
          if ("principal" in result) afterHandshake();
          else if (result.refused !== null && !isEvicted) {
            this.failedHandshakes++;
            logClosure(result.refused);
          }
        }, logClosure);
      },
      evict: () => {
        isEvicted = true;
        this.#closures.warn("client connection closed: too many connections have not authenticated", { ...arrival });
        socket.destroy();
      },
    };
    socket.onClose(() => this.#forgetUnauthenticated(pending));
    this.#authenticating.set(pending, socket);
    unauthenticated.add(pending, clock.monotonicMs());
  }

  #forgetUnauthenticated(pending: UnauthenticatedConnection): void {
    this.#authenticating.delete(pending);
    this.#options.unauthenticated.delete(pending);
  }

  /** Calls `proceed` when the socket has a slot, which it keeps until it closes. */
  #acquireSlot(socket: ClientSocket, arrival: Arrival, proceed: () => void): void {
    if (socket.isClosed) return;
    const { limiter } = this.#options;
    const enter = () => {
      socket.onClose(() => limiter.leave(arrival));
      proceed();
    };
    if (limiter.take(arrival)) enter();
    else this.#keepWaiting(socket, arrival, enter);
  }

  /** As in Kafka, the close is delayed, which throttles clients that reconnect immediately. */
  #rejectAfter(socket: ClientSocket, afterMs: number): void {
    if (this.#rejected.size >= this.#options.limiter.waitingMax) return void socket.destroy();
    this.#rejected.add(socket);
    const timer = setTimeout(() => socket.destroy(), afterMs);
    socket.onClose(() => {
      clearTimeout(timer);
      this.#rejected.delete(socket);
    });
  }

  /** As in Kafka, a client that connects while all slots are taken gets no response until one is free. */
  #keepWaiting(socket: ClientSocket, arrival: Arrival, enter: () => void): void {
    const { limiter, clock } = this.#options;
    const { listener, address } = arrival;
    const closeFor = (reason: string) => {
      this.#closures.warn(`client connection closed: ${reason}`, { listener, address, connections: limiter.taken });
      socket.destroy();
    };
    const client: WaitingClient = {
      ...arrival,
      enter: () => {
        this.#waiting.delete(client);
        enter();
      },
      dismiss: () => {
        this.#waiting.delete(client);
        closeFor("timed out waiting for a slot (max.connections, max.connection.creation.rate)");
      },
    };
    if (!limiter.wait(client, clock.monotonicMs()))
      return closeFor("too many clients are waiting for a slot (max.connections, max.connection.creation.rate)");
    this.#waiting.set(client, socket);
    socket.onClose(() => {
      if (this.#waiting.delete(client)) limiter.cancelWait(client);
    });
    // Warn only for the first waiter.
    if (limiter.waiting > 1) return;
    const why =
      limiter.taken < limiter.max
        ? "max.connection.creation.rate or the listener's max.connections has been reached"
        : `max.connections and ulimit -n allow ${limiter.max} connections`;
    this.#closures.warn(`new client connections have to wait: ${why}`, { listener, address });
  }

  #openSession(socket: ClientSocket, onAuthenticated?: (connection: ServedConnection) => void): void {
    const { sasl, accept, logger } = this.#options;
    let served: ServedConnection | undefined;
    try {
      socket.serve({
        sasl,
        onAuthenticated: () => onAuthenticated?.(served!),
        accept: (connection) => {
          served = connection;
          const session = accept(connection);
          this.#open.add(connection);
          socket.onClose(() => this.#open.delete(connection));
          return session;
        },
      });
    } catch (error) {
      logger.error("a client connection could not be accepted", { client: served?.clientHost, error });
      socket.destroy();
    }
  }

  #closeIdle(): void {
    const { limiter, unauthenticated, idleMsMax, clock, logger } = this.#options;
    const nowMs = clock.monotonicMs();
    limiter.expireWaiters(nowMs);
    unauthenticated.evictExpired(nowMs);
    for (const connection of this.#open) {
      if (connection.idleMs(nowMs) < idleMsMax) continue;
      logger.debug("idle client connection closed", { client: connection.clientHost });
      connection.destroy();
    }
  }
}
