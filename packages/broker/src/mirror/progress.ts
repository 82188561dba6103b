/** Collects from the leaders how far the mirror partitions have come. */
import { array, bool, errorCodes, int32, int64, string, uuid } from "@chronik/kafka-protocol";
import { mapTasks, type Scope, type Task, wait } from "@chronik/wal/internal";
import type { ReplicaServices } from "../partitions/index.ts";
import { type PeerHandler, peerHandler, peerMessage, peerRequest, sendPeerRequest } from "../peers/index.ts";
import { syncMetadata } from "./commit.ts";
import { attempt, MirrorError } from "./error.ts";
import type { MirrorSource } from "./ports.ts";
import type { RecordCopier } from "./records/record-copier.ts";
import type { MirrorTopic } from "./settings.ts";

export interface PartitionProgress {
  readonly topicId: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
  /** See `operations/mirror.ts` in `@chronik/kafka-protocol`. */
  readonly lagOffsets: number;
  readonly lagMs: number;
  /** Why the last attempt failed, and for how long attempts have. */
  readonly problem: string | null;
  readonly failingMs: number;
}

interface NodeProgress {
  readonly hasSource: boolean;
  readonly damagedTopics: string[];
  readonly partitions: readonly PartitionProgress[];
}

/** The progress of a cluster. */
export interface Progress {
  /** Returns undefined if the partition has no leader, or if its leader has not responded. */
  of(topic: MirrorTopic, partition: number): PartitionProgress | undefined;
  /** The nodes whose configuration defines no source. */
  readonly nodesWithoutSource: readonly number[];
  /** With `mustBeCurrent`, the topics with a corrupt replica or with records that a repair has dropped. */
  readonly damagedTopics: readonly string[];
}

const MIRROR_PROGRESS = peerRequest(
  "mirrorProgress",
  peerMessage("MirrorProgressRequest", {
    /** Whether the node must first apply all committed metadata. */
    mustBeCurrent: bool(),
  }),
  peerMessage("MirrorProgressResponse", {
    hasSource: bool(),
    damagedTopics: array({ of: string() }),
    partitions: array({
      of: {
        topicId: uuid(),
        partition: int32(),
        leaderEpoch: int32(),
        highWatermark: int64(),
        logEndOffset: int64(),
        lagOffsets: int64(),
        lagMs: int64(),
        problem: string({ nullable: true }),
        failingMs: int64(),
      },
    }),
  }),
);

export class ProgressExchange {
  readonly peerHandler: PeerHandler;
  readonly #services: ReplicaServices;
  readonly #copier: RecordCopier;
  readonly #hasSource: boolean;
  readonly #findDamage: () => string[];
  #scope: Scope | null = null;

  constructor(
    services: ReplicaServices,
    copier: RecordCopier,
    source: MirrorSource | undefined,
    findDamage: () => string[],
  ) {
    this.#findDamage = findDamage;
    this.#services = services;
    this.#copier = copier;
    this.#hasSource = source !== undefined;
    this.peerHandler = peerHandler(MIRROR_PROGRESS, {
      timers: services.ports.timers,
      handle: ({ mustBeCurrent }, respond) =>
        this.#scope?.run(this.#report(mustBeCurrent), (own) => respond({ ...own, partitions: [...own.partitions] })),
    });
  }

  /** Responds to other nodes until the scope is closed. */
  serve(scope: Scope): void {
    this.#scope = scope;
    scope.onEnd(() => this.peerHandler.stop());
  }

  /** Returns the partitions that this node leads. */
  local(): PartitionProgress[] {
    const ageOf = (timeMs: number) => Math.max(0, Math.ceil(this.#services.ports.clock.nowMs() - timeMs));
    return this.#copier.copies().map(({ partition, leaderEpoch, lagOffsets, currentAtMs, problem }) => ({
      topicId: partition.key.topicId,
      partition: partition.key.partition,
      leaderEpoch,
      highWatermark: partition.highWatermark,
      logEndOffset: partition.replica.logEndOffset,
      lagOffsets,
      lagMs: currentAtMs === null ? -1 : ageOf(currentAtMs),
      problem: problem?.message ?? null,
      failingMs: problem === null ? 0 : ageOf(problem.sinceMs),
    }));
  }

  /** Asks all live nodes. A report counts only if it is from the current leader epoch. */
  *collect({ mustBeCurrent = false } = {}): Task<Progress> {
    const { image, options } = this.#services;
    const nodes = [...image().nodes.values()].filter(({ fenced }) => !fenced).map(({ nodeId }) => nodeId);
    const reports = yield* mapTasks(nodes, nodes.length, (node) =>
      attempt(node === options.nodeId ? this.#report(mustBeCurrent) : this.#ask(node, mustBeCurrent)),
    );
    const all = reports.flatMap((report) => (report instanceof MirrorError ? [] : report.partitions));
    const byEpoch = new Map(all.map((each) => [`${each.topicId} ${each.partition} ${each.leaderEpoch}`, each]));
    const { topics } = image();
    return {
      of: ({ topicId }, partition) =>
        byEpoch.get(`${topicId} ${partition} ${topics.get(topicId)?.partitions[partition]?.leaderEpoch}`),
      damagedTopics: [
        ...new Set(reports.flatMap((report) => (report instanceof MirrorError ? [] : report.damagedTopics))),
      ],
      nodesWithoutSource: nodes.filter((_, at) => "hasSource" in reports[at]! && !reports[at].hasSource),
    };
  }

  *#report(mustBeCurrent: boolean): Task<NodeProgress> {
    const isOutdated = mustBeCurrent && (yield* attempt(syncMetadata(this.#services))) instanceof MirrorError;
    const damagedTopics = mustBeCurrent ? this.#findDamage() : [];
    return { hasSource: this.#hasSource, damagedTopics, partitions: isOutdated ? [] : this.local() };
  }

  #ask(node: number, mustBeCurrent: boolean): Task<NodeProgress> {
    const { addressOf, ports, image } = this.#services;
    return wait((done) => {
      const address = addressOf(node);
      const fail = (reason: string) => done(new MirrorError(`node ${node}: ${reason}`, errorCodes.REQUEST_TIMED_OUT));
      if (address === undefined) return fail("its address is not known");
      const sender = { ...ports, featureLevel: image().featureLevel };
      sendPeerRequest(MIRROR_PROGRESS, sender, address, { mustBeCurrent }, (result) =>
        result instanceof Error ? fail(result.message) : done(result),
      );
    });
  }
}

export { totalLag } from "@chronik/kafka-protocol/internal";
