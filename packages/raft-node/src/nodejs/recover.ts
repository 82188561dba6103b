import { randomInt } from "node:crypto";
import { resolve } from "node:path";
import { unsafelyRecoverQuorum } from "@chronik/raft-core";
import { checkKeys, flag, show } from "../checks.ts";
import { RaftNodeError } from "../errors.ts";
import { type NodeId, nodeIdOf } from "../members.ts";
import { appendDurably, type Storage } from "../ports.ts";
import { isNodeDirectory, openDirectory } from "./node-directory.ts";

/** The options of {@link unsafelyRecoverRaftNode}. */
export interface RecoverOptions {
  readonly id: NodeId;
  /** The directory of a stopped survivor. */
  readonly directory: string;
  /** Only reports the end of the log, so that survivors can be compared. */
  readonly dryRun?: boolean | undefined;
}

/** The end of a survivor's log. The best survivor has the highest `lastTerm`, and then the highest `lastIndex`. */
export interface SurvivorLog {
  readonly lastTerm: number;
  readonly lastIndex: number;
}

/**
 * Makes a stopped node the only member of a new group, after a majority of the old group's directories was lost. The
 * node keeps its state, and applies its whole log at the next start.
 *
 * **Commands that only other nodes had are lost, even if they were acknowledged.** Never start the other directories
 * again: a majority of them would continue as the old group.
 */
export async function unsafelyRecoverRaftNode(options: RecoverOptions): Promise<SurvivorLog> {
  checkKeys(options, "the options of unsafelyRecoverRaftNode", ["id", "directory", "dryRun"]);
  const id = nodeIdOf(options.id);
  const isDryRun = flag(options.dryRun, "dryRun");
  if (typeof options.directory !== "string" || !isNodeDirectory(options.directory)) {
    throw new RaftNodeError("directoryInvalid", `${show(options.directory)} is not the directory of a node`);
  }
  const storage = await openDirectory(resolve(options.directory), id);
  try {
    const lastIndex = storage.log.lastIndex();
    const lastTerm = storage.log.term(lastIndex)!;
    if (!isDryRun) await recover(storage, id);
    return { lastTerm, lastIndex };
  } finally {
    await storage.close();
  }
}

async function recover(storage: Storage, id: NodeId): Promise<void> {
  const { log, storageId, location } = storage;
  const result = unsafelyRecoverQuorum({ id: storageId, voters: [], log });
  if (!result.ok) {
    if (result.reason === "soleVoter") return;
    throw new RaftNodeError("changeRejected", `node ${id} is not a member according to ${location}; use another node`);
  }
  // A state on disk may have commands that the log lacks, whose indexes will be used again.
  storage.setNotes({});
  // A new group id keeps the nodes of the old group from becoming peers, or from removing this one.
  storage.join({ id: randomInt(1, 2 ** 31), joinedAtIndex: result.report.configurationIndex });
  await appendDurably(log, result.write);
}
