import type { ClientConnection, ClientSession, Endpoint, Logger } from "@chronik/broker";
import { ConnectionPace } from "@chronik/broker/internal";
import { formatAddress, nodeClock } from "@chronik/common";
import { dynamicListenerSettings, type ListenerGuard, openListenerGuard } from "@chronik/security";
import { nodeTimers } from "@chronik/wal/node";
import { ConnectionLimiter } from "../adapters/connection-limiter.ts";
import { type HeldPort, holdPort } from "../adapters/held-port.ts";
import type { NetworkThreads } from "../adapters/network/network-threads.ts";
import { TcpClientListener } from "../adapters/tcp-client-listener.ts";
import type { AddressPurpose } from "../adapters/tcp-servers.ts";
import { UnauthenticatedConnections } from "../adapters/unauthenticated-connections.ts";
import type { ClientListenerConfig } from "../config/listener-addresses.ts";
import type { NodeConfig } from "../config/node-config.ts";

export interface ClientListenersOptions {
  readonly config: NodeConfig;
  readonly logger: Logger;
  readonly accept: (connection: ClientConnection) => ClientSession;
  /** Default: the event loop serves all connections. */
  readonly threads?: NetworkThreads;
  /** Maximum number of open client sockets, including those that wait for a slot. */
  readonly openMax: number;
  /** Returns the connection rate quota of an address, per second. Default: unlimited. */
  readonly connectionRate?: (address: string) => number | undefined;
  /** A port that is already reserved for the first listener. */
  readonly firstPort?: HeldPort | undefined;
}

/** Maximum number of connections waiting for a slot. Lower if the file limit is low. */
const WAITING_MAX = 1024;
const WAITING_SHARE = 1 / 8;

/** The client listeners of a node, which share one set of connection limits. */
export class ClientListeners {
  /** The advertised endpoints. */
  readonly endpoints: readonly Endpoint[];
  /** The bound port of each listener, by name. */
  readonly ports: ReadonlyMap<string, number>;
  /** Lets the broker change listener settings dynamically. */
  readonly settings: ReturnType<typeof dynamicListenerSettings>;
  /** The TLS and SASL state of each listener. */
  readonly guards: readonly ListenerGuard[];
  readonly #threads: NetworkThreads | undefined;
  readonly #held: readonly HeldPort[];
  readonly #listeners: readonly TcpClientListener[];

