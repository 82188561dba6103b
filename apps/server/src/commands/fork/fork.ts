/**
 * `chronik fork`: turns copies of data directories into a separate cluster by changing their cluster id. Nodes compare
 * that id in every handshake, so the copy and the original reject each other whatever addresses they have.
 *
 * The id is stored only in `meta.properties`, which is replaced atomically. After an interruption each directory has
 * either the old id or the new one, and running the command again finishes the rest.
 */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { META_FILE, type MetaProperties, writeMetaProperties } from "@chronik/broker/internal";
import { type ConfirmOptions, confirm, type Output } from "@chronik/cli";
import { existingDirectory } from "@chronik/common";
import type { DirectoryLock } from "../../data-dir/directory-lock.ts";
import { lockDirectory, requireMeta } from "../storage/stopped-node.ts";
import { claimForFork } from "./fork-claims.ts";

export interface ForkFlags {
  readonly clusterId: string;
  readonly yes?: true;
}

/** The directories cannot be forked as requested. Nothing was changed. */
export class ForkRejectedError extends Error {
  override readonly name = "ForkRejectedError";
  readonly code = "FORK_REJECTED";
}

interface LockedDirectory {
  readonly path: string;
  readonly meta: MetaProperties;
  readonly lock: DirectoryLock;
}

/**
 * Locks and validates all directories, asks for confirmation, then gives each the new id. Returns the exit code.
 *
 * @throws UsageError, ForkRejectedError, or the file system's error.
 */
export async function forkCluster(
  paths: readonly string[],
  flags: ForkFlags,
  output: Output,
  asking: ConfirmOptions = {},
): Promise<number> {
  const { clusterId } = flags;
  const dataDirs = new Set(paths.flatMap((path) => withNestedNodes(realpathSync(existingDirectory(path)))));
  // Before locking, which creates files in the directory.
  for (const path of dataDirs) requireMeta(path);
  const advice = "run chronik fork on a copy of it";
  const locks = new Map<string, DirectoryLock>();
  try {
    for (const path of dataDirs) locks.set(path, await lockDirectory(path, ForkRejectedError, advice));
    const directories = Array.from(locks, ([path, lock]) => ({ path, lock, meta: requireMeta(path) }));
    validate(directories, clusterId);
    const changed = directories.filter(({ meta }) => meta.clusterId !== clusterId);
    if (changed.length > 0) {
      const names = changed.map(({ path, meta }) => `${path} (node ${meta.nodeId} of cluster ${meta.clusterId})`);
      const question = `Permanently change the cluster id of ${names.join(", ")} to ${clusterId}?`;
      await confirm(question, flags, { ...asking, proceedsInScripts: true });
    }
    const rename = () => {
      for (const directory of directories) output.line(forkDirectory(directory, clusterId));
    };
    for (const line of await claimForFork([...dataDirs], clusterId, rename)) output.line(line);
  } finally {
    for (const lock of locks.values()) await lock.release();
  }
  output.line(
    `Start the copy with cluster.id=${clusterId} and its own addresses in listeners, advertised.listeners, ` +
      "controller.quorum.voters and controller.quorum.bootstrap.servers.",
  );
  return 0;
}

/** With `chronik.nodes`, the data directories of a machine's other nodes are inside that of its first node. */
function withNestedNodes(path: string): string[] {
  const parent = join(path, "nodes");
  const nested = existsSync(parent) ? readdirSync(parent).map((name) => join(parent, name)) : [];
  return [path, ...nested.filter((directory) => existsSync(join(directory, META_FILE)))];
}

function validate(directories: readonly LockedDirectory[], clusterId: string): void {
  const originals = new Set<string>();
  for (const { path, meta } of directories) {
    const original = meta.clusterId === clusterId ? (meta.forkedFrom ?? clusterId) : meta.clusterId;
    if (original === clusterId || meta.forkedFrom === clusterId) {
      throw new ForkRejectedError(
        `${clusterId} is the id of the cluster that ${path} was copied from; choose a different --cluster-id`,
      );
    }
    originals.add(original);
  }
  if (originals.size > 1) {
    throw new ForkRejectedError(
      `the directories belong to different clusters (${[...originals].join(", ")}); fork one cluster at a time`,
    );
  }
}

/** Returns the line to print for the directory. */
function forkDirectory({ path, meta, lock }: LockedDirectory, clusterId: string): string {
  if (meta.clusterId === clusterId) return `${path}: node ${meta.nodeId} already belongs to cluster ${clusterId}`;
  lock.requireHeld();
  writeMetaProperties(path, { ...meta, clusterId, forkedFrom: meta.clusterId });
  return `${path}: node ${meta.nodeId} now belongs to cluster ${clusterId} (was ${meta.clusterId})`;
}
