/**
 * The contents of `MetadataImage.backupNotes`. They are in the metadata so that every controller knows them, also one
 * that has joined later. A fork inherits them, so those that concern one cluster name it.
 */
import type { MetadataImage } from "@chronik/broker/internal";
import type { Task } from "@chronik/wal/internal";
import type { ForkNote } from "../bucket/fork-note.ts";
import type { PointHeader } from "../bucket/point.ts";
import type { BackupNode } from "../node.ts";

/** Another backup from which the cluster borrows, by its location. */
export interface SourceNote {
  readonly clusterId: string;
  /** The round of the restore point whose records this cluster borrows. Absent if it is unknown. */
  readonly round?: number | undefined;
  /** The round of the newest pack that it borrows, or 0 if it borrows only segments. Absent if it is unknown. */
  readonly packRound?: number | undefined;
  /** The key of the last hold that it has placed. */
  readonly hold?: string | undefined;
  /** Whether that hold was placed in time, and is honored. */
  readonly isSafe?: true | undefined;
  /** Whether the operator wants nothing to be written to the source. */
  readonly isReadOnly?: true | undefined;
  /** The cluster's own first restore point that does not need the source. Absent while partitions do. */
  readonly independent?: { readonly round: number; readonly timeMs: number } | undefined;
  /** Whether this cluster no longer needs the source backup, and only has to release its hold. */
  readonly isUnneeded?: true | undefined;
}

/** Where a node runs, by its id. */
export interface PlaceNote {
  readonly clusterId: string;
  readonly directoryId: string;
  /** Earlier versions do not record it. */
  readonly inode?: string | undefined;
  readonly place: string;
  /** Present until the operator confirms the move. */
  readonly move?: { readonly from: string; readonly atMs: number } | undefined;
}

interface Notes {
  /** A cluster has at most one such note, so its name is empty. */
  fork: ForkNote;
  source: SourceNote;
  node: PlaceNote;
  /** The locations of the backups from which the cluster descends, newest first. This note's name is empty too. */
  ancestors: readonly string[];
}

const ANCESTORS_MAX = 16;

export function notesOf<Kind extends keyof Notes>(
  { backupNotes }: MetadataImage,
  kind: Kind,
): Map<string, Notes[Kind]> {
  const entries = [...(backupNotes ?? [])].filter(([key]) => key.startsWith(`${kind} `));
  return new Map(entries.map(([key, value]) => [key.slice(kind.length + 1), JSON.parse(value) as Notes[Kind]]));
}

/** Returns an entry of `backupNotes`. */
export function encodeNote<Kind extends keyof Notes>(
  kind: Kind,
  name: string,
  note: Notes[Kind] | undefined,
): [name: string, value: string] {
  return [`${kind} ${name}`, note === undefined ? "" : JSON.stringify(note)];
}

/** Replaces a note with what `change` makes of it. Throws if it has changed in the meantime. */
export function* changeNote<Kind extends keyof Notes>(
  node: BackupNode,
  kind: Kind,
  name: string,
  change: (note: Notes[Kind] | undefined) => Notes[Kind] | undefined,
): Task {
  const image = node.host.image();
  const [key, value] = encodeNote(kind, name, change(notesOf(image, kind).get(name)));
  const previous = image.backupNotes?.get(key) ?? "";
  if (value !== previous) yield* node.propose({ kind: "setBackupNote", name: key, previous, value });
}

export function withAncestor(location: string, ancestors: readonly string[] = []): string[] {
  return [...new Set([location, ...ancestors])].slice(0, ANCESTORS_MAX);
}

/** Returns what a restore point tells the clusters that are restored from it. */
export function lineageOf(image: MetadataImage, retentionMs: number): PointHeader["lineage"] {
  const rounds = [...notesOf(image, "source")].flatMap(([location, { round }]) =>
    round === undefined ? [] : [[location, round] as const],
  );
  return { retentionMs, sources: Object.fromEntries(rounds), ancestors: notesOf(image, "ancestors").get("") ?? [] };
}
