import type { PlantedBug } from "./planted-bug.ts";

/** In the journal, the logs behind it, replication, and Raft. */
export const STORAGE_BUGS: readonly PlantedBug[] = [
  {
    name: "a failed sync is taken for a successful one",
    package: "wal",
    find: "    if (lacksRoom(error)) return this.#postpone(position);\n    if (error) return this.#fail(error);\n",
    replace: "    void [error, position];\n",
  },
  {
    name: "room for what waits is never given back",
    package: "wal",
    find: "    this.#pendingBytes -= sizeOf(group);",
    replace: "",
  },
  {
    name: "damage in the middle of the journal is cut like a torn tail",
    package: "wal",
    find: "    if ((state.expected ?? 1) <= this.#upTo) this.#requireTornTail(all, end);",
    replace: "    if (all.length === 0) this.#requireTornTail(all, end);",
  },
  {
    name: "a look-up by time passes the batch that has this very time",
    package: "wal",
    find: "      if (frame.maxTimestamp >= timestamp || position >= walkEnd) break;",
    replace: "      if (frame.maxTimestamp > timestamp || position >= walkEnd) break;",
  },
  {
    name: "followers of another leader epoch are served (KIP-320)",
    package: "wal",
    find: "    if (follower.leaderEpoch === leading.leaderEpoch) return leading;",
    replace: "    if (follower.leaderEpoch > 0) return leading;",
  },
];
