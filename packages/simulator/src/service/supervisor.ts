import { formatAddress } from "@chronik/common";
import type { ByteStream, PeerAddress, Sockets } from "@chronik/transport-tcp";
import { type Exit, VirtualProcess } from "../sandbox/virtual-process.ts";
import { errorText, RunFailure } from "./failure.ts";
import type { ProcessEvent } from "./journal.ts";
import { KafkaStream } from "./kafka-stream.ts";
import { REGISTRY_URL } from "./schema-registry.ts";
import type { Instance } from "./settings.ts";
import { storeClient } from "./store.ts";
import { nodeAt, type World } from "./world.ts";

/** The points at which faults act on a process. */
export interface FaultPoints {
  /** Called before a write request to the store or to a broker. */
  onEffect(supervisor: Supervisor): void;
  /** Returns whether to drop the response to a write request. */
  losesResponse(supervisor: Supervisor): boolean;
}

const RESTART_MS = 1000;
/** Errors that a restart cannot fix. Jest's assertion errors are recognized by their `matcherResult`. */
const FATAL_ERRORS: ReadonlySet<unknown> = new Set(["AssertionError", "ReferenceError"]);

/** Runs one instance of a process, and restarts it unless it exits with code 0. */
export class Supervisor {
  readonly name: string;
  /** The uncaught errors and non-zero exit codes so far. */
  readonly failures: { readonly atMs: number; readonly failure: RunFailure }[] = [];
  /** When the process last sent a write request to the store or to a broker. */
  lastWriteMs = 0;
  readonly #instance: Instance;
  readonly #world: World;
  readonly #faults: FaultPoints;
  #process: VirtualProcess | null = null;

  constructor(instance: Instance, world: World, faults: FaultPoints) {
    this.name = instance.name;
    this.#instance = instance;
    this.#world = world;
    this.#faults = faults;
  }

  /** Null while the process is down. */
  get process(): VirtualProcess | null {
    return this.#process;
  }

  start(): void {
    const { name } = this;
    const { loop, streams, store: data } = this.#world;
    const sockets = this.#world.sockets(name);
    const connections: ByteStream[] = [];
    const process: VirtualProcess = new VirtualProcess({
      name,
      loop,
      random: streams.stream(`process ${name}`),
      connect: (address) => {
        const stream = this.#connect(process, sockets, address);
        if (stream !== null) connections.push(stream);
        return stream;
      },
      onOutput: (text) => this.#record({ kind: "output", text }),
      onEscape: (error) => loop.abort(new RunFailure("escape", error.message, error)),
      onExit: (exit) => {
        // Only a crash may lose bytes that are in flight.
        if (exit.kind === "exited") for (const stream of connections) stream.destroy();
        this.#onExit(exit);
      },
    });
    const latency = streams.stream(`store ${name}`);
    const store = storeClient({
      data,
      process,
      latencyMs: () => 1 + latency.below(4000) / 1000,
      onEffect: () => this.#onEffect(),
      onWrite: (writes) => this.#record({ kind: "store", writes }),
    });
    this.#process = process;
    this.#record({ kind: "start" });
    const brokers = this.#world.cluster.bootstrap.map(formatAddress);
    process.start(() => this.#instance.run({ brokers, schemaRegistry: REGISTRY_URL, store, name }));
  }

  /** SIGKILL. The caller decides whether and when the process restarts. */
  kill(): void {
    this.#process?.exit({ kind: "killed" });
  }

  #connect(process: VirtualProcess, sockets: Sockets, address: PeerAddress): ByteStream | null {
    const node = nodeAt(address);
    if (node === undefined) return this.#world.schemaRegistry.connect(sockets, address);
    return new KafkaStream({
      stream: sockets.connect(address),
      node,
      process,
      onEffect: () => this.#onEffect(),
      losesResponse: () => this.#faults.losesResponse(this),
      record: (event) => this.#record(event),
    });
  }

  #onEffect(): void {
    this.lastWriteMs = this.#world.nowMs;
    this.#faults.onEffect(this);
  }

  #onExit(exit: Exit): void {
    const { loop, network } = this.#world;
    this.#process = null;
    network.processEnded(this.name, "killed");
    this.#record({ kind: "exit", exit });
    if (exit.kind === "killed" || (exit.kind === "exited" && exit.code === 0)) return;
    if (exit.kind === "threw" && isFatal(exit.error)) {
      loop.abort(new RunFailure("process", `process ${this.name} threw ${errorText(exit.error)}`, exit.error));
      return;
    }
    const [reason, cause] = exit.kind === "threw" ? [errorText(exit.error), exit.error] : [`exit code ${exit.code}`];
    const failure = new RunFailure("process", `process ${this.name} keeps failing with ${reason}`, cause);
    this.failures.push({ atMs: loop.queue.nowMs, failure });
    loop.queue.after(RESTART_MS, () => this.start());
  }

  #record(event: ProcessEvent): void {
    this.#world.journal.add({ ...event, process: this.name });
  }
}

function isFatal(error: unknown): boolean {
  const thrown = Object(error) as Partial<Error>;
  return FATAL_ERRORS.has(thrown.name) || "matcherResult" in thrown;
}
