import {
  Backup,
  BackupError,
  BorrowingReader,
  Bucket,
  backupScope,
  claimRestore,
  planRestore,
  type RestoreChoice,
  restoreCluster,
} from "@chronik/backup";
import type { BrokerNodeInit, Timers } from "@chronik/broker";
import type { BackupHost } from "@chronik/broker/internal";
import type { RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";
import type { repairBackup } from "@chronik/kafka-protocol/internal";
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
import { TOPIC } from "../cluster-view.ts";
import type { Plan } from "../plan.ts";
import { sharePlanOf } from "../share-plan.ts";
import { clusterKnobs } from "../sim-world.ts";
import { backupOptions, REQUEST_TIMEOUT_MS } from "./sim-backup.ts";
import { SimStore } from "./sim-store.ts";

const CLUSTER_ID = "restored";
const DATA_DIR = "/data";
const LIMIT_MS = 120_000;
/** A restore is interrupted this often, and then left to finish. */
const INTERRUPTIONS = 3;

type RepairRequest = RequestOf<typeof repairBackup>;
type RepairResponse = ResponseInputOf<typeof repairBackup>;

export interface RestoreSource {
  readonly plan: Plan;
  readonly store: SimStore;
  /** The cluster's directory in the store. */
  readonly directory: string;
  readonly nowMs: number;
  /** What becomes of the tiered records: they are downloaded, read from the backup, or copied to a new backup. */
  readonly tiered: "downloaded" | "borrowed" | "copied";
}

/** A single node in a world of its own, which has nothing but the objects of a backup. */
export class RestoredCluster {
  readonly #queue = new EventQueue();
  readonly #streams: RandomStreams;
  readonly #network: SimNetwork;
  readonly #cluster: SimCluster;
  readonly #store: SimStore;
  readonly #directory: string;
  readonly #tiered: RestoreSource["tiered"];
  readonly #timers: Timers = {
    set: (delayMs, callback) => this.#queue.after(delayMs, callback),
    defer: (callback) => void this.#queue.after(0, callback),
  };
  #clients = 0;

  constructor({ plan, store, directory, nowMs, tiered }: RestoreSource) {
    this.#tiered = tiered;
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
    const broker = {
      ...knobs.broker,
      clusterId: CLUSTER_ID,
      logCleaner: null,
      retentionCheckIntervalMs: 10 * LIMIT_MS,
    };
    const optionsOf = ({ ports }: BackupHost) => backupOptions(plan.knobs.backup!, this.#store.client(ports.timers));
    const remote: Pick<BrokerNodeInit, "createBackup" | "createTierReader"> =
      tiered === "copied"
        ? { createBackup: (host) => new Backup(host, optionsOf(host)) }
        : { createTierReader: (host) => new BorrowingReader(host, optionsOf(host)) };
    this.#cluster = new SimCluster({
      streams,
      queue,
      network: this.#network,
      trace: new Trace({ clock: queue, keep: false }),
      knobs: { ...knobs, ...remote, broker, diskLatency: { syncMs: 0.1, syncJitterMs: 0 } },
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
  start(point: Pick<RestoreChoice, "object" | "atMs" | "allowPartial">): void {
    const machine = this.#cluster.machine(1);
    const random = this.#streams.stream("restore");
    const uuid = () => Array.from({ length: 32 }, () => random.below(16).toString(16)).join("");
    const disk = new SimDisk({ complete: (callback) => this.#timers.set(0.1, callback) });
    const { directoryId } = openDataDir(disk, DATA_DIR, { below: (bound) => random.below(bound), uuid });
    const journal = { fileBytes: 32 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 };
    const choice = { ...point, downloadsTiered: this.#tiered === "downloaded" };
    const clock = machine.clock.ofProcess();
    const claimant = {
      clusterId: CLUSTER_ID,
      host: "simulated",
      clock,
      random: { below: (bound: number) => random.below(bound), uuid },
    };
    function* restore(bucket: Bucket): Task {
      const node = { nodeId: 1, directoryId, incarnation: uuid() };
      const target = {
        disk,
        dataDir: DATA_DIR,
        node,
        clock,
        decompression: RUN_LENGTH_CODEC,
        journal,
      };
      const plan = yield* planRestore(bucket, choice);
      const claims = yield* claimRestore(plan, claimant);
      yield* restoreCluster(plan, { ...target, claims, sync: (done) => done(syncAll(disk)) });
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
    const replicas = () => this.#cluster.inspect(1)!.services.replicas.all();
    const open = () => replicas().find(({ lastStableOffset, replica }) => lastStableOffset !== replica.logEndOffset);
    demand(
      this.#queue.runUntil(() => open() === undefined, LIMIT_MS),
      "a restored transaction stays open",
      () => `${open()!.topic}-${open()!.key.partition}: ${JSON.stringify(open()!.replica.activeProducers())}`,
    );
  }

  /** Waits through a crash until the node's status no longer names the original backup, and then deletes that. */
  becomeIndependent(): void {
    const machine = this.#cluster.machine(1);
    this.#queue.runFor(this.#streams.stream("restore").below(1000));
    machine.kill();
    machine.start();
    this.#store.heal();
    const kinds = () => Array.from(this.#cluster.inspect(1)!.backup.service!.findings(), ({ kind }) => kind);
    const borrows = () => kinds().some((kind) => kind === "borrowedRecords" || kind === "neededBackup");
    const isHeld = () => [...this.#store.objects.keys()].some((key) => key.startsWith(`${this.#directory}holds/`));
    for (let waitedMs = 0; this.#cluster.readyNodes.length === 0 || borrows(); waitedMs += 500) {
      demand(waitedMs < 5 * LIMIT_MS, "a restored node keeps depending on the backup", () => `after ${waitedMs} ms`);
      const isExposed = this.#cluster.readyNodes.length > 0 && kinds().includes("borrowedRecords") && !isHeld();
      demand(!isExposed, "a restored node borrows records without a hold", () => kinds().join());
      this.#queue.runFor(500);
    }
    this.#until("a restored node keeps its hold", () => !isHeld());
    const points = [...this.#store.objects].filter(
      ([key]) => !key.startsWith(this.#directory) && key.includes("/points/"),
    );
    for (const [key, { bytes }] of points) {
      const point = this.#store.objects.get(key.replace(/points\/.*/, Buffer.from(bytes).toString().trim()));
      const isDependent = Buffer.from(point?.bytes ?? []).includes(`${this.#directory.slice(0, -1)} `);
      demand(!isDependent, "a hold is released although a restore point needs it", () => key);
    }
    for (const key of this.#store.objects.keys()) if (key.startsWith(this.#directory)) this.#store.objects.delete(key);
  }

  /** Damages one segment of the node's own backup. Returns what was done, or null if there is none. */
  damageSegment(): { readonly key: string; readonly text: string } | null {
    const random = this.#streams.stream("damage");
    const { objects } = this.#store;
    const { topicIdByName } = this.#cluster.inspect(1)!.log.metadata.image;
    const keys = [...objects.keys()].filter((key) => key.includes(`/segments/${topicIdByName.get(TOPIC)}/`));
    if (keys.length === 0) return null;
    const key = random.pick(keys);
    const { bytes, sinceMs } = objects.get(key)!;
    const [kind, position] = [random.pick(["delete", "flip", "flip", "truncate"]), random.below(bytes.length)];
    const damaged = kind === "flip" ? bytes.with(position, bytes[position]! ^ 1) : bytes.slice(0, position);
    if (kind === "delete") objects.delete(key);
    else objects.set(key, { bytes: damaged, sinceMs });
    // Otherwise the cache would supply every block.
    const machine = this.#cluster.machine(1);
    machine.kill();
    machine.start();
    this.#until("a restored node does not start", () => this.#cluster.readyNodes.length === 1);
    return { key: key.slice(key.indexOf("segments/")), text: `${kind} ${key} at ${position} of ${bytes.length}` };
  }

  /** Sends a request of `chronik backup repair` until it is done. */
  repair(partition: number, gaps: RepairRequest["gaps"]): RepairResponse {
    const assembly = this.#cluster.inspect(1)!;
    const { metadata } = assembly.log;
    const backup = assembly.backup.service;
    const topicId = metadata.image.topicIdByName.get(TOPIC)!;
    const request = { id: `repair ${++this.#clients}`, topicId, partition, dryRun: false, gaps, lostBackups: [] };
    let last: RepairResponse | undefined;
    for (let waitedMs = 0; last?.isDone !== true; waitedMs += 100) {
      demand(waitedMs < 5 * LIMIT_MS && last?.failure?.isTransient !== false, "a repair fails", () =>
        JSON.stringify(last),
      );
      const respond = (response: RepairResponse) => {
        last = response;
      };
      this.#cluster.simNode(1)!.post(() => backup!.operations.repairBackup(request, respond));
      this.#queue.runFor(100);
    }
    return last;
  }

  /**
   * Reads a topic as a read_committed consumer. Returns nothing if the topic does not exist. Each log's `endOffset` is
   * the end of the restored records, and `nextOffset` that of the gap after them.
   */
  read(topic: string): readonly (FinalLog & { readonly nextOffset: number })[] {
    const { image } = this.#cluster.inspect(1)!.log.metadata;
    const images = image.topics.get(image.topicIdByName.get(topic) ?? "")?.partitions;
    if (images === undefined) return [];
    const reader = { topic, partitions: images.length, readCommitted: true };
    const logs = this.#call<readonly FinalLog[]>((client, onDone) => new LogReader({ ...client, ...reader, onDone }));
    return logs.map((log) => {
      const { firstOffset, endOffset } = images[log.partition]!.restoreGaps!.at(-1)!;
      demand(log.endOffset >= endOffset, "a restored log ends within its gap", () => `${log.endOffset}`);
      return { ...log, endOffset: firstOffset + log.endOffset - endOffset, nextOffset: endOffset };
    });
  }

  topicsWithLosses(): string[] {
    const topics = [...this.#cluster.inspect(1)!.log.metadata.image.topics.values()];
    return topics.filter(({ partitions }) => partitions.some(({ losses }) => losses)).map(({ name }) => name);
  }

  /** Returns the offsets as they are stored, once the node responds with them or with the end of their gap. */
  committedOffsets(group: string, topic: string, partitions: number): ReadonlyMap<number, number> {
    const fetched = this.#call<ReadonlyMap<number, number>>(
      (client, onDone) => new OffsetsReader({ ...client, group, topic, partitions, onDone }),
    );
    const assembly = this.#cluster.inspect(1)!;
    const { metadata } = assembly.log;
    const groups = assembly.groups.coordinator;
    const stored = new Map(groups.storedGroups()).get(group)?.offsets.get(topic);
    const images = metadata.image.topics.get(metadata.image.topicIdByName.get(topic) ?? "")?.partitions;
    return new Map(
      Array.from(fetched, ([partition, offset]) => {
        const gap = images?.[partition]?.restoreGaps?.at(-1);
        const isInGap = gap !== undefined && offset >= gap.firstOffset;
        demand(!isInGap || offset >= gap.endOffset, "an offset within a gap is fetched", () => `${group}: ${offset}`);
        return [partition, isInGap ? stored!.get(partition)!.offset : offset];
      }),
    );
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
