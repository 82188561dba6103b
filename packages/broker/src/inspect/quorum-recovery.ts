/**
 * What is done to the log of a stopped node when a majority of the voters is gone for good: it becomes the only voter, with all that it has
 * (`unsafelyRecoverQuorum`, ADR 9). Beside that, the log gets the wish that those who lost their votes are to be voters again, whatever data
 * folder they come back with.
 *
 * The log is replaced by a snapshot whose counters lie beyond anything the lost voters may have committed
 * (`advance-counters.ts`). A snapshot needs no new command, so this works at every feature level.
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
import { folderOf } from "../cluster/quorum/folder-of.ts";
import { configurationInNodeIds, inNodeIds } from "../cluster/raft/raft-group.ts";
import { openRaftLog } from "../cluster/raft/raft-log.ts";
import type { SeatNode } from "../metadata/command.ts";
import { LEVELS } from "../metadata/feature-level.ts";
import type { MetadataImage } from "../metadata/image.ts";
import { encodeProposal } from "../metadata/proposal-codec.ts";
import { raftIdOf } from "../metadata/raft-id.ts";
import { encodeSnapshot } from "../metadata/snapshot-codec.ts";
import { advanceCounters } from "./advance-counters.ts";
import { storedImages, storedRaftLog } from "./stored-metadata.ts";

/** The data folder of a node that is stopped. */
export interface RecoveryPlace {
  readonly disk: Disk;
  readonly dataFolder: string;
  readonly nodeId: NodeId;
}

/** What a survivor holds, and what becomes of it. */
export interface RecoveryPlan {
  /** To be compared with other survivors (`rankSurvivors`). */
  readonly survivor: Survivor;
  readonly report: RecoveryReport;
  /** See {@link MetadataImage.birth}; null where the cluster has none. */
  readonly birth: string | null;
  readonly topicCount: number;
  /** Partitions, as `topic-partition`, of which this node has everything that was acknowledged, as far as it knows. */
  readonly complete: readonly string[];
  /** Of which it has a replica that may lack something. */
  readonly behind: readonly string[];
  /** Of which it has none. */
  readonly elsewhere: readonly string[];
}

/**
 * Says what a recovery would do, and changes nothing. The node must be stopped.
 *
 * @throws as `storedRaftLog` and `storedImages` do.
 */
export function planRecovery(place: RecoveryPlace): RecoveryPlan | { readonly refusal: RecoveryRefusal } {
  const { disk, dataFolder, nodeId } = place;
  const log = storedRaftLog(disk, dataFolder);
  const image = lastImage(log);
  const result = recover(log, image, nodeId);
  if (!result.ok) return { refusal: result.reason };
  const survivor = inspectSurvivor({ id: nodeId, log });
  const { birth = null, topics } = image;
  return { survivor, report: result.report, birth, topicCount: topics.size, ...partitionsOf(image, nodeId) };
}

/**
 * Does what {@link planRecovery} says. `done` is called once, when that is durable or could not be written.
 *
 * @param incarnation Of nobody else: a new UUID.
 */
export function recoverQuorum(
  place: RecoveryPlace & { readonly incarnation: string; readonly defer: Defer; readonly timers: Timers },
  done: (error: Error | null) => void,
): void {
  const { disk, dataFolder, nodeId, incarnation, defer, timers } = place;
  const stored = storedRaftLog(disk, dataFolder);
  const image = lastImage(stored);
  const result = recover(stored, image, nodeId);
  if (!result.ok) throw new Error(`this log cannot be recovered from: ${result.reason}`);
  const { report } = result;
  const { term } = report;
  const advanced = advanceCounters(image, report.configurationIndex);
  const index = advanced.appliedIndex;
  const others = { votersOutgoing: [], learners: [], learnersNext: [], witnesses: [], autoLeave: false };
  const configuration = encodeConfiguration({ voters: [raftIdOf(nodeId)], ...others });
  // No applied request has to be remembered: after the index gap, every earlier proposal has expired.
  const snapshot = { index, term, configuration, data: encodeSnapshot({ image: advanced, appliedRequests: [] }) };
  const seats = seatsOf(image, report).map((command, at): Entry => {
    const requestId = { proposer: nodeId, incarnation, sequence: at + 1 };
    const data = encodeProposal({ requestId, basisIndex: index, command });
    return { index: index + 1 + at, term, kind: "command", data };
  });
  const log = openRaftLog({ disk, folder: `${dataFolder}/raft`, defer, timers, onFailure: () => {} });
  log.append({ compaction: { snapshot }, entries: seats, hardState: { term, vote: 0, commit: index } }, (error) => {
    if (error === null) return log.close(done);
    log.abandon();
    done(error);
  });
}

function recover(log: LogMirror, image: MetadataImage, id: NodeId): ReturnType<typeof unsafelyRecoverQuorum> {
  // A log that names no members is of a cluster whose founders have only just registered.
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

/** With all of the log: it counts from then on. */
function lastImage(log: LogMirror): MetadataImage {
  let last: MetadataImage | undefined;
  for (const image of storedImages(log)) last = image;
  return last!;
}

/** Those that somebody has demoted or removed are left out. */
function seatsOf(image: MetadataImage, { excludedVoters, previousConfiguration }: RecoveryReport): SeatNode[] {
  if (image.featureLevel < LEVELS.operations) return [];
  return excludedVoters.flatMap((nodeId): SeatNode[] => {
    if ((image.seats.get(nodeId)?.role ?? "voter") !== "voter") return [];
    const directoryId = folderOf(previousConfiguration, image, nodeId) ?? "unknown";
    return [{ kind: "seatNode", nodeId, directoryId, role: "voter" }];
  });
}

function partitionsOf(
  { topics }: MetadataImage,
  nodeId: NodeId,
): Pick<RecoveryPlan, "complete" | "behind" | "elsewhere"> {
  const found = { complete: [] as string[], behind: [] as string[], elsewhere: [] as string[] };
  for (const { name, partitions } of topics.values()) {
    for (const { partition, replicas, isr, elr = [], failed = [] } of partitions) {
      const holdsAll = (isr.includes(nodeId) || elr.includes(nodeId)) && !failed.includes(nodeId);
      const where = holdsAll ? "complete" : replicas.includes(nodeId) ? "behind" : "elsewhere";
      found[where].push(`${name}-${partition}`);
    }
  }
  return found;
}
