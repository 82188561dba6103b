/** The rules for what a node knows about its own disk. */
import type { NodeId } from "@chronik/raft-core";
import { CorruptionError } from "@chronik/wal";
import type { DropNote } from "@chronik/wal/internal";
import { command, createFinding, type Finding } from "../finding.ts";
import type { Partition } from "../partitions/index.ts";
import {
  type CorruptJournal,
  type CorruptReplica,
  NO_INTACT_SOURCE,
  type StorageFinding,
} from "../partitions/index.ts";

export interface LocalNode {
  readonly self: NodeId;
  readonly dataDir: string;
}

export function describeCorruption(finding: StorageFinding, node: LocalNode): Finding {
  return finding.kind === "replica" ? describeReplica(finding, node) : describeJournal(finding, node);
}

function describeJournal({ file }: CorruptJournal, { self }: LocalNode): Finding {
  return createFinding("corruptJournal", {
    isLocal: true,
    message: `a file that node ${self} needs for its next start is corrupt: ${file}`,
    advice:
      `keep node ${self} running until it has rewritten the file. If it logs "cannot rewrite", resolve the reason, ` +
      "such as a full disk. It retries every minute; wait for that",
    commands: [command("status", "--wait", "2m")],
  });
}

function describeReplica(replica: CorruptReplica, node: LocalNode): Finding {
  const { topic, partition, offset, obstacle, isOnlyCopy, replicas } = replica;
  const name = `${topic}-${partition}`;
  const message = `the replica of ${name} on node ${node.self} is corrupt at offset ${offset}`;
  const remedy = isOnlyCopy ? dropCorrupt(name, node, replicas) : { advice: automaticRepair(obstacle) };
  return createFinding("corruptReplica", { isLocal: true, topic, message, ...remedy });
}

function automaticRepair(obstacle: string | null): string {
  if (obstacle === null) return "it is being repaired from another replica";
  const advice = `it is repaired automatically once this is resolved: ${obstacle}`;
  if (obstacle !== NO_INTACT_SOURCE) return advice;
  return (
    `${advice}. If all replicas are corrupt, add one with chronik partitions move: it copies each batch from a ` +
    "replica that can read it. If that replica keeps starting over, drop the batches of one with chronik log repair"
  );
}

/** Only a note, like a data directory that is filling up. */
export function describeLowJournalDisk({ self }: LocalNode): Finding {
  return createFinding("lowJournalDisk", {
    isLocal: true,
    message: `the journal device of node ${self} is filling up`,
    advice: "delete other files on that device, enlarge it, or change journal.dir and restart the node",
  });
}

/** Finds the logs from which `chronik log repair --drop-corrupt` has removed records. */
export function checkDrops(self: number, read: () => readonly DropNote[]): Finding[] {
  const dropped = (message: string, advice: string) =>
    createFinding("droppedRecords", { isLocal: true, message, advice });
  try {
    return read().map(({ name, path }) =>
      dropped(
        `a repair has dropped records of ${name} on node ${self}`,
        `${path} on that node lists their offsets. Delete that file to acknowledge the loss`,
      ),
    );
  } catch (error) {
    const message = `node ${self} cannot tell whether a repair has dropped records: ${(error as Error).message}`;
    return [dropped(message, "make that directory readable for the node")];
  }
}

/** Describes a new or rebuilt replica that has stopped copying. */
export function describePause({ topic, key }: Pick<Partition, "topic" | "key">, { self }: LocalNode): Finding {
  return createFinding("pausedCopy", {
    isLocal: true,
    topic,
    message: `the replica of ${topic}-${key.partition} on node ${self} has stopped copying: the disk is almost full`,
    advice: `free disk space on node ${self}, and it continues. So does an unclean election that waits for it`,
  });
}

/** Describes a replica that is out of service: quarantined because of corruption, or offline after an I/O error. */
export function describeFault(
  { topic, image }: Pick<Partition, "topic" | "image">,
  fault: Error,
  node: LocalNode,
): Finding {
  const { self, dataDir } = node;
  const name = `${topic}-${image.partition}`;
  const isCorrupt = fault instanceof CorruptionError;
  const message = `the replica of ${name} on node ${self} ${isCorrupt ? "is quarantined" : "failed"}: ${fault.message}`;
  const failed = (remedy: Pick<Finding, "advice"> & Partial<Pick<Finding, "commands">>) =>
    createFinding("failedReplica", { isLocal: true, topic, message, ...remedy });
  if (isCorrupt && image.replicas.length > 1 && image.replicas.every((each) => image.failed?.includes(each))) {
    return failed({
      advice:
        `all replicas have failed. Stop node ${self}, and run this on its host to see which offsets are lost. Repeat ` +
        `it with --yes --accept-loss on node ${image.isr[0]}, which was in sync last, and start that node. If the ` +
        "partition still has no leader, run an unclean election then; before that, it would give up all records " +
        "after the corruption. Records that only the others have end up in their stray directories; in a compacted " +
        "topic, save them first with chronik log dump --records",
      commands: [command("log", "repair", dataDir, "--partition", name, "--drop-corrupt")],
    });
  }
  if (image.isr.some((other) => other !== self)) {
    return failed({
      advice: "it is rebuilt automatically once another replica leads; if this persists, check the disk",
    });
  }
  if (!isCorrupt) return failed({ advice: `repair the disk of node ${self}, and restart the node` });
  if (image.replicas.length === 1) return failed(dropCorrupt(name, node, image.replicas));
  return failed({
    advice: `no other replica is in sync. Stop node ${self}, and run this on its host to see the options and their loss`,
    commands: [command("log", "repair", dataDir, "--partition", name)],
  });
}

function dropCorrupt(
  name: string,
  { self, dataDir }: LocalNode,
  replicas: readonly NodeId[],
): Pick<Finding, "advice" | "commands"> {
  const next =
    replicas.length === 1
      ? "repeat it with --yes to drop them. An internal topic also requires --accept-loss"
      : "compare that with the other nodes that report this partition. Repeat it with --yes --accept-loss on one " +
        "node whose lost offsets are also lost on all others";
  return {
    advice:
      `no other replica has that record. Stop node ${self}, and run this on its host to see which offsets are ` +
      `lost; ${next}`,
    commands: [command("log", "repair", dataDir, "--partition", name, "--drop-corrupt")],
  };
}
