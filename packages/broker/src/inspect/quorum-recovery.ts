/**
 * Recovers the metadata quorum after a majority of voters is permanently lost: a stopped node becomes the only voter
 * and keeps its whole log (`unsafelyRecoverQuorum`). The excluded nodes keep the desired role of voter,
 * whichever data directory they return with.
 *
 * The log is replaced by a snapshot whose counters lie beyond anything the lost voters may have committed
 * (`advance-counters.ts`).
 */

import {
  type Entry,
  encodeConfiguration,
  inspectSurvivor,
  type LogMirror,
  type NodeId,
  type RecoveryRefusal,
  type RecoveryReport,
  type Survivor,
  unsafelyRecoverQuorum,
} from "@chronik/raft-core";
import type { Defer, Disk, Timers } from "@chronik/wal";
import { arrayOf, checkFunction, checkName, checkNodeId } from "../checks.ts";
import { configurationInNodeIds, directoryOf, inNodeIds, openRaftLog } from "../controller/index.ts";
import type { MetadataImage, SetDesiredRole, TopicImage } from "../metadata/index.ts";
import {
  encodeProposal,
  encodeSnapshot,
  isHeld,
  LEVELS,
  lastStoredImage,
  raftIdOf,
  withPrecautionaryHold,
} from "../metadata/index.ts";
import { advanceCounters } from "./advance-counters.ts";
import { checkRecoveryTarget } from "./check-arguments.ts";
import { storedRaftLog } from "./stored-metadata.ts";

/** The data directory of a stopped node. */
export interface RecoveryTarget {
  readonly disk: Disk;
  readonly dataDir: string;
  readonly nodeId: NodeId;
}

/** What a surviving node holds, and what a recovery would do. */
export interface RecoveryPlan {
  /** For comparison with other survivors (`rankSurvivors`). */
  readonly survivor: Survivor;
  readonly report: RecoveryReport;
  /** The cluster instance id ({@link MetadataImage.clusterInstanceId}); null if there is none. */
  readonly clusterInstanceId: string | null;
  readonly topicCount: number;
  /** The feature level, if it is held after the recovery. */
  readonly heldLevel?: number;
  /** The other nodes that `chronik start --nodes` runs on this node's machine. */
  readonly sameMachine: readonly NodeId[];
  /**
   * Partitions (`topic-partition`) for which this node, or one of `intactNodes`, has every acknowledged record according
   * to this node's metadata.
   */
  readonly complete: readonly string[];
  /** Partitions whose local replica may lack records. */
  readonly behind: readonly string[];
  /** Partitions without a local replica. */
  readonly elsewhere: readonly string[];
  /** Partitions of deleted topics that wait for the backup, and whose last records may be on other nodes only. */
  readonly deleted?: readonly string[];
}

/**
 * Describes a recovery without changing anything. The node must be stopped.
 *
 * @param intactNodes Other nodes that keep their data directories, and whose replicas therefore count as local.
 * @throws CorruptionError if the Raft journal is corrupt.
 * @throws RaftLogError or MetadataError if its contents are invalid.
 */
export function planRecovery(
  target: RecoveryTarget,
  intactNodes: readonly NodeId[] = [],
): RecoveryPlan | { readonly refusal: RecoveryRefusal } {
  const { disk, nodeId } = target;
  checkNodeId(nodeId, "target.nodeId");
  arrayOf(checkNodeId)(intactNodes, "intactNodes");
  checkName(target.dataDir, "dataDir");
  const log = storedRaftLog(disk, target.dataDir);
  // A recovery commits the whole log.
  const image = lastStoredImage(log);
  const result = recover(log, image, nodeId);
  if (!result.ok) return { refusal: result.reason };
  const survivor = inspectSurvivor({ id: nodeId, log });
  const { clusterInstanceId = null, topics } = image;
  const machineOf = (id: NodeId) => image.nodes.get(id)?.machine ?? id;
  const sameMachine = [...image.nodes.keys()].filter((id) => id !== nodeId && machineOf(id) === machineOf(nodeId));
  const partitions = partitionsOf(topics.values(), [nodeId, ...intactNodes]);
  const { behind, elsewhere } = partitionsOf(image.deletedTopics?.values() ?? [], [nodeId, ...intactNodes]);
  const deleted = [...behind, ...elsewhere];
  const held = isHeld(withPrecautionaryHold(image)) && { heldLevel: Math.max(image.featureLevel, LEVELS.oldest) };
  return {
    survivor,
    report: result.report,
    clusterInstanceId,
    topicCount: topics.size,
    sameMachine,
    ...held,
    ...partitions,
    ...(deleted.length > 0 && { deleted }),
  };
}

