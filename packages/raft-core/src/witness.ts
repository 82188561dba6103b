import { type Entry, type EntryKind, NO_DATA, type Snapshot } from "./entry.ts";

/*
 * A witness is a voter that stores the log's indexes and terms but no payloads, so it breaks ties for a few bytes per
 * entry. It votes and acknowledges like any voter. It never leads, because it has no data to replicate.
 *
 * Safety depends on every node knowing which members have payloads:
 * - Configurations list their witnesses, which are at most half of the voters, so every quorum has a full member.
 * - A node's kind is fixed for the lifetime of its storage. Witnesses receive commands as `omitted` entries, and full
 *   members as `command` entries. A node that receives the wrong form neither appends nor acknowledges it. If it
 *   converted the entry, the leader would count a copy that does not exist.
 * - A leader sends a witness only entries that are durable on its own disk. Otherwise a crash could leave the witness
 *   ahead of all full members, and it would never vote for any of them.
 */

/** Whether a witness, or a full member, may have an entry of this kind in its log. */
export function mayHold(witness: boolean, kind: EntryKind): boolean {
  return kind !== (witness ? "command" : "omitted");
}

/** Converts entries to the form that a witness receives. */
export function withoutPayloads(entries: readonly Entry[]): readonly Entry[] {
  return entries.map((entry) => (entry.kind === "command" ? { ...entry, kind: "omitted", data: NO_DATA } : entry));
}

/** Converts a snapshot to the form that a witness stores. */
export function withoutData(snapshot: Snapshot): Snapshot {
  return { ...snapshot, data: NO_DATA, dataOmitted: true };
}
