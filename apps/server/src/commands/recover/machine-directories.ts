import { basename, dirname, join } from "node:path";
import type { MetaProperties } from "@chronik/broker/internal";
import { readMetaProperties } from "../../data-dir/meta-properties.ts";

/**
 * Finds the data directories of other nodes that `chronik start --nodes` runs on the same machine, in the layouts of
 * `dataDirOf`. Omits a node whose directory is missing or belongs to another cluster.
 *
 * @param directory The absolute path of any one node's data directory.
 */
export function findMachineDirectories(
  directory: string,
  { clusterId }: MetaProperties,
  nodeIds: readonly number[],
): ReadonlyMap<number, string> {
  const parent = dirname(directory);
  const isNested = basename(parent) === "nodes";
  const found = nodeIds.flatMap((nodeId) => {
    const name = `node-${nodeId}`;
    const candidates = [join(directory, "nodes", name), join(parent, name), ...(isNested ? [dirname(parent)] : [])];
    const path = candidates.find((candidate) => {
      const meta = readMetaProperties(candidate);
      return meta?.nodeId === nodeId && meta.clusterId === clusterId;
    });
    return path === undefined ? [] : [[nodeId, path] as const];
  });
  return new Map(found);
}
