import type { RaftError } from "@chronik/raft-core";
import { messageOf, RaftNodeError } from "./errors.ts";
import type { NodeId } from "./members.ts";
import type { Storage } from "./ports.ts";

/** Converts the error that stopped the message loop into one that says what to do. */
export function describeFailure(error: RaftError, id: NodeId, location: string): RaftNodeError {
  const { cause } = error;
  if (error.code === "RAFT_STATE_LOST") return rolledBack(id, location);
  if (error.code === "RAFT_STORAGE_FAILED") return storageFailure(cause, id, location);
  if (cause instanceof RaftNodeError)
    return cause.code === "storageFailed" ? storageFailure(cause, id, location) : cause;
  return new RaftNodeError("internal", `internal error: ${messageOf(cause ?? error)}`, { cause: error });
}

export function storageFailure(cause: unknown, id: NodeId, location: string): RaftNodeError {
  const advice = lacksSpace(cause)
    ? "Free disk space, and start the node again"
    : `If its data is corrupt, ${replacementAdvice(id)}`;
  return new RaftNodeError("storageFailed", `cannot use ${location}: ${messageOf(cause)}. ${advice}`, { cause });
}

export function lacksSpace(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return (
    ["ENOSPC", "EDQUOT", "EFBIG", "diskFull"].includes((error as NodeJS.ErrnoException).code ?? "") ||
    lacksSpace(error.cause)
  );
}

export function describeStalledLog(storage: Storage): string {
  const { location } = storage;
  if (storage.lacksSpace())
    return `the disk of ${location} is full, and the log cannot be written until you free space`;
  const problem = `a write to the log in ${location} is taking longer than an election timeout`;
  return `${problem}. Check the disk, and if it is merely slow, raise electionTimeoutMs`;
}

export function rolledBack(id: NodeId, location: string): RaftNodeError {
  const problem = `${location} is an older copy: it lacks what node ${id} had already acknowledged`;
  return new RaftNodeError("stateLost", `${problem}. Do not start it again; ${replacementAdvice(id)}`);
}

export function directoryDeleted(id: NodeId, location: string): RaftNodeError {
  const problem = `${location} or a part of it was deleted or moved while node ${id} was running`;
  return new RaftNodeError("storageFailed", `${problem}. If its data is lost, ${replacementAdvice(id)}`);
}

export function firstSnapshotFailure(cause: unknown): RaftNodeError {
  return new RaftNodeError("snapshotFailed", `cannot write the first snapshot: ${messageOf(cause)}`, { cause });
}

export function replacementAdvice(id: NodeId): string {
  return `start the node with an empty directory, and call replace(${JSON.stringify(id)}) on another node`;
}