/**
 * Performs the recovery that {@link planRecovery} describes. Calls `done` once it is durable or has failed.
 *
 * @param target.incarnation A new UUID.
 */
export function recoverQuorum(
  target: RecoveryTarget & {
    readonly incarnation: string;
    readonly defer: Defer;
    readonly timers: Timers;
  },
  done: (error: Error | null) => void,
): void {
  checkRecoveryTarget(target, "target");
  checkFunction(done, "done");
  const { disk, nodeId, incarnation, defer, timers } = target;
  const { dataDir } = target;
  checkName(dataDir, "dataDir");
  const stored = storedRaftLog(disk, dataDir);
  const image = lastStoredImage(stored);
  const result = recover(stored, image, nodeId);
  if (!result.ok) throw new Error(`cannot recover from this log: ${result.reason}`);
  const { report } = result;
  const { term } = report;
  const advanced = withPrecautionaryHold(advanceCounters(image, report.configurationIndex));
  const index = advanced.appliedIndex;
  const others = { votersOutgoing: [], learners: [], learnersNext: [], witnesses: [], autoLeave: false };
  const configuration = encodeConfiguration({ voters: [raftIdOf(nodeId)], ...others });
  // No applied request has to be remembered: after the index gap, every earlier proposal has expired.
  const snapshot = { index, term, configuration, data: encodeSnapshot({ image: advanced, appliedRequests: [] }) };
  const entries = roleChangesOf(image, report).map((command, at): Entry => {
    const requestId = { proposer: nodeId, incarnation, sequence: at + 1 };
    // Every release has this command, and the one that wrote the log must still be able to open it.
    const data = encodeProposal({ requestId, basisIndex: index, command }, Math.min(image.featureLevel, LEVELS.oldest));
    return { index: index + 1 + at, term, kind: "command", data };
  });
  const log = openRaftLog({ disk, directory: `${dataDir}/raft`, defer, timers, onFailure: () => {} });
  log.append({ compaction: { snapshot }, entries, hardState: { term, vote: 0, commit: index } }, (error) => {
    if (error === null) return log.close(done);
    log.abandon();
    done(error);
  });
}

function recover(log: LogMirror, image: MetadataImage, id: NodeId): ReturnType<typeof unsafelyRecoverQuorum> {
  // A log without a configuration belongs to a cluster whose initial voters have only just registered.
  const result = unsafelyRecoverQuorum({ id: raftIdOf(id), voters: Array.from(image.nodes.keys(), raftIdOf), log });
  if (!result.ok) return result;
  const { excludedVoters, previousConfiguration } = result.report;
  const report = {
    ...result.report,
    id,
    previousConfiguration: configurationInNodeIds(previousConfiguration),
    excludedVoters: inNodeIds(excludedVoters),
  };
  return { ...result, report };
}

/** Omits nodes that an operator has demoted or removed. */
function roleChangesOf(
  image: MetadataImage,
  { excludedVoters, previousConfiguration }: RecoveryReport,
): SetDesiredRole[] {
  return excludedVoters.flatMap((nodeId): SetDesiredRole[] => {
    if ((image.desiredRoles.get(nodeId)?.role ?? "voter") !== "voter") return [];
    const directoryId = directoryOf(previousConfiguration, image, nodeId) ?? "unknown";
    return [{ kind: "setDesiredRole", nodeId, directoryId, role: "voter" }];
  });
}

function partitionsOf(
  topics: Iterable<TopicImage>,
  nodes: readonly NodeId[],
): Pick<RecoveryPlan, "complete" | "behind" | "elsewhere"> {
  const found = { complete: [] as string[], behind: [] as string[], elsewhere: [] as string[] };
  for (const { name, partitions } of topics) {
    for (const { partition, replicas, isr, elr = [], failed = [] } of partitions) {
      const holdsAll = nodes.some((id) => (isr.includes(id) || elr.includes(id)) && !failed.includes(id));
      const where = holdsAll ? "complete" : nodes.some((id) => replicas.includes(id)) ? "behind" : "elsewhere";
      found[where].push(`${name}-${partition}`);
    }
  }
  return found;
}
