import type { RaftBug } from "./raft-bug.ts";

/** Bugs in the transfer and storage of snapshots, and in waiting for the state machine. */
export const SNAPSHOT_BUGS: readonly RaftBug[] = [
  {
    name: "a snapshot chunk is repeated after every heartbeat",
    find: "if (transfer.overdueTicks < core.options.electionTimeoutTicks) return;",
    replace: "",
  },
  {
    name: "the timeout of a snapshot chunk includes its time on a slow link",
    find: "transfer.overdueTicks = undefined;",
    replace: "transfer.overdueTicks = 0;",
  },
  {
    name: "the timeout of a stored chunk includes its read",
    find: "node.chunkSent(message.to);",
    replace: "",
  },
  {
    name: "the entries after a snapshot are discarded during its transfer",
    find: "keepFrom: keepForCatchUp(core, wanted)",
    replace: "keepFrom: wanted",
  },
  {
    name: "a stored snapshot is removed before its successor is durable",
    find: "new Set([...this.#logged, ",
    replace: "new Set([",
  },
  {
    name: "a stored snapshot is removed while it is being sent",
    find: "[decodeStoredSnapshot(log.snapshot), ...sent]",
    replace: "[decodeStoredSnapshot(log.snapshot)]",
  },
  {
    name: "a stored snapshot is removed while it is being restored",
    find: "used.push(decodeStoredSnapshot(applier.restored));",
    replace: "",
  },
  {
    name: "a stored snapshot leaks if its removal fails",
    find: "this.#contents.onRemovalFailed(stored);",
    replace: "",
  },
  {
    name: "a store is given two snapshot chunks at once",
    find: "if (core.chunkToStore !== undefined) return;",
    replace: "",
  },
  {
    name: "the promise of apply is not awaited",
    find: "if (isThenable(result)) return this.#await(result, index);",
    replace: "",
  },
  {
    name: "a read is served in the middle of an asynchronous command",
    find: "this.#applier.isBusy ? -1 : this.#applier.applied",
    replace: "this.#applier.applied",
  },
  {
    name: "commands are applied during an asynchronous snapshot",
    find: "isPaused = store === undefined && isThenable(result);",
    replace: "",
  },
];
