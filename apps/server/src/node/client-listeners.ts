import {
  type ClientConnection,
  type ClientSession,
  ConnectionPace,
  type Endpoint,
  type ListenerSettings,
  type Logger,
} from "@chronik/broker";
import { ClientPlaces } from "../adapters/client-places.ts";
import { nodeClock } from "../adapters/node-clock.ts";
import { nodeTimers } from "../adapters/node-timers.ts";
import { TcpClientListener } from "../adapters/tcp-client-listener.ts";
import type { AddressPurpose } from "../adapters/tcp-servers.ts";
import { UnauthenticatedConnections } from "../adapters/unauthenticated-connections.ts";
import { formatAddress } from "../config/endpoint.ts";
import type { ClientListenerConfig } from "../config/listener-addresses.ts";
import type { NodeConfig } from "../config/node-config.ts";
import { changingGates } from "../security/changing-gates.ts";
import { type Gate, openGate } from "../security/gate.ts";
import { type HeldPort, holdPort } from "./held-port.ts";

export interface ClientListenersOptions {
  readonly config: NodeConfig;
  readonly logger: Logger;
  readonly accept: (connection: ClientConnection) => ClientSession;
  /** How many connections the process may have open, those that wait included. */
  readonly openMax: number;
  /** How many connections a second an address may open, by its quota. Default: as many as it likes. */
  readonly connectionRate?: (address: string) => number | undefined;
  /** For the first listener, where somebody has found it already. */
  readonly firstPort?: HeldPort | undefined;
}

/** So many may wait for a place; fewer where few can be open. */
const WAITING_MAX = 1024;
const WAITING_SHARE = 1 / 8;

/** All listeners for clients of one node. */
export class ClientListeners {
  /** Where clients are told to connect to. */
  readonly endpoints: readonly Endpoint[];
  /** By the listener's name: where it listens itself. */
  readonly ports: ReadonlyMap<string, number>;
  /** For the broker. */
  readonly settings: ListenerSettings;
  /** The TLS and SASL state of each listener. */
  readonly gates: readonly Gate[];
  readonly #held: readonly HeldPort[];
  readonly #listeners: readonly TcpClientListener[];

  private constructor(options: ClientListenersOptions, held: readonly HeldPort[], gates: readonly Gate[]) {
    const { config, logger, accept } = options;
    const limits = { ...connectionLimiters(options), idleMsMax: config.connectionIdleMsMax };
    const named = config.clientListeners.map((listener, at) => ({ ...listener, port: held[at]!.port }));
    this.#held = held;
    this.gates = gates;
    this.settings = changingGates(gates, logger);
    this.ports = new Map(named.map(({ name, port }) => [name, port]));
    this.endpoints = named.map(({ name, advertised, port }) => {
      return { listener: name, host: advertised.host, port: advertised.port || port };
    });
    this.#listeners = named.map(({ name, bind, port }, at) => {
      const { tls, signIn } = gates[at]!;
      const served = { name, bind: { host: bind.host, port }, handshakes: tls?.handshakes, signIn, accept };
      return new TcpClientListener({ ...served, clock: nodeClock, logger, ...limits });
    });
  }

  /**
   * Tries every address, and so finds the ports, but lets nobody in yet.
   *
   * @throws ServerError (ADDRESS_NOT_USABLE, INVALID_CONFIGURATION) that says what to do.
   */
  static async plan(options: ClientListenersOptions): Promise<ClientListeners> {
    const gates: Gate[] = [];
    const held: HeldPort[] = options.firstPort === undefined ? [] : [options.firstPort];
    try {
      const tools = { clock: nodeClock, logger: options.logger };
      for (const listener of options.config.clientListeners) gates.push(await openGate(listener, tools));
      for (const listener of options.config.clientListeners.slice(held.length)) {
        held.push(await holdPort(listener.bind, purposeOf(listener)));
      }
    } catch (error) {
      for (const { tls } of gates) tls?.close();
      for (const port of held) await port.release();
      throw error;
    }
    return new ClientListeners(options, held, gates);
  }

  /** What a listener shows to its clients now, as a PEM text; null where it does not encrypt. */
  certificateOf(name: string): string | null {
    const { cert } = this.gates.find(({ listener }) => listener.name === name)?.tls?.rules.context ?? {};
    return typeof cert === "string" ? cert : null;
  }

  /** Opens them all. */
  async listen(): Promise<void> {
    for (const [at, listener] of this.#listeners.entries()) {
      await this.#held[at]!.release();
      await listener.listen();
    }
  }

  /** How many connections each listener serves, by its name. */
  connectionCounts(): ReadonlyMap<string, number> {
    return new Map([...this.ports.keys()].map((name, at) => [name, this.#listeners[at]!.connectionCount]));
  }

  /** Lets nobody else in; those who are in stay. */
  stopAccepting(): void {
    for (const listener of this.#listeners) listener.stopAccepting();
  }

  /** Takes no more requests; those that it has taken are answered still. */
  stopReading(): void {
    for (const listener of this.#listeners) listener.stopReading();
  }

  /** Ends every connection behind its last response. */
  end(): void {
    for (const listener of this.#listeners) listener.end();
  }

  /** Ends every connection at once. */
  close(): void {
    for (const port of this.#held) void port.release();
    for (const listener of this.#listeners) listener.close();
    for (const { tls } of this.gates) tls?.close();
  }

  /** `PLAINTEXT://localhost:9092, …` */
  toString(): string {
    return this.endpoints.map((each) => `${each.listener}://${formatAddress(each)}`).join(", ");
  }
}

function connectionLimiters({ config, openMax, connectionRate: addressMax }: ClientListenersOptions): {
  places: ClientPlaces;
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
  const places = new ClientPlaces({
    max,
    waitingMax,
    listenerMax: new Map(Array.from(byListener, ([name, limit]) => [name, limit.connectionsMax])),
    perAddressMax,
    addressMax: byAddress,
    pace: { of: pace, timers: nodeTimers },
  });
  const unauthenticated = new UnauthenticatedConnections({
    capacity: () => openMax - places.taken - places.waiting,
    pace: { of: pace, timers: nodeTimers },
  });
  return { places, unauthenticated };
}

function purposeOf({ name }: ClientListenerConfig): AddressPurpose {
  return { what: `Kafka listener ${name}`, setting: "listeners (--port)" };
}
