/** The last phase of a run with a backup: restores of the latest point, of an earlier one, and of one topic. */

import { listPoints, type PointName, planRestore, planVerification, verifyLogs } from "@chronik/backup";
import type { BackupOperations } from "@chronik/broker/internal";
import { type ResponseInputOf, ZERO_UUID } from "@chronik/kafka-protocol";
import {
  type BackupOutcomeInput,
  type createRestorePoint,
  type describeTopicRestore,
  LATEST_POINT,
  type restoreTopic as restoreTopicApi,
} from "@chronik/kafka-protocol/internal";
import { type Evidence, type FinalLog, type History, offsetExpiries } from "../../history/index.ts";
import { demand } from "../../invariants/index.ts";
import { type ClusterView, TOPIC } from "../cluster-view.ts";
import { lossEvidence } from "../loss-evidence.ts";
import { mayLoseRecords, type Plan } from "../plan.ts";
import type { SimWorld } from "../sim-world.ts";
import { TABLE_TOPIC } from "../workload.ts";
import type { DeletingClient } from "./deleting-client.ts";
import { checkPoint, differenceOf } from "./point-checks.ts";
import { RestoredCluster } from "./restored-cluster.ts";
import type { SimBackup } from "./sim-backup.ts";

const RESTORED_TOPIC = "restored";
/** Number of points that are read in full, in addition to those that are restored. */
const VERIFIED_POINTS = 3;

export interface RestoreContext {
  readonly plan: Plan;
  readonly world: SimWorld;
  readonly view: ClusterView;
  readonly history: History;
  /** The clients' topic at the end, as a read_committed consumer sees it. */
  readonly committedLogs: readonly FinalLog[];
  readonly expiry: Evidence["expiry"];
  readonly groupIds: readonly string[];
  /** Whether the metadata may have lost the commit of a point. */
  readonly wasRolledBack: boolean;
  readonly deleting: DeletingClient | undefined;
  until(rule: string, missing: () => string | null): void;
  read(topic: string, partitions: number, readCommitted?: boolean): readonly FinalLog[];
}

/** Returns the number of restored records. */
export function checkRestores(backup: SimBackup, context: RestoreContext): number {
  const { plan, world, view, committedLogs } = context;
  const table = view.partitionsOf(TABLE_TOPIC).length === 0 ? [] : context.read(TABLE_TOPIC, 1);
  const random = world.streams.stream("restores");
  const now = { takeOver: context.wasRolledBack, full: random.chance(0.3) } as const;
  let failures = 0;
  administer<ResponseInputOf<typeof createRestorePoint>>(
    context,
    "no complete restore point follows the faults",
    (operations, respond) => {
      operations.createRestorePoint({ ...now, id: `final ${failures}` }, (response) => {
        if (response.failure) failures++;
        respond(response);
      });
    },
    ({ timeMs = -1 }) => timeMs !== -1,
  );
  checkDeletedTopics(context);
  if (now.full && plan.knobs.backup?.localBytes !== undefined) {
    const logs = context.read(TOPIC, committedLogs.length, true);
    requireSame("a full backup changes a tiered topic", committedLogs, logs, false);
  }
  const directory = view.image!.backupHead!.replace(/points\/.*/, "");
  const source = { plan, store: backup.store, directory, nowMs: world.queue.nowMs };
  const copies = plan.knobs.backup?.localBytes !== undefined && random.chance(0.5);
  const latest = new RestoredCluster({ ...source, tiered: copies ? "copied" : "borrowed" });
  // A sweep may be running, but it removes a point from the catalog before its objects.
  const listed = latest.run("the points cannot be listed", (bucket) => listPoints(bucket));
  const points = listed.filter(({ object }) => !backup.store.deleted.has(backup.cutOf(object).key));
  for (let count = 0; count < VERIFIED_POINTS; count++) {
    const { object } = random.pick(points);
    const damage = latest.run("a retained point is damaged", function* (bucket) {
      const chosen = yield* planRestore(bucket, { object });
      const finals = points.filter((each) => count === 0 && each.finalOf !== undefined && each.object !== object);
      const { logs, problems } = yield* planVerification(chosen, finals);
      return [...problems, ...(yield* verifyLogs(chosen, logs, () => {})).map(({ message }) => message)];
    });
    demand(damage.length === 0, "a retained point is damaged", () => damage[0]!);
  }
  const complete = points.filter(({ isComplete }) => isComplete);
  const last = restore(latest, complete.at(-1)!, backup, context);
  requireSame("the latest restore point differs from the cluster", committedLogs, last, plan.knobs.compacted);
  requireSame("a restored table differs", table, latest.read(TABLE_TOPIC), true);
  checkFinalOffsets(latest, context);
  if (copies) {
    latest.becomeIndependent();
    requireSame("the copy of a restored topic differs", last, latest.read(TOPIC), false);
    checkRepair(latest, last);
  }
  const earlier = random.pick(complete);
  const tiered = random.pick(["downloaded", "borrowed"] as const);
  const logs = restore(new RestoredCluster({ ...source, tiered }), earlier, backup, context);
  restoreTopic(earlier, logs, backup, context);
  return [...last, ...logs].reduce((sum, { records }) => sum + records.length, 0);
}

