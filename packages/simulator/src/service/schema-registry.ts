/**
 * The schema registry of a run: the production registry on a log in memory. It runs as a simulated process that no fault
 * hits and that the journal omits. It is loaded and started by the first connection, so other runs pay nothing for it.
 */
import { createServer } from "node:http";
import type { SchemaLog } from "@chronik/schema-registry";
import type { ByteStream, PeerAddress, Sockets } from "@chronik/transport-tcp";
import { UNGUARDED } from "../network/process-guard.ts";
import type { SimNetwork } from "../network/sim-network.ts";
import type { EventLoop } from "../sandbox/event-loop.ts";
import { acceptSocket } from "../sandbox/sockets.ts";
import { VirtualProcess } from "../sandbox/virtual-process.ts";
import type { RandomStreams } from "../world/random-streams.ts";
import { errorText, RunFailure } from "./failure.ts";

export const REGISTRY_ADDRESS: PeerAddress = { host: "schema-registry", port: 8081 };
export const REGISTRY_URL = `http://${REGISTRY_ADDRESS.host}:${REGISTRY_ADDRESS.port}`;

export class SimulatedRegistry {
  /** Undefined until a process has connected. */
  log: SchemaLog | undefined;
  readonly #loop: EventLoop;
  readonly #network: SimNetwork;
  readonly #streams: RandomStreams;
  #process: VirtualProcess | null = null;

  constructor(loop: EventLoop, network: SimNetwork, streams: RandomStreams) {
    this.#loop = loop;
    this.#network = network;
    this.#streams = streams;
  }

  /** Returns null if the address is not the registry's. */
  connect(sockets: Sockets, address: PeerAddress): ByteStream | null {
    if (address.host !== REGISTRY_ADDRESS.host || address.port !== REGISTRY_ADDRESS.port) return null;
    this.#process ??= this.#start();
    return sockets.connect(address);
  }

  close(): void {
    this.#process?.exit({ kind: "killed" });
  }

  #start(): VirtualProcess {
    const loop = this.#loop;
    const process = new VirtualProcess({
      name: REGISTRY_ADDRESS.host,
      loop,
      random: this.#streams.stream(REGISTRY_ADDRESS.host),
      connect: () => null,
      onOutput: () => {},
      onEscape: this.#fail,
      onExit: (exit) => exit.kind === "threw" && this.#fail(exit.error),
    });
    // In an event of its own, because the caller is a simulated process. No time passes, so the connection finds a
    // listener.
    loop.queue.after(0, () => {
      const loading = import("@chronik/schema-registry");
      loop.waitFor(loading.then((registry) => process.post(() => this.#serve(process, registry)), this.#fail));
    });
    return process;
  }

  #serve(
    process: VirtualProcess,
    { SchemaRegistry, MemorySchemaLog }: typeof import("@chronik/schema-registry"),
  ): void {
    this.log = new MemorySchemaLog();
    // The client receives the errors behind 5xx responses.
    const registry = new SchemaRegistry({ log: this.log, onError: () => {} });
    const server = createServer({ requireHostHeader: false }, (request, response) => {
      // Node.js caches this header across runs, with a timer.
      response.sendDate = false;
      // A request that was meant for a proxy has an absolute URL.
      request.url = request.url?.replace(REGISTRY_URL, "");
      registry.handle(request, response);
    });
    this.#network.sockets(REGISTRY_ADDRESS.host, UNGUARDED).listen(REGISTRY_ADDRESS, {
      listening: () => {},
      failed: this.#fail,
      accepted: (stream) => acceptSocket(process, stream, (socket) => server.emit("connection", socket)),
    });
  }

  readonly #fail = (error: unknown): void => {
    this.#loop.abort(new RunFailure("internal", `the schema registry failed with ${errorText(error)}`, error));
  };
}