  private constructor(options: ClientListenersOptions, held: readonly HeldPort[], guards: readonly ListenerGuard[]) {
    const { config, logger, accept, threads } = options;
    const limits = { ...connectionLimiters(options), idleMsMax: config.connectionIdleMsMax };
    const named = config.clientListeners.map((listener, at) => ({ ...listener, port: held[at]!.port }));
    this.#held = held;
    this.#threads = threads;
    this.guards = guards;
    this.settings = dynamicListenerSettings(guards, logger);
    this.ports = new Map(named.map(({ name, port }) => [name, port]));
    this.endpoints = named.map(({ name, advertised, port }) => {
      return { listener: name, host: advertised.host, port: advertised.port || port };
    });
    this.#listeners = named.map(({ name, bind, port, secondPort }, at) => {
      const { tls, sasl } = guards[at]!;
      const served = { name, bind: { host: bind.host, port }, secondPort, handshakes: tls?.handshakes, sasl, accept };
      tls?.follow((rules) => threads?.useRules(name, rules));
      const { hasSmallReads } = config.memory;
      return new TcpClientListener({ ...served, threads, hasSmallReads, clock: nodeClock, logger, ...limits });
    });
  }

  /**
   * Loads the security settings and reserves the ports, but does not accept connections yet.
   *
   * @throws ServerError (ADDRESS_NOT_USABLE or INVALID_CONFIGURATION).
   */
  static async plan(options: ClientListenersOptions): Promise<ClientListeners> {
    const guards: ListenerGuard[] = [];
    const held: HeldPort[] = options.firstPort === undefined ? [] : [options.firstPort];
    try {
      const tools = { clock: nodeClock, logger: options.logger };
      for (const listener of options.config.clientListeners) guards.push(await openListenerGuard(listener, tools));
      for (const listener of options.config.clientListeners.slice(held.length)) {
        held.push(await holdPort(listener.bind, purposeOf(listener)));
      }
    } catch (error) {
      for (const { tls } of guards) tls?.close();
      for (const port of held) await port.release();
      throw error;
    }
    return new ClientListeners(options, held, guards);
  }

  /** Returns a listener's current certificate as PEM, or null if it does not use TLS. */
  certificateOf(name: string): string | null {
    const { cert } = this.guards.find(({ listener }) => listener.name === name)?.tls?.rules.context ?? {};
    return typeof cert === "string" ? cert : null;
  }

  /** Starts accepting connections on all listeners. */
  async listen(): Promise<void> {
    await this.#threads?.started();
    for (const [at, listener] of this.#listeners.entries()) {
      await this.#held[at]!.release();
      await listener.listen();
    }
  }

  /** Returns the number of connections of each listener, by name. */
  connectionCounts(): ReadonlyMap<string, number> {
    return new Map([...this.ports.keys()].map((name, at) => [name, this.#listeners[at]!.connectionCount]));
  }

  /** Returns the number of failed TLS handshakes of each listener, by name. */
  failedHandshakes(): ReadonlyMap<string, number> {
    return new Map([...this.ports.keys()].map((name, at) => [name, this.#listeners[at]!.failedHandshakes]));
  }

  /** Stops accepting connections. Existing ones stay open. */
  stopAccepting(): void {
    for (const listener of this.#listeners) listener.stopAccepting();
  }

  /** Ignores further requests. Requests already received still get responses. */
  stopReading(): void {
    for (const listener of this.#listeners) listener.stopReading();
  }

  /** Closes every connection after its last response. */
  end(): void {
    for (const listener of this.#listeners) listener.end();
  }

  /** Closes every connection immediately. */
  close(): void {
    for (const port of this.#held) void port.release();
    for (const listener of this.#listeners) listener.close();
    for (const { tls } of this.guards) tls?.close();
  }

  /** `PLAINTEXT://localhost:9092, …` */
  toString(): string {
    return this.endpoints.map((each) => `${each.listener}://${formatAddress(each)}`).join(", ");
  }
}

function connectionLimiters({ config, openMax, connectionRate: addressMax }: ClientListenersOptions): {
  limiter: ConnectionLimiter;
  unauthenticated: UnauthenticatedConnections;
} {
  const { connectionsMax, connectionsPerAddressMax: perAddressMax, connectionLimits } = config;
  const waitingMax = Math.min(WAITING_MAX, Math.ceil(openMax * WAITING_SHARE));
  const max = Math.max(1, Math.min(connectionsMax, openMax - waitingMax));
  const { rateMax, windows, byAddress, byListener } = connectionLimits;
  const listenerMax = new Map(Array.from(byListener, ([name, limit]) => [name, limit.rateMax]));
  const pace = new ConnectionPace({
    clock: nodeClock,
    windows,
    max: rateMax,
    listenerMax,
    ...(addressMax && { addressMax }),
  });
  const limiter = new ConnectionLimiter({
    max,
    waitingMax,
    listenerMax: new Map(Array.from(byListener, ([name, limit]) => [name, limit.connectionsMax])),
    perAddressMax,
    addressMax: byAddress,
    pace: { of: pace, timers: nodeTimers },
  });
  const unauthenticated = new UnauthenticatedConnections({
    capacity: () => openMax - limiter.taken - limiter.waiting,
    pace: { of: pace, timers: nodeTimers },
  });
  return { limiter, unauthenticated };
}

function purposeOf({ name }: ClientListenerConfig): AddressPurpose {
  return { what: `Kafka listener ${name}`, setting: "listeners (--port)" };
}