/** Every deleted topic is purged in the end, and one that was restored has all that it had acknowledged. */
function checkDeletedTopics({ deleting, view, until, read }: RestoreContext): void {
  until("a deleted topic is not restored", () => deleting?.state ?? null);
  until("a deleted topic is not purged", () => {
    const deleted = [...(view.image?.deletedTopics?.values() ?? [])];
    // After a quorum recovery, a partition may have no replica left.
    return deleted.find(({ partitions }) => partitions.every(({ leader }) => leader >= 0))?.name ?? null;
  });
  for (const { name, partitions, records } of deleting?.restored ?? []) {
    const logs = read(name, partitions);
    const lost = records.find(
      ({ partition, offset, value }) =>
        !logs[partition]!.records.some((each) => each.offset === offset && each.value === value),
    );
    demand(lost === undefined, "a deleted topic is restored without an acknowledged record", () =>
      JSON.stringify(lost),
    );
  }
}

function restore(cluster: RestoredCluster, { object }: PointName, backup: SimBackup, context: RestoreContext) {
  const { plan, world, view, history } = context;
  const { deletions } = world.invariants;
  const topicId = view.image!.topicIdByName.get(TOPIC)!;
  cluster.start({ object });
  const logs = cluster.read(TOPIC);
  for (const { partition, nextOffset } of logs) {
    const { endOffset } = context.committedLogs[partition]!;
    demand(nextOffset >= endOffset, "a restored cluster reuses offsets", () => `from ${nextOffset}, not ${endOffset}`);
  }
  checkPoint({
    topic: TOPIC,
    logs,
    cut: backup.cutOf(object),
    history,
    isCompacted: plan.knobs.compacted,
    losses: lossEvidence(world.invariants, topicId),
    deletedOffset: (partition) => deletions.startOffset({ topicId, partition }),
  });
  // After a loss of records, the original has such offsets too.
  for (const group of logs.length === 0 || mayLoseRecords(plan.knobs) ? [] : context.groupIds) {
    for (const [partition, offset] of cluster.committedOffsets(group, TOPIC, logs.length)) {
      const { endOffset } = logs[partition]!;
      // Transactions commit a counter instead of a position.
      const isPosition = history.of("commit").some((commit) => commit.group === group && commit.generation >= 0);
      demand(!isPosition || offset <= endOffset, "a restored offset is beyond its log", () => `${group}: ${offset}`);
    }
  }
  checkSurvivors(cluster, backup.cutOf(object).untilMs, history);
  return logs;
}

/** After a repair, consumers receive exactly the records outside of the offsets that it has reported as lost. */
function checkRepair(cluster: RestoredCluster, logs: readonly FinalLog[]): void {
  const damage = cluster.damageSegment();
  if (damage === null) return;
  const [, , partition, name = ""] = damage.key.split("/");
  const [end = 0, base = 0] = name.split("-").map(Number);
  const expected = logs.map((log) => {
    const { lost = [] } = cluster.repair(log.partition, []);
    const gaps = lost.map(({ firstOffset = 0, endOffset = 0 }) => ({ firstOffset, endOffset }));
    const isInSegment = ({ firstOffset, endOffset }: (typeof gaps)[number]) =>
      partition === String(log.partition) && base <= firstOffset && endOffset <= end;
    demand(gaps.every(isInSegment), "a repair gives up records of intact segments", () =>
      JSON.stringify({ damage, gaps }),
    );
    if (gaps.length > 0) cluster.repair(log.partition, gaps);
    const { lost: left = [], repaired = [] } = cluster.repair(log.partition, []);
    demand(left.length + repaired.length === 0, "a repair leaves damage", () =>
      JSON.stringify({ damage, left, repaired }),
    );
    const isLost = ({ offset }: { offset: number }) =>
      gaps.some((gap) => gap.firstOffset <= offset && offset < gap.endOffset);
    return { ...log, records: log.records.filter((record) => !isLost(record)) };
  });
  const difference = differenceOf(expected, cluster.read(TOPIC), false);
  demand(difference === null, "a repair changes other records", () => `${difference}, after ${damage.text}`);
}

/** A producer that outlives the original must not commit, because what it wrote after the cut is lost. */
function checkSurvivors(cluster: RestoredCluster, cutMs: number, history: History): void {
  const begun = history.of("transaction").filter(({ invokedAtMs }) => invokedAtMs <= cutMs);
  for (const transaction of new Map(begun.map((each) => [each.transactionalId, each])).values()) {
    demand(!cluster.commits(transaction, TOPIC), "a transaction commits across a restore", () => transaction.name);
  }
}

