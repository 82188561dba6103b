import type { MetadataImage } from "@chronik/broker/internal";

/** What distinguishes a fork from others with the same cluster id. See `ownership/fork-identity.ts`. */
export interface ForkNote {
  readonly clusterId: string;
  /** It replaces the inherited cluster instance id in stores. */
  readonly instanceId: string;
  /** The `NodePlace.forkId` of each node that has started. */
  readonly forkIds: readonly string[];
}

/** Returns undefined unless the cluster is a fork that has recorded its identity. */
export function forkNoteOf({ backupNotes }: MetadataImage, clusterId: string): ForkNote | undefined {
  const value = backupNotes?.get("fork ");
  const note = value === undefined ? undefined : (JSON.parse(value) as ForkNote);
  return note?.clusterId === clusterId ? note : undefined;
}

/** Returns the `Holder.id` of all holds of a fork, first the one for new holds. Other clusters have none. */
export function holderIdsOf(image: MetadataImage, clusterId: string): string[] {
  const note = forkNoteOf(image, clusterId);
  return note === undefined ? [] : [note.instanceId, ...note.forkIds];
}
