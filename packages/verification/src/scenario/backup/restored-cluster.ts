import { BackupError, Bucket, backupScope, planRestore, restoreCluster } from "@chronik/backup";
import type { Timers } from "@chronik/broker";
import {
  EventQueue,
  openDataDir,
  RandomStreams,
  RUN_LENGTH_CODEC,
  SimCluster,
  SimNetwork,
  Trace,
  UNGUARDED,
} from "@chronik/simulator/internal";
import type { Task } from "@chronik/wal/internal";
import { SimDisk } from "@chronik/wal/testing";
import { type ClientOptions, LogReader, OffsetsReader, SurvivingProducer } from "../../client/index.ts";
import { type FinalLog, History } from "../../history/index.ts";
import type { TransactionValue } from "../../history/operation.ts";
import { demand, Violation } from "../../invariants/index.ts";
import type { Plan } from "../plan.ts";
import { sharePlanOf } from "../share-plan.ts";
import { clusterKnobs } from "../sim-world.ts";
import { REQUEST_TIMEOUT_MS } from "./sim-backup.ts";
import { SimStore } from "./sim-store.ts";

const DATA_DIR = "/data";
const LIMIT_MS = 120_000;
/** A restore is interrupted this often, and then left to finish. */
const INTERRUPTIONS = 3;

export interface RestoreSource {
  readonly plan: Plan;
  readonly store: SimStore;
  /** The cluster's directory in the store. */
  readonly directory: string;
  readonly nowMs: number;
}

