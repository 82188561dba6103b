import type { RaftBug } from "./raft-bug.ts";

/** Log replication bugs. */
export const REPLICATION_BUGS: readonly RaftBug[] = [
  {
    name: "entries of earlier terms are committed by counting (figure 8)",
    find: "if (index <= core.commit || core.log.term(index) !== core.term) return;",
    replace: "if (index <= core.commit) return;",
  },
  {
    name: "the inflight window leaks and replication stays paused (etcd #14633, raft #54)",
    find: "progress.resume();",
    replace: "",
  },
  {
    name: "a delayed reject sets next to match or below (raft #148)",
    find: "if (rejected <= this.match && !this.#lostItsLog()) return false;\n    this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);",
    replace: "this.next = Math.max(1, Math.min(rejected, hint + 1));",
  },
  {
    name: "the leader never rewinds for a follower that lost its disk",
    find: "if (rejected <= this.match && !this.#lostItsLog()) return false;",
    replace: "if (rejected <= this.match) return false;",
  },
  {
    name: "stuck in the snapshot state: a lost chunk is not resent (raft #84)",
    find: "retransmitLostChunk(core, progress, message.round);",
    replace: "",
  },
  {
    name: "a heartbeat carries a commit index beyond the follower's match index",
    find: "const leaderCommit = Math.min(core.commit, progress.match);",
    replace: "const leaderCommit = core.commit;",
  },
  {
    name: "the previous entry is not compared (figure 2, AppendEntries 2)",
    find: "if (log.term(message.prevLogIndex) !== message.prevLogTerm) {",
    replace: "if (log.term(message.prevLogIndex) === undefined) {",
  },
  {
    name: "a late append truncates later entries",
    find: "return at === -1 ? undefined : at;",
    replace: "return entries.length === 0 ? undefined : Math.max(0, Math.min(at, 0));",
  },
  {
    name: "a late append truncates committed entries (KAFKA-12460)",
    find: "if (message.prevLogIndex < core.commit) {",
    replace: "if (core.commit < 0) {",
    also: [
      { find: "if (entries[0]!.index <= core.commit) {", replace: "if (core.commit < 0) {" },
      {
        find: "return at === -1 ? undefined : at;",
        replace: "return entries.length === 0 ? undefined : Math.max(0, Math.min(at, 0));",
      },
      { find: 'invariant(entries[0]!.index > this.commit, "committed entries are never truncated");', replace: "" },
    ],
  },
  {
    name: "a compacted previous entry is treated as a conflict (openraft #511)",
    find: "if (message.prevLogIndex < core.commit) {",
    replace: "if (core.commit < 0) {",
  },
  {
    name: "a response from a non-member causes a panic (etcd #17081)",
    find: "if (progress === undefined) return;\n  progress.heard();\n  if (!message.accepted) {",
    replace: "if (progress === undefined) throw new Error('no progress');\n  if (!message.accepted) {",
  },
  {
    name: "a message for another server is accepted (etcd #17081)",
    find: "return message.to === id && message.from !== id &&",
    replace: "return message.from !== id &&",
  },
  {
    name: "entries with a gap are accepted",
    find: "if (entry.index !== index + 1 || !(entry.term >= term)",
    replace: "if (!(entry.term >= term)",
  },
  {
    name: "entries with a higher term than the leader's are accepted",
    find: "return term <= after.term;",
    replace: "return true;",
  },
];
