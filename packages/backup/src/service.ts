import {
  type BackupHost,
  type BackupService,
  type BackupStatus,
  command,
  createFinding,
  type Finding,
} from "@chronik/broker/internal";
import type { Scope } from "@chronik/wal/internal";
import { Coordinator } from "./controller/coordinator.ts";
import { Departures } from "./departures.ts";
import { LastPoint } from "./last-point.ts";
import { type PeerRequest, REPAIR_ADVICE } from "./messages.ts";
import { withOneTopic } from "./named-topic.ts";
import { BackupNode } from "./node.ts";
import { Operations } from "./operations.ts";
import type { NodePlace } from "./ownership/moves.ts";
import { Ownership } from "./ownership/ownership.ts";
import type { ObjectStore } from "./ports.ts";
import { Repairs } from "./repair/repairs.ts";
import { Searches } from "./restore/searches.ts";
import { TopicRestorer } from "./restore/topic-restorer.ts";
import type { SearchResult } from "./restore/topic-search.ts";
import { Sealer } from "./sealed/sealer.ts";
import { type BackupSettings, DEFAULT_TUNING } from "./settings.ts";
import { VerifiedRemoval } from "./tiering/local-removal.ts";
import { StoreProbe } from "./tiering/store-probe.ts";
import { Tier } from "./tiering/tier.ts";
import { Uploader } from "./upload/uploader.ts";

export interface BackupOptions
  extends Pick<BackupSettings, "ageMsMax" | "retentionMs" | "cacheBytes">,
    Partial<typeof DEFAULT_TUNING> {
  readonly store: ObjectStore;
  /** Default: the node's data is temporary, so it places no holds and is never taken for a copy. */
  readonly place?: NodePlace | undefined;
  /** `remote.backup.shutdown.timeout.ms`. Default: 0, so that no last restore point is stored. */
  readonly shutdownTimeoutMs?: number;
  /** Called with an unexpected error. Default: it is logged. */
  readonly onBug?: (error: Error) => void;
}

/** The backup service of one node. */
export class Backup implements BackupService {
  readonly tier: Tier;
  readonly operations: Operations;
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #sealer: Sealer;
  readonly #repairs: Repairs;
  readonly #uploader: Uploader;
  readonly #restorer: TopicRestorer;
  readonly #searches: Searches<SearchResult>;
  readonly #probe: StoreProbe;
  readonly #departures: Departures;
  readonly #lastPoint: LastPoint;
  readonly #ownership: Ownership;
  #coordinator: Coordinator | null = null;
  #isController = false;
  /** When the service started, by the monotonic clock; null while it is not running. */
  #startedMs: number | null = null;
  /** When this node last joined the live nodes or left them, by the monotonic clock. */
  #livenessChangedMs = Number.NEGATIVE_INFINITY;
  #isStopped = false;

