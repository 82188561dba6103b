import type { InjectedBug } from "./injected-bug.ts";

const BUGS: readonly InjectedBug[] = [
  {
    name: "a cut includes uncommitted records",
    package: "backup",
    find: "node, partition.highWatermark, () =>",
    replace: "node, partition.replica.logEndOffset, () =>",
  },
  {
    name: "a point that lacks a partition counts as complete",
    package: "backup",
    find: "return { timeMs, image, reports, gaps: gapsOf(image, reports, failures) };",
    replace: "return { timeMs, image, reports, gaps: [] };",
  },
  {
    name: "the sweep deletes the packs of earlier points",
    package: "backup",
    find: "const references = yield* this.#references(pass, pass.kept[at]!, fromRound);",
    replace: "const references = { keys: new Set(), floor: Infinity, isUncertain: false };",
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
    name: "a restored cluster continues at the end of its restore point",
    package: "backup",
    find: "return Math.max(chain.endOffset, this.#endOffsets[partition] ?? 0) + this.#margin;",
    replace: "return chain.endOffset;",
  },
  {
    name: "a segment is removed before its upload",
    package: "backup",
    find: "if (!(yield* this.#sealer.sealThrough(partition, endOffset))) return null;",
    replace: "if (endOffset > 0) return () => true;",
  },
  {
    name: "the sweep deletes segments that are not in a point yet",
    package: "backup",
    find: "let garbage = names.filter((name) => name.version <= version && !current.has(name.key));",
    replace: "let garbage = names.filter((name) => !current.has(name.key));",
  },
  {
    name: "a segment omits the transactions that are aborted after its block",
    package: "backup",
    find: "aborts: abortsAcross(aborted, run.endOffset) };",
    replace: "aborts: [] };",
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
