import {
  type BackupHost,
  type BackupService,
  type BackupStatus,
  command,
  type Finding,
  problem,
  topicNamed,
} from "@chronik/broker/internal";
import type { Scope, Task } from "@chronik/wal/internal";
import { timeText } from "./bucket/catalog.ts";
import { Coordinator } from "./controller/coordinator.ts";
import { hasCode, rejected } from "./error.ts";
import { type AdminRequest, type PeerRequest, REPAIR_ADVICE, type TopicRestorePlan } from "./messages.ts";
import { withOneTopic } from "./named-topic.ts";
import { BackupNode } from "./node.ts";
import type { ObjectStore } from "./ports.ts";
import type { FoundTopic } from "./restore/find-topic.ts";
import { Searches } from "./restore/searches.ts";
import { TopicRestorer } from "./restore/topic-restorer.ts";
import { beginTopicRestore } from "./restore/topic-source.ts";
import { type BackupSettings, DEFAULT_TUNING } from "./settings.ts";
import { StoreProbe } from "./tiering/store-probe.ts";
import { Tier } from "./tiering/tier.ts";
import { Uploader } from "./upload/uploader.ts";

/** The maximum number of requests of each kind that are in progress. */
const ADMIN_REQUESTS_MAX = 16;

export interface BackupOptions
  extends Pick<BackupSettings, "ageMsMax" | "retentionMs" | "cacheBytes">,
    Partial<typeof DEFAULT_TUNING> {
  readonly store: ObjectStore;
  /** Called with an unexpected error. Default: it is logged. */
  readonly onBug?: (error: Error) => void;
}

/** The backup service of one node. */
export class Backup implements BackupService {
  readonly tier: Tier;
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #uploader: Uploader;
  readonly #restorer: TopicRestorer;
  readonly #searches: Searches<FoundTopic>;
  readonly #probe: StoreProbe;
  #coordinator: Coordinator | null = null;
  #isController = false;
  /** When the service started, by the monotonic clock; null while it is not running. */
  #startedMs: number | null = null;
  #isStopped = false;
  readonly #adminRequests = { now: 0, restoreStatus: 0, restoreTopic: 0 };

