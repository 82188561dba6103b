import type { Message } from "@chronik/raft-core";
import { EventQueue, RandomStreams, SimNetwork, TestProcess } from "@chronik/simulator/internal";
import {
  type ConnectionEvent,
  type PeerAddress,
  type PeerNetworkLimits,
  TcpPeerNetwork,
  type Timers,
} from "@chronik/transport-tcp";
import type { ReplicationMessage } from "@chronik/wal";

const PORT = 9192;
const TALK_INTERVAL_MS = 10;
/** Two consecutive rounds out of this many send a peer request, so that each peer gets one in a cluster of three. */
const REQUEST_EVERY = 50;
const CHANNELS = ["raft", "replication"] as const;
type Channel = (typeof CHANNELS)[number];

export const hostOf = (node: number): string => `node-${node}`;

/** One incarnation of a peer that numbers its messages and checks the numbers that it receives. */
export class SimPeer {
  readonly node: number;
  readonly process: TestProcess;
  readonly network: TcpPeerNetwork;
  readonly events: ConnectionEvent[] = [];
  readonly warnings: string[] = [];
  /** The last number received, by node and channel. */
  readonly lastReceived = new Map<string, number>();
  /** The last request that each node responded to. */
  readonly lastResponse = new Map<number, number>();
  readonly #addresses: ReadonlyMap<number, PeerAddress>;
  sent = 0;
  received = 0;
  violation: string | null = null;
  #isDead = false;

  constructor(rig: PeerRig, node: number, incarnation: number) {
    this.node = node;
    this.#addresses = rig.addresses;
    this.process = new TestProcess(rig.network, hostOf(node));
    const timers: Timers = {
      set: (callback, delayMs) => {
        const event = rig.queue.after(delayMs, () => this.process.run(callback));
        return () => event.cancel();
      },
      defer: (callback) => void rig.queue.after(0, () => this.process.run(callback)),
    };
    this.network = new TcpPeerNetwork({
      clusterId: "sim",
      nodeId: node,
      incarnation,
      listen: { host: hostOf(node), port: PORT },
      peers: rig.addresses,
      sockets: this.process.sockets,
      timers,
      random: rig.streams.stream(`peer ${node}`),
      limits: rig.limits,
      logger: ({ level, message }) => {
        if (level !== "info") this.warnings.push(message);
      },
      handlers: {
        onRaftMessage: (message) => this.#onRaft(message),
        onReplicationMessage: (from, message) => this.#onReplication(from, message),
        onReplicationWritable: () => {},
        onConnection: (event) => this.#onConnection(event),
        onPeerRequest: (request, respond) => respond(request),
      },
    });
    void this.network.listen();
    this.network.start();
  }

  /** Sends the next number on each channel, and sometimes a peer request. */
  speakTo(node: number): void {
    if (this.#isDead) return;
    this.sent += 1;
    const from = this.node;
    const round = this.sent;
    this.network.raft.send({ kind: "heartbeatRequest", from, to: node, term: 1, leaderCommit: 0, round });
    this.network.replication.send(node, {
      kind: "batches",
      topicId: "00112233445566778899aabbccddeeff",
      partition: 0,
      leaderEpoch: 1,
      session: 1,
      baseOffset: round,
      highWatermark: 0,
      logStartOffset: 0,
      payload: new Uint8Array(round % 7 === 0 ? 5000 : 100).fill(round & 0xff),
    });
    if (round % REQUEST_EVERY < 2) this.#sendRequest(node, round);
  }

  #sendRequest(node: number, round: number): void {
    const request = new Uint8Array(round % 7 === 0 ? 5000 : 100).fill(round & 0xff);
    let isOver = false;
    const done = (result: Uint8Array | Error) => {
      this.#expect(!isOver, `request ${round} to ${node} completed twice`);
      isOver = true;
      if (result instanceof Error) return;
      this.#expect(Buffer.compare(result, request) === 0, `the response of ${node} to request ${round}`);
      this.lastResponse.set(node, Math.max(round, this.lastResponse.get(node) ?? 0));
    };
    this.network.ask(this.#addresses.get(node)!, request, done, { moreFollow: true });
  }

  canReach(node: number): boolean {
    return this.network.status().find((peer) => peer.node === node)?.reachable === true;
  }

  end(how: "killed" | "powerCut" | "exited"): void {
    this.#isDead = true;
    this.process.end(how);
  }

  #onRaft(message: Message): void {
    this.#expect(message.kind === "heartbeatRequest", `a ${message.kind}`);
    if (message.kind === "heartbeatRequest") this.#number(message.from, "raft", message.round);
  }

