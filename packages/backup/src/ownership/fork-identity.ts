/**
 * Forks of one cluster inherit its instance id, and an operator may give them the same cluster id. Each therefore draws
 * an instance id of its own, which names its backup directory and its holds. Its nodes are forked separately, so they
 * agree on that id in the metadata log, before any of them uses a store.
 */
import { type Scope, sleep, type Task } from "@chronik/wal/internal";
import { INSTANCE_ID_LENGTH, lastPointOf } from "../bucket/catalog.ts";
import { forkNoteOf } from "../bucket/fork-note.ts";
import { BackupError } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { changeNote } from "./notes.ts";

const RETRY_MS = 200;

/**
 * Calls `done` once the node knows the names that its cluster has in stores. Only a fork's first start has to wait.
 *
 * @param forkId See `NodePlace.forkId`.
 */
export function whenIdentified(node: BackupNode, scope: Scope, forkId: string | undefined, done: () => void): void {
  const { host } = node;
  if (forkId === undefined || forkNoteOf(host.image(), host.clusterId)?.forkIds.includes(forkId)) done();
  else scope.run(identify(node, forkId), done);
}

function* identify(node: BackupNode, forkId: string): Task {
  // A proposal fails while there is no controller, which has its own finding, or if another node's has come first.
  while ((yield* attempt(recordFork(node, forkId))) instanceof BackupError) yield* sleep(RETRY_MS);
}

function* recordFork(node: BackupNode, forkId: string): Task {
  const { host } = node;
  const { clusterId } = host;
  yield* node.syncMetadata();
  const known = forkNoteOf(host.image(), clusterId);
  // A fork that has begun its backup under an earlier version keeps that directory.
  if (known === undefined && lastPointOf(clusterId, host.image()) !== null) return;
  const instanceId = known?.instanceId ?? host.ports.random.uuid().slice(0, INSTANCE_ID_LENGTH);
  const forkIds = [...new Set(known?.forkIds).add(forkId)];
  yield* changeNote(node, "fork", "", () => ({ clusterId, instanceId, forkIds }));
}
