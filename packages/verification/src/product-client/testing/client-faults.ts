/** A simulated cluster, and the faults that change what a client finds at the cluster's addresses. */

import {
  type ClusterKnobs,
  hostOf,
  KAFKA_PORT,
  RandomStreams,
  SimCluster,
  SimNetwork,
  split,
  Trace,
  UNGUARDED,
} from "@chronik/simulator/internal";
import { acceptSocket, type EventLoop, type VirtualProcess } from "@chronik/simulator/internal/sandbox";
import type { ByteStream, PeerAddress, Sockets } from "@chronik/transport-tcp";

export const FAULTS = [
  "isolated",
  "frozen",
  "killed",
  "power loss",
  "addresses swapped",
  "another cluster",
  "another service",
] as const;
export type Fault = (typeof FAULTS)[number];

export const NODES: readonly number[] = [1, 2, 3];
const CLIENT = "client";
const WEB_SERVER: PeerAddress = { host: "web", port: KAFKA_PORT };

export class ClientFaults {
  readonly cluster: SimCluster;
  /** The clusters that have taken over an address. */
  readonly otherClusters: SimCluster[] = [];
  readonly #loop: EventLoop;
  readonly #seed: number;
  readonly #network: SimNetwork;
  readonly #sockets: Sockets;
  /** The host name of each node. A client resolves it to that node's machine unless the name was taken over. */
  readonly #names = new Map(NODES.map((node) => [node, hostOf(node)]));
  readonly #takenOver = new Map<string, () => ByteStream>();

  constructor(loop: EventLoop, seed: number) {
    this.#loop = loop;
    this.#seed = seed;
    const started = this.#start(seed, { advertisedHostOf: (node) => this.#names.get(node)! });
    this.cluster = started.cluster;
    this.#network = started.network;
    this.#sockets = started.sockets;
  }

  /** Opens a connection of the client. */
  connect({ host, port }: PeerAddress): ByteStream {
    const connectToReplacement = this.#takenOver.get(host);
    if (connectToReplacement !== undefined) return connectToReplacement();
    const [node] = [...this.#names].find(([, name]) => name === host)!;
    return this.#sockets.connect({ host: hostOf(node), port });
  }

  /** Runs the other service, which responds to anything with an HTTP error. */
  serveHttp(process: VirtualProcess): void {
    this.#network.sockets(WEB_SERVER.host, UNGUARDED).listen(WEB_SERVER, {
      listening: () => {},
      failed: (error) => this.#loop.abort(error),
      accepted: (stream) =>
        acceptSocket(process, stream, (socket) => {
          // The client resets the connection when it has seen the response.
          socket.on("error", () => socket.destroy());
          socket.once("data", () => socket.end("HTTP/1.1 400 Bad Request\r\n\r\n"));
        }),
    });
  }

  /** Begins a fault of one node, and returns the function that ends it. */
  begin(fault: Fault, node: number): () => void {
    const machine = this.cluster.machine(node);
    const others = NODES.filter((other) => other !== node);
    const name = this.#names.get(node)!;
    if (fault === "isolated") return this.#network.block(split([hostOf(node)], others.map(hostOf)));
    if (fault === "frozen") {
      machine.pause();
      return () => machine.resume();
    }
    if (fault === "addresses swapped") {
      this.#swapAddresses(node, others[0]!);
      return () => {};
    }
    if (fault === "power loss") machine.powerCut();
    else machine.kill();
    if (fault === "another service") this.#takenOver.set(name, () => this.#sockets.connect(WEB_SERVER));
    if (fault === "another cluster") {
      // It has the same host names, and creates topics on demand, so it would accept a stray write.
      const knobs = { nodeCount: 1, firstId: node, advertisedHostOf: () => name, broker: { clusterId: "other" } };
      const { cluster, sockets } = this.#start(-this.#seed - node, knobs);
      this.#takenOver.set(name, () => sockets.connect({ host: hostOf(node), port: KAFKA_PORT }));
      this.otherClusters.push(cluster);
    }
    return () => {
      this.#takenOver.delete(name);
      machine.start();
    };
  }

  /** Both nodes are down together, so that the cluster cannot fence either before they return. */
  #swapAddresses(first: number, second: number): void {
    const machines = [first, second].map((node) => this.cluster.machine(node));
    for (const machine of machines) machine.kill();
    const name = this.#names.get(first)!;
    this.#names.set(first, this.#names.get(second)!).set(second, name);
    for (const machine of machines) this.#loop.queue.after(500, () => machine.start());
  }

  /** Starts a cluster on a network of its own. */
  #start(seed: number, knobs: ClusterKnobs): { cluster: SimCluster; network: SimNetwork; sockets: Sockets } {
    const { queue } = this.#loop;
    const streams = new RandomStreams(seed);
    const network = new SimNetwork({ queue, streams, fragmentBytesMax: 0 });
    const hooks = { onFatal: (_: number, error: unknown) => this.#loop.abort(error) };
    const cluster = new SimCluster({ queue, streams, network, trace: new Trace({ clock: queue }), knobs, hooks });
    cluster.startAll();
    return { cluster, network, sockets: network.sockets(CLIENT, UNGUARDED) };
  }
}
