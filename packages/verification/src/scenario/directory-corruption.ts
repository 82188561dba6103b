import type { SeededRandom, SimDisk } from "@chronik/wal/testing";
import { DATA_DIR, writtenBytes } from "./bit-rot.ts";
import type { DirectoryPart, FaultPlan } from "./fault-plan.ts";

type CorruptionKind = Extract<FaultPlan, { kind: "damageFolder" }>["how"];

/** The files of each part, by path relative to the data directory. */
const FILES: { readonly [Part in DirectoryPart]: RegExp } = {
  journal: /^journal\/\d+\.journal$/,
  raftJournal: /^raft\/\d+\.journal$/,
  checkpoint: /^checkpoint/,
  segment: /^[^/]+-\d+\/\d+\.log$/,
  index: /^[^/]+-\d+\/\d+\.(time)?index$/,
  snapshot: /^[^/]+-\d+\/\d+\.snapshot$/,
  epochs: /^[^/]+-\d+\/leader-epoch-checkpoint$/,
  partitionMetadata: /^[^/]+-\d+\/partition\.metadata$/,
  meta: /^meta\.properties$/,
  memory: /^memory$/,
};
export const DIRECTORY_PARTS = Object.keys(FILES) as DirectoryPart[];

/**
 * Corrupts one file of the given part on a stopped node's disk. `before` is an earlier state of the same disk. Returns
 * a description of the change, or null if no file qualifies.
 */
export function corruptDirectory(
  disk: SimDisk,
  { part, how, before, random }: { part: DirectoryPart; how: CorruptionKind; before: SimDisk; random: SeededRandom },
): string | null {
  const older = new Map(before.files());
  const files = [...disk.files()].filter(([path, bytes]) => {
    if (!path.startsWith(`${DATA_DIR}/`) || !FILES[part].test(path.slice(DATA_DIR.length + 1))) return false;
    const old = older.get(path);
    return (
      how === "missing" || (how === "old" ? old !== undefined && Buffer.compare(old, bytes) !== 0 : bytes.length > 0)
    );
  });
  if (files.length === 0) return null;
  const [path, bytes] = random.pick(files);
  switch (how) {
    case "missing":
      disk.remove(path);
      disk.syncFolderNow(path.slice(0, path.lastIndexOf("/")));
      break;
    case "empty":
      disk.place(path, new Uint8Array(0));
      break;
    case "half":
      disk.place(path, bytes.slice(0, writtenBytes(bytes) >> 1));
      break;
    case "old":
      disk.place(path, older.get(path)!);
      break;
  }
  return `${path}: ${how}`;
}
