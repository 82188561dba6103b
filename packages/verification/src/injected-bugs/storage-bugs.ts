import type { InjectedBug } from "./injected-bug.ts";

/** Injected bugs in the journal, the partition logs, replication and Raft. */
export const STORAGE_BUGS: readonly InjectedBug[] = [
  {
    name: "a failed sync is treated as successful",
    package: "wal",
    find: "    if (isOutOfSpace(error)) return this.#postpone(position);\n    if (error) return this.#fail(error);\n",
    replace: "    void [error, position];\n",
    fault: "diskError",
  },
  {
    name: "memory reserved for pending appends is never released",
    package: "wal",
    find: "    this.#pendingBytes -= sizeOf(group);",
    replace: "",
  },
  {
    name: "corruption in the middle of the journal is truncated like a torn tail",
    package: "wal",
    find: "    if ((state.expected ?? 1) <= this.#upTo) this.#requireTornTail(all, end);",
    replace: "    if (all.length === 0) this.#requireTornTail(all, end);",
    fault: "rot",
  },
  {
    name: "a timestamp lookup skips the batch with exactly that timestamp",
    package: "wal",
    find: "      if (frame.maxTimestamp >= timestamp || (!isAided",
    replace: "      if (frame.maxTimestamp > timestamp || (!isAided",
  },
  {
    name: "followers of another leader epoch are served (KIP-320)",
    package: "wal",
    find: "    if (follower.leaderEpoch === leading.leaderEpoch) return leading;",
    replace: "    if (follower.leaderEpoch > 0) return leading;",
  },
  {
    name: "the frames of the metadata log are not verified at startup",
    package: "wal",
    find: "  return crc32c(checked, group.getUint32(GROUP_CHECKSUM_AT, true)) === checksum;",
    replace: "  return checked.length >= 0 || checksum === 0;",
    fault: "raftRot",
  },
  {
    name: "corruption: a read does not verify the checksum",
    package: "wal",
    find: "!framing.verify(target.subarray(end, end + frame.sizeBytes))) {",
    replace: "end < 0) {",
    fault: "batchRot",
  },
  {
    name: "corruption: a read quarantines the whole log",
    package: "wal",
    find: "if (!(staysOnline ?? corruptRead !== undefined)) throw cause;",
    replace: "if (staysOnline !== true) throw cause;",
    fault: "batchRot",
  },
];
