import type { InjectedBug } from "./injected-bug.ts";

const BUGS: readonly Omit<InjectedBug, "package">[] = [
  {
    name: "a committed offset is not rewound",
    find: "if (committed.offset <= offset) return committed;",
    replace: "if (offset >= 0) return committed;",
  },
  {
    name: "a later commit is rewound too",
    find: "...(lossEpoch >= 0 && { lossEpoch }),",
    replace: "",
  },
  {
    name: "only the last of several losses is remembered",
    find: "losses.filter((loss) => loss.endOffset < endOffset);",
    replace: "losses.slice(0, 0);",
  },
  {
    name: "a replica that missed an unclean election is taken for a prefix of the log",
    find: "const sharedOffset = lastEpoch < 0 ? log.endOffset :",
    replace: "const sharedOffset = lastEpoch >= -1 ? log.endOffset :",
  },
  {
    name: "a node does not report a log that a repair has truncated",
    find: "this.#marked = truncatedLogs(init.disk, init.dataDir);",
    replace: "this.#marked = [];",
  },
  {
    name: "a share partition is not rewound",
    file: "share/delivery/rewind.ts",
    find: "if (!loss) return done();",
    replace: "if (!loss || loss.leaderEpoch >= 0) return done();",
    needsShareGroup: true,
  },
  {
    name: "a share partition is rewound by the leader's log alone",
    find: "return Math.min(epochEndOffset, firstLostOffset(image, leaderEpoch));",
    replace: "return epochEndOffset;",
    needsShareGroup: true,
  },
  {
    name: "a share group's reset does not record its leader epoch",
    find: "hasProgress ? (this.#ports.leaderEpochOf?.(key) ?? -1) : -1;",
    replace: "-1;",
    needsShareGroup: true,
  },
];

/** Bugs in the state that is derived from a log that loses committed records. */
export const LOST_RECORD_BUGS: readonly InjectedBug[] = BUGS.map((bug) => ({
  ...bug,
  name: `lost records: ${bug.name}`,
  package: "broker",
  fault: "lostTail",
}));
