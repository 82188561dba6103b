import { mirrorSubsystem } from "@chronik/broker/internal";
import { errorCodes, type FetchResponse, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import { describeMirror, promoteMirror, startMirror, stopMirror } from "@chronik/kafka-protocol/internal";
import {
  type ClusterHooks,
  type ClusterKnobs,
  hostOf,
  split,
  UNGUARDED,
  WALL_START_MS,
} from "@chronik/simulator/internal";
import type { Task } from "@chronik/wal/internal";
import { ClientLifecycle } from "../client/client-lifecycle.ts";
import { TestCluster } from "../cluster/testing/test-cluster.ts";
import { demand } from "../invariants/index.ts";
import { simulatedSource } from "./simulated-source.ts";
import { type ReadLog, retry, TaskClient } from "./task-client.ts";

/** The nodes of the source begin at 1. The two clusters share a network, on which ids determine host names. */
const FIRST_TARGET_ID = 11;
/** Longer than a promotion waits for the copy. */
const OPERATION_TIMEOUT_MS = 10_000;
const RETRIED_ERRORS: readonly number[] = [
  errorCodes.NOT_CONTROLLER,
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.BROKER_NOT_AVAILABLE,
];

export type Side = "source" | "target";
type Operation = typeof startMirror | typeof describeMirror | typeof promoteMirror | typeof stopMirror;

export interface MirrorRigOptions {
  /** Default 1. */
  readonly seed?: number;
  readonly source?: ClusterKnobs;
  readonly target?: ClusterKnobs;
  readonly hooks?: ClusterHooks;
  readonly network?: { readonly fragmentBytesMax: number };
  readonly keepTrace?: boolean;
}

/** Two clusters on one network, of which the target can mirror the source. */
export class MirrorRig {
  readonly worlds: Readonly<Record<Side, TestCluster>>;
  readonly source: TaskClient;
  readonly target: TaskClient;
  /** The process of all clients. */
  readonly lifecycle: ClientLifecycle;
  /** Receives each fetch response of the source before the mirror does. */
  onFetched: (response: FetchResponse) => void = () => {};

  /** Call {@link boot} next. */
  constructor({ seed = 1, source: sourceKnobs = {}, target: targetKnobs = {}, ...common }: MirrorRigOptions = {}) {
    const named = (clusterId: string, knobs: ClusterKnobs) => ({ ...knobs, broker: { clusterId, ...knobs.broker } });
    const source = new TestCluster({ ...common, seed, knobs: named("source", sourceKnobs) });
    const mirrorSourceOf = simulatedSource(source.cluster.bootstrap, (response) => this.onFetched(response));
    const knobs = {
      ...named("target", targetKnobs),
      firstId: FIRST_TARGET_ID,
      createMirror: mirrorSubsystem,
      mirrorSourceOf,
    };
    this.worlds = { source, target: new TestCluster({ ...common, seed, knobs, neighbor: source }) };
    this.lifecycle = new ClientLifecycle(source.queue, source.network.sockets("clients", UNGUARDED));
    this.source = this.client("source", OPERATION_TIMEOUT_MS);
    this.target = this.client("target", OPERATION_TIMEOUT_MS);
  }

  /** The wall-clock time. */
  get nowMs(): number {
    return WALL_START_MS + this.lifecycle.nowMs;
  }

  /** Starts all nodes that are down, and waits until they serve clients. */
  boot(): this {
    const worlds = Object.values(this.worlds);
    for (const { cluster } of worlds) cluster.startAll();
    for (const world of worlds) world.startAll();
    return this;
  }

  /** Returns a client with connections of its own, for a task that runs concurrently with others. */
  client(side: Side, timeoutMs?: number): TaskClient {
    return new TaskClient(this.worlds[side].cluster, this.lifecycle, timeoutMs);
  }

  hosts(side: Side): string[] {
    return this.worlds[side].cluster.ids.map(hostOf);
  }

  /** Blocks the network between the clusters until the returned function is called. */
  disconnect(): () => void {
    return this.worlds.source.network.block(split(this.hosts("source"), this.hosts("target")));
  }

  runFor(durationMs: number): void {
    this.worlds.source.queue.runFor(durationMs);
  }

  /** Runs the simulation until the task has finished. */
  run<Value>(task: Task<Value>, describe: () => string = () => "", withinMs = 90_000): Value {
    const results: Value[] = [];
    this.lifecycle.tasks.run(task, (result) => results.push(result));
    demand(
      this.worlds.source.queue.runUntil(() => results.length > 0, withinMs),
      "a step does not finish",
      describe,
    );
    return results[0]!;
  }

  /** Sends an operation to the target's controller, and repeats it after transient errors. */
  operate<Api extends Operation>(api: Api, body: RequestInputOf<Api>): ResponseOf<Api> {
    const { target } = this;
    let last: ResponseOf<Operation> | undefined;
    const attempts = retry(function* () {
      last = (yield* target.control(api, body)) as typeof last;
      return last === undefined || RETRIED_ERRORS.includes(last.errorCode) ? undefined : (last as ResponseOf<Api>);
    });
    return this.run(attempts, () => `${api.name}: ${last?.errorMessage}`);
  }

  start(request: RequestInputOf<typeof startMirror> = {}): ResponseOf<typeof startMirror> {
    return this.operate(startMirror, request);
  }

  describe(): ResponseOf<typeof describeMirror> {
    return this.operate(describeMirror, {});
  }

  promote(request: RequestInputOf<typeof promoteMirror> = {}): ResponseOf<typeof promoteMirror> {
    return this.operate(promoteMirror, request);
  }

  stop(): ResponseOf<typeof stopMirror> {
    return this.operate(stopMirror, {});
  }

  /** Reads a partition, and waits for a leader if necessary. */
  read(side: Side, topic: string, partition = 0): ReadLog {
    return this.run(
      retry(() => this[side].read({ topic, partition })),
      () => `read ${topic}-${partition} of the ${side}`,
    );
  }
}