/** A single node in a world of its own, which has nothing but the objects of a backup. */
export class RestoredCluster {
  readonly #queue = new EventQueue();
  readonly #streams: RandomStreams;
  readonly #network: SimNetwork;
  readonly #cluster: SimCluster;
  readonly #store: SimStore;
  readonly #directory: string;
  readonly #timers: Timers = {
    set: (delayMs, callback) => this.#queue.after(delayMs, callback),
    defer: (callback) => void this.#queue.after(0, callback),
  };
  #clients = 0;

  constructor({ plan, store, directory, nowMs }: RestoreSource) {
    const queue = this.#queue;
    queue.runFor(nowMs);
    const streams = new RandomStreams(plan.seed + 2 ** 32);
    this.#streams = streams;
    this.#directory = directory;
    this.#store = new SimStore({ ...plan.knobs.backup!, outageMs: 0 }, queue, streams.stream("object store"));
    for (const [key, { bytes }] of store.objects) this.#store.objects.set(key, { bytes, sinceMs: 0 });
    this.#network = new SimNetwork({ queue, streams, latencyMs: 0.1, jitterMs: 0, fragmentBytesMax: 0 });
    // The records and offsets must stay as they were restored.
    const { expiry: _, ...lasting } = plan.knobs;
    const knobs = clusterKnobs({ ...lasting, nodeCount: 1, clockSkewPpm: [] }, sharePlanOf(plan));
    const broker = { ...knobs.broker, logCleaner: null, retentionCheckIntervalMs: 10 * LIMIT_MS };
    this.#cluster = new SimCluster({
      streams,
      queue,
      network: this.#network,
      trace: new Trace({ clock: queue, keep: false }),
      knobs: { ...knobs, broker, diskLatency: { syncMs: 0.1, syncJitterMs: 0 } },
      hooks: {
        onFatal: (_node, error) => fail("a restored node exits", error),
        onThrow: (_node, error) => fail("a restored node throws", error as Error),
      },
    });
  }

  /** Runs a task that reads the backup. Any error is a violation of the rule. */
  run<Value>(rule: string, taskOf: (bucket: Bucket) => Task<Value>): Value {
    const result = this.#try(taskOf, 0, LIMIT_MS);
    if (result === undefined || result.value instanceof Error) fail(rule, result?.value ?? new Error("it hangs"));
    return result.value as Value;
  }

  /** Restores a point through interruptions and faults of the store, and starts the node. */
  start(object: string): void {
    const machine = this.#cluster.machine(1);
    const random = this.#streams.stream("restore");
    const uuid = () => Array.from({ length: 32 }, () => random.below(16).toString(16)).join("");
    const disk = new SimDisk({ complete: (callback) => this.#timers.set(0.1, callback) });
    const { directoryId } = openDataDir(disk, DATA_DIR, { below: (bound) => random.below(bound), uuid });
    const journal = { fileBytes: 32 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 };
    function* restore(bucket: Bucket): Task {
      const node = { nodeId: 1, directoryId, incarnation: uuid() };
      const target = {
        disk,
        dataDir: DATA_DIR,
        node,
        clock: machine.clock.ofProcess(),
        decompression: RUN_LENGTH_CODEC,
        journal,
      };
      yield* restoreCluster(yield* planRestore(bucket, { object }), { ...target, sync: (done) => done(syncAll(disk)) });
    }
    for (let count = 0; count < INTERRUPTIONS; count++) {
      const error = this.#try(restore, 2, random.below(400))?.value;
      if (error instanceof Error && !(error instanceof BackupError)) fail("a restore throws", error);
      // Whatever the interrupted process had begun ends, and its unsynced writes are torn.
      this.#queue.runFor(1000);
      disk.restart(random.seed());
    }
    this.run("a restore point cannot be restored", restore);
    disk.restart(random.seed());
    machine.rollBackTo({ disk });
    machine.start();
    this.#until("a restored node does not start", () => this.#cluster.readyNodes.length === 1);
    const replicas = () => this.#cluster.inspect(1)!.replicas.all();
    const open = () => replicas().find(({ lastStableOffset, replica }) => lastStableOffset !== replica.logEndOffset);
    demand(
      this.#queue.runUntil(() => open() === undefined, LIMIT_MS),
      "a restored transaction stays open",
      () => `${open()!.topic}-${open()!.key.partition}: ${JSON.stringify(open()!.replica.activeProducers())}`,
    );
  }

  /** Reads a topic as a read_committed consumer. Returns nothing if the topic does not exist. */
  read(topic: string): readonly FinalLog[] {
    const { image } = this.#cluster.inspect(1)!.metadata;
    const partitions = image.topics.get(image.topicIdByName.get(topic) ?? "")?.partitions.length;
    if (partitions === undefined) return [];
    return this.#call((client, onDone) => new LogReader({ ...client, topic, partitions, readCommitted: true, onDone }));
  }

  committedOffsets(group: string, topic: string, partitions: number): ReadonlyMap<number, number> {
    return this.#call((client, onDone) => new OffsetsReader({ ...client, group, topic, partitions, onDone }));
  }

  /** Whether the producer of one of the original's transactions can continue and commit it here. */
  commits(transaction: TransactionValue, topic: string): boolean {
    return this.#call((client, onDone) => new SurvivingProducer({ ...client, transaction, topic, onDone }));
  }

  #call<Result>(create: (client: ClientOptions, onDone: (result: Result) => void) => { start(): void }): Result {
    const id = `reader ${++this.#clients}`;
    const history = new History(this.#queue);
    const sockets = this.#network.sockets(`client-${this.#clients}`, UNGUARDED);
    const client = { id, queue: this.#queue, random: this.#streams.stream(id), sockets, history };
    const results: Result[] = [];
    create({ ...client, bootstrap: this.#cluster.bootstrap }, (result) => results.push(result)).start();
    this.#until("a restored node cannot be read", () => results.length > 0);
    const [report] = history.of("report");
    if (report !== undefined) throw new Violation(`in a restored node: ${report.name}`, report.detail);
    return results[0]!;
  }

  #try<Value>(taskOf: (bucket: Bucket) => Task<Value>, faultPercent: number, limitMs: number) {
    const scope = backupScope(this.#timers);
    const results: { readonly value: Value | Error }[] = [];
    const bucket = new Bucket(this.#store.client(this.#timers, faultPercent), this.#directory, REQUEST_TIMEOUT_MS);
    scope.runCatching(taskOf(bucket), (value) => results.push({ value }));
    this.#queue.runUntil(() => results.length > 0, limitMs);
    scope.close();
    return results[0];
  }

  #until(rule: string, holds: () => boolean): void {
    demand(this.#queue.runUntil(holds, LIMIT_MS), rule, () => `after ${LIMIT_MS} ms`);
  }
}

/** The directories of logs end with their partition. */
function syncAll(disk: SimDisk): null {
  for (const log of disk.list(DATA_DIR).filter((name) => /-\d+(\.|$)/.test(name))) {
    for (const name of disk.list(`${DATA_DIR}/${log}`)) {
      const file = disk.open(`${DATA_DIR}/${log}/${name}`, "open");
      file.datasyncNow();
      file.close();
    }
    disk.syncFolderNow(`${DATA_DIR}/${log}`);
  }
  disk.syncFolderNow(DATA_DIR);
  return null;
}

function fail(rule: string, error: unknown): never {
  throw new Violation(rule, (error as Error).stack ?? String(error));
}