  constructor(host: BackupHost, { store, onBug, ...given }: BackupOptions) {
    const log = (error: Error) => host.ports.logger.error("internal error in the backup", { error });
    const handle = (request: PeerRequest) => this.#handle(request);
    this.#node = new BackupNode({
      host,
      store,
      settings: { ...DEFAULT_TUNING, ...given },
      handle,
      onBug: onBug ?? log,
    });
    this.#scope = this.#node.createScope();
    this.#uploader = new Uploader(this.#node);
    this.tier = new Tier(this.#node, this.#scope, () => this.#uploader.fullRound);
    this.#restorer = new TopicRestorer(this.#node);
    this.#searches = new Searches(host.ports.timers, onBug ?? log);
    this.#probe = new StoreProbe(this.#node, this.#scope);
  }

  start(): void {
    if (this.#isStopped) return;
    const { host } = this.#node;
    this.#startedMs = host.ports.clock.monotonicMs();
    for (const topicId of host.image().topics.keys()) this.#restorer.topicChanged(topicId);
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

  controllerChanged(isController: boolean): void {
    this.#isController = isController;
    this.#coordinator?.stop();
    this.#coordinator = isController && this.#startedMs !== null ? new Coordinator(this.#node) : null;
  }

  topicsChanged(topicIds: readonly string[]): void {
    if (this.#startedMs !== null) for (const topicId of topicIds) this.#restorer.topicChanged(topicId);
  }

  handlePeer(request: string, respond: (response: string) => void): void {
    respond(JSON.stringify(this.#handle(JSON.parse(request) as PeerRequest)));
  }

  handleAdmin(text: string, respond: (result: { response: string; change?: string }) => void): void {
    const request = parseAdminRequest(text);
    let attempted: string | undefined;
    const fail = (error: string, isTransient = false, isInProgress?: true) =>
      respond({
        response: JSON.stringify({ error, isTransient, isInProgress }),
        ...(attempted && { change: `attempted ${attempted}` }),
      });
    if (request === null) return fail("the request is malformed, or this version does not support it");
    if (this.#startedMs === null) return fail("the node is starting or stopping", true);
    const { kind } = request;
    if (this.#adminRequests[kind] >= ADMIN_REQUESTS_MAX) return fail("too many requests are in progress", true);
    this.#adminRequests[kind]++;
    const onAttempt = (change: string) => {
      attempted = change;
    };
    this.#scope.runCatching(this.#administer(request, onAttempt), (result) => {
      this.#adminRequests[kind]--;
      if (hasCode(result, "IN_PROGRESS")) return fail(result.message, true, true);
      if (result instanceof Error) return fail(this.#node.describe(result), hasCode(result, "CLUSTER_UNAVAILABLE"));
      respond({ response: JSON.stringify(result.response), ...(result.change && { change: result.change }) });
    });
  }

  status(): BackupStatus {
    const { host, head, bucket, settings, stats } = this.#node;
    const { clock } = host.ports;
    const { coveredMs } = this.#uploader;
    const headAgeMs = head?.isComplete ? Math.max(0, clock.nowMs() - head.timeMs) : -1;
    const ageMs = Math.round(coveredMs === null ? headAgeMs : clock.monotonicMs() - coveredMs);
    return { location: bucket.location, ageMs, ageMsMax: settings.ageMsMax, ...stats };
  }

  *findings(): Iterable<Finding> {
    if (this.#startedMs === null) return;
    yield* this.#restorer.findings();
    yield* this.tier.findings();
    const damage = this.#coordinator?.damage;
    if (damage) {
      const advice =
        "check remote.storage.url, and that a directory is mounted; find out what changes the bucket, such as a " +
        `lifecycle rule, and upload the records again; if tiered records are lost, ${REPAIR_ADVICE}`;
      const commands = [command("backup", "now", "--full")];
      yield problem("corruptBackup", { isLocal: true, message: `the backup is damaged: ${damage}`, advice, commands });
    }
    const sweepProblem = this.#coordinator?.sweepProblem;
    if (sweepProblem) {
      yield problem("lateBackup", {
        ...{ isLocal: true, message: `expired data stays in the backup: ${sweepProblem}` },
        advice: "allow the nodes to delete objects, or repair the backup; the next attempt is within ten minutes",
      });
    }
    const nowMs = this.#node.host.ports.clock.monotonicMs();
    const { ageMs, ageMsMax } = this.status();
    if (nowMs - this.#startedMs <= ageMsMax || (ageMs >= 0 && ageMs <= ageMsMax)) return;
    const isContacted = nowMs - this.#uploader.contactMs <= ageMsMax;
    // The controller reports for all nodes that hear from it.
    if (isContacted && this.#coordinator === null) return;
    // The metadata names only the latest point, so a node that has restarted does not know the last complete one.
    const unknown = this.#node.head === null ? "has no restore point" : "has a partial latest restore point";
    const state = ageMs < 0 ? unknown : `is ${Math.round(ageMs / 1000)} s behind`;
    const silence = `node ${this.#node.host.nodeId} receives no requests from the controller`;
    const reason = this.#coordinator === null ? silence : (this.#uploader.problem ?? "the upload is in progress");
    yield problem("lateBackup", {
      ...{ isLocal: true, ...withOneTopic(`the backup ${state}: ${reason}`), commands: [command("backup", "now")] },
      advice:
        "remove that cause; all partitions must be online, with min.insync.replicas after a change of leader, and " +
        "every node must write to the same remote.storage.url",
    });
  }

  #handle(request: PeerRequest): object {
    if (this.#startedMs === null) return { error: "it is starting or stopping", isTransient: true };
    if (request.kind === "restoreProgress") return this.#restorer.localProgress(request.topicId);
    if (request.kind === "probe") return this.#probe.handle();
    if (request.kind !== "now") return this.#uploader.handle(request);
    return this.#coordinator?.request(request) ?? { error: "no controller is ready", isTransient: true };
  }

  /** @param onAttempt Receives a change that may take effect although the request fails. */
  *#administer(
    request: AdminRequest,
    onAttempt: (change: string) => void,
  ): Task<{ readonly response: object; readonly change?: string | false }> {
    const node = this.#node;
    if (request.kind === "now") {
      const response = yield* node.ask(node.host.controllerId(), request);
      const flags = `${request.full ? " --full" : ""}${request.takeOver ? " --take-over" : ""}`;
      return { response, change: response.isNew === true && `backup now${flags}` };
    }
    if (request.kind === "restoreTopic") {
      const configs = Object.entries(request.configs).map(([name, value]) => `, ${name}=${value}`);
      const changeOf = ({ timeMs }: TopicRestorePlan) =>
        `restore of topic ${request.topic} of ${timeText(timeMs)} as ${request.name}${configs.join("")}`;
      const response = yield* beginTopicRestore(node, this.#searches, request, (plan) => onAttempt(changeOf(plan)));
      return { response, change: !request.dryRun && changeOf(response) };
    }
    yield* node.syncMetadata();
    const topic = topicNamed(node.host.image(), request.name);
    // A client may have created another topic of that name.
    if (topic === undefined || topic.topicId !== (request.topicId ?? topic.topicId)) {
      throw rejected(`topic ${request.name} was deleted`);
    }
    return { response: { ...(yield* this.#restorer.progress(topic.topicId)), isDone: topic.restore === undefined } };
  }
}

function parseAdminRequest(text: string): AdminRequest | null {
  let request: AdminRequest | null;
  try {
    request = JSON.parse(text) as AdminRequest | null;
  } catch {
    return null;
  }
  const isText = (value: unknown) => typeof value === "string";
  if (request?.kind === "now") return isText(request.id) ? request : null;
  if (request?.kind === "restoreStatus") return isText(request.name) ? request : null;
  if (request?.kind !== "restoreTopic") return null;
  const texts = [request.topic, request.name, ...Object.values(request.configs ?? [null])];
  return texts.every(isText) && Math.abs(request.atMs ?? 0) <= 8.64e15 ? request : null;
}
