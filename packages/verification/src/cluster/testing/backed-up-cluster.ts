import { Backup, type BackupOptions, Bucket, backupScope, type ObjectStore } from "@chronik/backup";
import type { BackupHost } from "@chronik/broker/internal";
import { createTopics, deleteTopics, errorCodes, type RequestInputOf } from "@chronik/kafka-protocol";
import { createRestorePoint, describeTopicRestore, restoreTopic } from "@chronik/kafka-protocol/internal";
import type { ClusterKnobs } from "@chronik/simulator/internal";
import type { Task } from "@chronik/wal/internal";
import { expect } from "vitest";
import { SimStore } from "../../scenario/backup/sim-store.ts";
import { TestClient } from "./test-client.ts";
import { TestCluster } from "./test-cluster.ts";

const STORE = { ageMsMax: 0, retentionMs: 0, spanBytes: 0, fanOut: 0, latencyMs: 40, faultPercent: 0, outageMs: 0 };

/** A running cluster whose backup uses a store that the test can take down. */
export class BackedUpCluster {
  readonly world: TestCluster;
  readonly client: TestClient;
  readonly store: SimStore;
  /** What the backup services have logged. */
  readonly log: { readonly node: number; readonly level: string; readonly message: string }[] = [];
  /** The keys that the nodes have tried to read, in order. */
  readonly readKeys: string[] = [];
  /** Nodes read these at each start. */
  readonly knobs: { -readonly [Name in keyof ClusterKnobs]: ClusterKnobs[Name] };
  isStoreDown = false;
  #requestCount = 0;

  /**
   * @param options Null turns the backup off.
   * @param original The cluster whose disks are copied, and whose store is shared. Its copy has a network of its own.
   */
  constructor(options: Partial<BackupOptions> | null = {}, knobs: ClusterKnobs = {}, original?: BackedUpCluster) {
    const createBackup = options === null ? undefined : (host: BackupHost) => this.#createBackup(host, options);
    this.knobs = { ...knobs, createBackup };
    this.world = new TestCluster({
      seed: 1,
      knobs: this.knobs,
      ...(original && { seed: 2, queue: original.world.queue }),
    });
    this.store = original?.store ?? new SimStore(STORE, this.world.queue, this.world.streams.stream("object store"));
    for (const machine of original?.world.cluster.machines ?? []) {
      this.world.cluster.machine(machine.id).rollBackTo(machine.takeSnapshot());
    }
    this.world.startAll();
    this.client = new TestClient(this.world);
  }

  /** A node that serves clients. */
  get node(): number {
    return this.world.cluster.readyNodes[0]!;
  }

  get image() {
    return this.world.cluster.inspect(this.node)!.log.metadata.image;
  }

  /** Creates a topic with one partition, and returns its id. */
  create(name: string, brokerIds = [1, 2, 3], configs: Record<string, string> = {}): string {
    const topic = {
      name,
      numPartitions: -1,
      replicationFactor: -1,
      assignments: [{ partitionIndex: 0, brokerIds }],
      configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
    };
    const [created] = this.client.request(this.node, createTopics, { topics: [topic], timeoutMs: 5000 })!.topics;
    expect(created!.errorCode).toBe(errorCodes.NONE);
    this.world.queue.runFor(50);
    return created!.topicId;
  }

  delete(name: string): void {
    const response = this.client.request(this.node, deleteTopics, { topics: [{ name }], timeoutMs: 5000 });
    expect(response!.responses[0]!.errorCode).toBe(errorCodes.NONE);
  }

  /** Returns the messages of the findings of some kinds, from all nodes. */
  findings(kinds: RegExp): string[] {
    const { cluster } = this.world;
    const all = cluster.readyNodes.flatMap((node) => cluster.inspect(node)!.health.checks!.report().findings);
    return all.filter(({ kind }) => kinds.test(kind)).map(({ message }) => message);
  }

  /** Runs a task that reads the backup. Returns its result, or throws its error. */
  read<Value>(taskOf: (bucket: Bucket) => Task<Value>): Value {
    const { queue } = this.world;
    const timers = { set: queue.after.bind(queue), defer: (callback: () => void) => void queue.after(0, callback) };
    const directory = [...this.store.objects.keys()][0]!.replace(/\/.*/, "/");
    const results: (Value | Error)[] = [];
    const bucket = new Bucket(this.store.client(timers), directory);
    backupScope(timers).runCatching(taskOf(bucket), (result) => results.push(result));
    this.world.until(() => results.length > 0);
    if (results[0] instanceof Error) throw results[0];
    return results[0]!;
  }

  storePoint(flags: { readonly takeOver?: boolean } = {}): void {
    const request = { id: `${++this.#requestCount}`, ...flags };
    this.world.eventually(() => this.client.request(this.node, createRestorePoint, request)!.timeMs !== -1);
  }

  /** Repeats the request as the command line does, and waits for the restore if it starts one. */
  restore(topic: string, fields: RequestInputOf<typeof restoreTopic> = {}) {
    const request = { id: `${++this.#requestCount}`, topic, name: topic, ...fields };
    const send = () => this.client.request(this.node, restoreTopic, request)!;
    let response = send();
    this.world.eventually(() => {
      if (response.failure?.isTransient) response = send();
      return !response.failure?.isTransient;
    }, 120_000);
    if (response.failure === null && !request.dryRun) {
      this.world.eventually(() => this.client.request(this.node, describeTopicRestore, { name: request.name })!.isDone);
      this.world.queue.runFor(50);
    }
    return response;
  }

  #createBackup(host: BackupHost, options: Partial<BackupOptions>): Backup {
    const at = (level: string) => (message: string) => void this.log.push({ node: host.nodeId, level, message });
    const logger = { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
    const up = this.store.client(host.ports.timers);
    const fail = (done: (error: Error) => void) => up.list("", { after: "", limit: 1 }, () => done(new Error("down")));
    const store: ObjectStore = {
      url: up.url,
      put: (key, content, done) => (this.isStoreDown ? fail(done) : up.put(key, content, done)),
      get: (key, range, done) => {
        this.readKeys.push(key);
        return this.isStoreDown ? fail(done) : up.get(key, range, done);
      },
      list: (directory, page, done) => (this.isStoreDown ? fail(done) : up.list(directory, page, done)),
      delete: (key, done) => (this.isStoreDown ? fail(done) : up.delete(key, done)),
    };
    const onBug = (error: Error) => expect.fail(error.stack);
    const defaults = { ageMsMax: 60_000, retentionMs: 3_600_000, cacheBytes: 4_000_000, shutdownTimeoutMs: 5000 };
    return new Backup({ ...host, ports: { ...host.ports, logger } }, { ...defaults, ...options, store, onBug });
  }
}