/** The groups keep running, but have consumed everything, so their offsets can only have advanced or expired. */
function checkFinalOffsets(cluster: RestoredCluster, { plan, history, groupIds, expiry }: RestoreContext): void {
  const reads = history.of("committed").filter(({ type, generation }) => type === "ok" && generation === null);
  for (const group of mayLoseRecords(plan.knobs) ? [] : groupIds) {
    const restored = cluster.committedOffsets(group, TOPIC, plan.knobs.partitionCount);
    for (const [partition, offset] of restored) {
      const last = reads.findLast((read) => read.group === group && read.partition === partition);
      const expiries = offsetExpiries({ group, partition }, expiry);
      const hasExpired = expiries.some((one) => one.committedAtMs >= (last?.invokedAtMs ?? 0));
      const known = hasExpired && offset === -1 ? -1 : (last?.offset ?? -1);
      demand(offset >= known, "a committed offset is not restored", () => `${group}: ${offset} instead of ${known}`);
    }
  }
}

/** Restores the topic into the original cluster, through a crash, and compares it with the restore of the cluster. */
function restoreTopic(point: PointName, logs: readonly FinalLog[], backup: SimBackup, context: RestoreContext): void {
  const { plan, world } = context;
  if (logs.length === 0) return;
  const configs = { "retention.ms": "-1", "retention.bytes": "-1", "flush.messages": "1" };
  const all = { ...configs, "unclean.leader.election.enable": "false" };
  const request = {
    id: "",
    topic: TOPIC,
    name: RESTORED_TOPIC,
    allowPartial: false,
    recordsOnly: false,
    configs: Object.entries(all).map(([name, value]) => ({ name, value })),
    dryRun: false,
    merges: false,
  };
  let isExpired = false;
  world.invariants.deletions.restoring(RESTORED_TOPIC);
  const started = administer<ResponseInputOf<typeof restoreTopicApi>>(
    context,
    "the restore of a topic does not start",
    (operations, respond) => {
      isExpired ||= backup.store.deleted.has(backup.cutOf(point.object).key);
      operations.restoreTopic({ ...request, atMs: isExpired ? LATEST_POINT : point.timeMs }, respond);
    },
  );
  const random = world.streams.stream("restores");
  const victim = world.cluster.machine(random.pick(world.cluster.ids));
  world.queue.runFor(200 + random.below(100));
  victim.kill();
  world.queue.after(random.below(1000), () => victim.start());
  administer<ResponseInputOf<typeof describeTopicRestore>>(
    context,
    "the restore of a topic does not finish",
    (operations, respond) => operations.describeTopicRestore({ name: RESTORED_TOPIC, topicId: ZERO_UUID }, respond),
    ({ isDone }) => isDone === true,
  );
  // The point may have expired, or a clock that was set back may make another one the last before that time.
  if (started.timeMs !== point.timeMs) return;
  // The records before the seam are an exact copy, with their aborted transactions. After it, no consumer may get
  // those.
  const committed = context.read(RESTORED_TOPIC, logs.length, true);
  const read = context.read(RESTORED_TOPIC, logs.length).map((log, partition) => {
    const seamOffset =
      JSON.parse(context.view.partitionsOf(RESTORED_TOPIC)[partition]!.sealed?.index || "{}").seamOffset ?? 0;
    const copied = committed[partition]!.records.filter(({ offset }) => offset < seamOffset);
    return { ...log, records: [...copied, ...log.records.filter(({ offset }) => offset >= seamOffset)] };
  });
  const offsets = read.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0);
  demand(offsets === started.offsets, "a restored topic ends elsewhere", () => `${offsets} of ${started.offsets}`);
  for (const { partition, startOffset } of read) {
    demand(
      startOffset === logs[partition]!.startOffset,
      "a restored topic starts elsewhere",
      () => `at ${startOffset}`,
    );
  }
  requireSame("a restored topic differs from its restore point", logs, read, plan.knobs.compacted);
}

function requireSame(rule: string, ...logs: Parameters<typeof differenceOf>): void {
  const difference = differenceOf(...logs);
  demand(difference === null, rule, () => difference!);
}

/** Repeats a request, as the command line does, until its response is final. */
function administer<Response extends BackupOutcomeInput>(
  { world, until }: RestoreContext,
  rule: string,
  send: (operations: BackupOperations, respond: (response: Response) => void) => void,
  isFinal: (response: Response) => boolean = () => true,
): Response {
  const { cluster, queue } = world;
  let state = { sentMs: Number.NEGATIVE_INFINITY, text: "no response" };
  let final: Response | undefined;
  until(rule, () => {
    const [node] = cluster.readyNodes;
    if (final !== undefined) return null;
    // A node that is killed never responds.
    if (node === undefined || queue.nowMs < state.sentMs + 15_000) return state.text;
    state = { ...state, sentMs: queue.nowMs };
    cluster.simNode(node)!.post(() =>
      send(cluster.inspect(node)!.backup.service!.operations, (response) => {
        state = { sentMs: Number.NEGATIVE_INFINITY, text: JSON.stringify(response) };
        if (!response.failure && isFinal(response)) final = response;
      }),
    );
    return state.text;
  });
  return final!;
}