  #onReplication(from: number, message: ReplicationMessage): void {
    this.#expect(message.kind === "batches", `a ${message.kind}`);
    if (message.kind !== "batches") return;
    const { baseOffset, payload } = message;
    this.#expect(
      payload.every((byte) => byte === (baseOffset & 0xff)),
      `the payload of ${baseOffset}`,
    );
    this.#number(from, "replication", baseOffset);
  }

  /** Numbers must increase within a connection, and nothing may arrive outside one. */
  #number(from: number, channel: Channel, number: number): void {
    const key = `${from} ${channel}`;
    const before = this.lastReceived.get(key);
    this.#expect(before !== undefined, `${channel} ${number} of ${from} outside of a connection`);
    this.#expect(before! < number, `${channel} ${number} of ${from} after ${before}`);
    this.lastReceived.set(key, number);
    this.received += 1;
  }

  #onConnection(event: ConnectionEvent): void {
    this.events.push(event);
    this.#expect(event.error?.code !== "protocolViolation", String(event.error?.message));
    if (event.direction !== "incoming") return;
    const key = `${event.node} ${event.channel}`;
    if (event.state === "up") this.lastReceived.set(key, 0);
    else this.lastReceived.delete(key);
  }

  #expect(holds: boolean, violation: string): void {
    this.#expectAlive();
    if (!holds) this.violation ??= violation;
  }

  #expectAlive(): void {
    if (this.#isDead) this.violation ??= "a handler was called after the process died";
  }
}

/** Peers that continuously exchange messages on a simulated network. */
export class PeerRig {
  readonly queue = new EventQueue();
  readonly streams: RandomStreams;
  readonly network: SimNetwork;
  readonly addresses: ReadonlyMap<number, PeerAddress>;
  readonly limits: Partial<PeerNetworkLimits>;
  readonly #peers = new Map<number, SimPeer>();
  readonly #past: SimPeer[] = [];
  #incarnation = 0;

  constructor(seed: number, options: { nodes?: number; limits?: Partial<PeerNetworkLimits> } = {}) {
    const nodes = Array.from({ length: options.nodes ?? 2 }, (_, at) => at + 1);
    this.streams = new RandomStreams(seed);
    this.network = new SimNetwork({ queue: this.queue, streams: this.streams });
    this.addresses = new Map(nodes.map((node) => [node, { host: hostOf(node), port: PORT }]));
    this.limits = options.limits ?? {};
    for (const node of nodes) this.start(node);
  }

  peer(node: number): SimPeer {
    return this.#peers.get(node)!;
  }

  start(node: number): void {
    this.#incarnation += 1;
    this.#peers.set(node, new SimPeer(this, node, this.#incarnation));
  }

  end(node: number, how: "killed" | "powerCut" | "exited"): void {
    this.peer(node).end(how);
    this.#past.push(this.peer(node));
    this.#peers.delete(node);
  }

  /** Advances time while every peer sends to every other peer. */
  talk(durationMs: number): void {
    for (
      const untilMs = this.queue.nowMs + durationMs;
      this.queue.nowMs < untilMs;
      this.queue.runFor(TALK_INTERVAL_MS)
    ) {
      for (const [node, peer] of this.#peers) {
        for (const other of this.#peers.keys()) if (other !== node) peer.process.run(() => peer.speakTo(other));
      }
    }
  }

  /** Runs the events that are due now, without advancing time. */
  runTurn(): void {
    this.queue.runFor(0);
  }

  /**
   * Exchanges messages until every peer has received a new message from every other peer on each channel. Returns the
   * elapsed milliseconds.
   */
  untilConnected(limitMs: number): number {
    const startMs = this.queue.nowMs;
    const before = new Map([...this.#peers].map(([node, { sent }]) => [node, sent]));
    while (!this.#isConnected(before)) {
      if (this.queue.nowMs - startMs > limitMs) throw new Error(`not fully connected within ${limitMs} ms`);
      this.talk(TALK_INTERVAL_MS);
    }
    return this.queue.nowMs - startMs;
  }

  get violations(): string[] {
    return [...this.#peers.values(), ...this.#past].flatMap(({ violation }) => violation ?? []);
  }

  #isConnected(before: ReadonlyMap<number, number>): boolean {
    const hasReceived = (peer: SimPeer, from: number): boolean =>
      (peer.lastResponse.get(from) ?? 0) > before.get(peer.node)! &&
      CHANNELS.every((channel) => (peer.lastReceived.get(`${from} ${channel}`) ?? 0) > before.get(from)!);
    return [...this.#peers.values()].every((peer) =>
      [...before.keys()].every((from) => from === peer.node || (peer.canReach(from) && hasReceived(peer, from))),
    );
  }
}