  constructor(host: BackupHost, { store, place, onBug, shutdownTimeoutMs = 0, ...given }: BackupOptions) {
    const log = (error: Error) => host.ports.logger.error("internal error in the backup", { error });
    const handle = (request: PeerRequest) => this.#handle(request);
    this.#node = new BackupNode({
      host,
      store,
      settings: {
        ...DEFAULT_TUNING,
        ...given,
        get retentionMs() {
          return host.backupRetentionMs() ?? given.retentionMs;
        },
      },
      handle,
      onBug: onBug ?? log,
    });
    this.#scope = this.#node.createScope();
    this.#sealer = new Sealer(this.#node);
    this.#uploader = new Uploader(this.#node, this.#sealer);
    const removal = new VerifiedRemoval(this.#node, this.#sealer);
    this.tier = new Tier(this.#node, this.#scope, removal);
    this.#repairs = new Repairs(this.#node, this.#scope, this.#sealer, this.tier);
    this.#restorer = new TopicRestorer(this.#node, this.#sealer);
    this.#searches = new Searches(host.ports.timers, onBug ?? log);
    this.#probe = new StoreProbe(this.#node, this.#scope);
    this.#departures = new Departures(this.#node, this.#scope, this.#uploader);
    this.#lastPoint = new LastPoint(this.#node, shutdownTimeoutMs, () => this.#uploader.coveredMs, this.#departures);
    this.#ownership = new Ownership(this.#node, this.#scope, { hasStore: true, place });
    this.operations = new Operations({
      ownership: this.#ownership,
      node: this.#node,
      scope: this.#scope,
      restorer: this.#restorer,
      searches: this.#searches,
      isRunning: () => this.#startedMs !== null,
    });
  }

  start(): void {
    if (!this.#isStopped) this.#ownership.start(() => this.#run());
  }

  #run(): void {
    const { host } = this.#node;
    this.#startedMs = host.ports.clock.monotonicMs();
    for (const topicId of host.image().topics.keys()) this.#restorer.topicChanged(topicId);
    this.#sealer.start(this.#scope);
    this.controllerChanged(this.#isController);
  }

  stop(): void {
    this.#isStopped = true;
    this.#startedMs = null;
    this.controllerChanged(false);
    this.#scope.close();
    this.#uploader.stop();
    this.#restorer.stop();
    this.#searches.stop();
  }

  storeLastPoint(done: (failure: string | null) => void): ((reason: string) => void) | null {
    return this.#startedMs === null ? null : this.#lastPoint.store(done);
  }

  controllerChanged(isController: boolean): void {
    this.#isController = isController;
    this.#coordinator?.stop();
    const isActive = isController && this.#startedMs !== null;
    this.#ownership.controllerChanged(isActive);
    this.#coordinator = isActive ? new Coordinator(this.#node, this.#ownership) : null;
  }

  livenessChanged(): void {
    this.#livenessChangedMs = this.#node.host.ports.clock.monotonicMs();
  }

  topicsChanged(topicIds: readonly string[]): void {
    if (this.#startedMs !== null) for (const topicId of topicIds) this.#restorer.topicChanged(topicId);
    const { deletedTopics } = this.#node.host.image();
    if (topicIds.some((topicId) => deletedTopics?.has(topicId))) this.#coordinator?.deletionChanged();
  }

  handlePeer(request: string, respond: (response: string) => void): void {
    respond(JSON.stringify(this.#handle(JSON.parse(request) as PeerRequest)));
  }

  status(): BackupStatus {
    const { host, head, bucket, settings, stats } = this.#node;
    const { clock } = host.ports;
    const { coveredMs } = this.#uploader;
    const headAgeMs = head?.isComplete ? Math.max(0, clock.nowMs() - head.timeMs) : -1;
    const ageMs = Math.round(coveredMs === null ? headAgeMs : clock.monotonicMs() - coveredMs);
    return { location: bucket.location, ageMs, ageMsMax: settings.ageMsMax, ...stats, ...this.tier.reads.stats };
  }

  *findings(): Iterable<Finding> {
    if (this.#startedMs === null) return;
    yield* this.#restorer.findings();
    yield* this.tier.findings();
    yield* this.#sealer.findings();
    yield* this.#ownership.findings();
    const damage = this.#coordinator?.damage;
    if (damage) {
      const advice =
        "check remote.storage.url, and that a directory is mounted; find out what changes the bucket, such as a " +
        `lifecycle rule; put the objects back if you can, and otherwise ${REPAIR_ADVICE}`;
      const commands = [command("backup", "repair")];
      yield createFinding("corruptBackup", {
        isLocal: true,
        message: `the backup is damaged: ${damage}`,
        advice,
        commands,
      });
    }
    const finalDamage = this.#coordinator?.finalDamage;
    if (finalDamage) {
      yield createFinding("corruptBackup", {
        isLocal: true,
        message: `the backup is damaged in ${finalDamage.message}`,
        advice: `put the object back; if it is lost for good, delete ${finalDamage.url} to give up the deleted topic`,
        commands: [command("backup", "verify")],
      });
    }
    const sweepProblem = this.#coordinator?.sweepProblem;
    if (sweepProblem) {
      yield createFinding("lateBackup", {
        isLocal: true,
        message: `expired data stays in the backup: ${sweepProblem}`,
        advice: "remove that cause, and allow the nodes to delete objects; the next attempt is within ten minutes",
      });
    }
    const nowMs = this.#node.host.ports.clock.monotonicMs();
    const { ageMs, ageMsMax } = this.status();
    if (nowMs - this.#startedMs <= ageMsMax || (ageMs >= 0 && ageMs <= ageMsMax)) return;
    // A node that was frozen or cut off has missed the rounds, and learns the real age from the next one.
    const isContacted = nowMs - Math.max(this.#uploader.contactMs, this.#livenessChangedMs) <= ageMsMax;
    // The controller reports for all nodes that hear from it.
    if (isContacted && this.#coordinator === null) return;
    // The metadata names only the latest point, so a node that has restarted does not know the last complete one.
    const unknown = this.#node.head === null ? "has no restore point" : "has a partial latest restore point";
    const state = ageMs < 0 ? unknown : `is ${Math.round(ageMs / 1000)} s behind`;
    const silence = `node ${this.#node.host.nodeId} receives no requests from the controller, which may be waiting for the store`;
    const reason = this.#coordinator === null ? silence : (this.#uploader.problem ?? "the upload is in progress");
    yield createFinding("lateBackup", {
      isLocal: true,
      ...withOneTopic(`the backup ${state}: ${reason}`),
      commands: [command("backup", "now")],
      advice:
        "remove that cause; all nodes must respond promptly and write to the same remote.storage.url, and all " +
        "partitions must be online, with min.insync.replicas after a change of leader",
    });
  }

  #handle(request: PeerRequest): object {
    if (this.#startedMs === null) return { error: "it is starting or stopping", isTransient: true };
    if (request.kind === "restoreProgress") return this.#restorer.localProgress(request.topicId);
    if (request.kind === "stopping") return this.#departures.handle(request);
    if (request.kind === "listHolds") {
      this.#ownership.refreshHolds();
      return {};
    }
    if (request.kind === "probe") return this.#probe.handle();
    if (request.kind === "repair") return this.#repairs.handle(request);
    if (request.kind !== "now") return this.#uploader.handle(request);
    return this.#coordinator?.request(request) ?? { error: "no controller is ready", isTransient: true };
  }
}
