import type { InjectedBug } from "./injected-bug.ts";

const BUGS: readonly InjectedBug[] = [
  {
    name: "a cut includes uncommitted records",
    package: "backup",
    find: "this.endOffset = partition.highWatermark;",
    replace: "this.endOffset = partition.replica.logEndOffset;",
  },
  {
    name: "a point that lacks a partition counts as complete",
    package: "backup",
    find: "return { timeMs, image, reports, gaps: gapsOf(image, reports, failures) };",
    replace: "return { timeMs, image, reports, gaps: [] };",
  },
  {
    name: "the sweep deletes the objects of the current round",
    package: "backup",
    find: "[...marks.unmarked].filter((key) => (roundOfDataKey(key) ?? floor) < floor);",
    replace: "[...marks.unmarked];",
  },
  {
    name: "a restored topic has the records of aborted transactions",
    package: "backup",
    find: "if (isAborted || recordsCount === 0)",
    replace: "if (recordsCount === 0)",
  },
  {
    name: "a restored cluster knows the original's transactional ids",
    package: "backup",
    find: "return topic.internal === true && topic.name === TRANSACTIONS_TOPIC;",
    replace: "return false;",
  },
  {
    name: "a restore aborts a transaction whose commit was decided",
    package: "backup",
    find: 'committed.has(producerId) ? "commit" : "abort";',
    replace: '"abort";',
  },
  {
    name: "a segment is removed before its upload",
    package: "backup",
    find: "if (!covers(chain)) return false;",
    replace: "if (!covers(chain)) return logStart.follow(endOffset), false;",
  },
  {
    name: "an election forgets where a tiered partition starts",
    package: "broker",
    find: "...(before.tieredStartOffset === undefined ? {} : { tieredStartOffset: before.tieredStartOffset }),",
    replace: "",
  },
];

/** Bugs in backup, restore and tiered storage. */
export const BACKUP_BUGS: readonly InjectedBug[] = BUGS.map((bug) => ({
  ...bug,
  name: `backup: ${bug.name}`,
  needsBackup: true,
}));
