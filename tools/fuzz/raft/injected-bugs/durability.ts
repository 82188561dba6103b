import type { RaftBug } from "./raft-bug.ts";

/** Bugs that send a promise before it is on stable storage, or lose it afterwards. */
export const DURABILITY_BUGS: readonly RaftBug[] = [
  {
    name: "term and vote are sent before they are durable",
    find: "this.#sendAfter(this.log.pipeline.hardStateSeq, message);",
    replace: "this.outbox.send(message);",
  },
  {
    name: "a voter acknowledges what it has not flushed (KAFKA-10533, KAFKA-17332)",
    find: "index <= pipeline.durableIndex ? pipeline.hardStateSeq : dueSeq",
    replace: "dueSeq > 0 ? pipeline.hardStateSeq : dueSeq",
  },
  {
    name: "the vote is lost on restart",
    find: "this.vote = hardState.vote;",
    replace: "this.vote = NO_NODE;",
  },
  {
    name: "the term is lost on restart",
    find: "this.term = hardState.term;",
    replace: "this.term = this.log.lastTerm;",
  },
  {
    name: "a leader counts its own log before it is durable (etcd #14370)",
    find: "id === core.id ? core.log.pipeline.durableIndex :",
    replace: "id === core.id ? core.log.lastIndex :",
  },
  {
    name: "append ABA: an overwritten write still counts (raft #8)",
    find: "for (const write of this.#outstanding) write.lastIndex = Math.min(write.lastIndex, index - 1);",
    replace: "",
  },
  {
    name: "an acknowledgement is sent after its entries were overwritten",
    find: "if (entries[0]!.index <= this.log.lastIndex) this.outbox.retract(entries[0]!.index);",
    replace: "",
  },
  {
    name: "committed entries are read from entries that a write is about to replace",
    find: "this.#takeCommitted(ready);\n    this.#takeWrite(ready);",
    replace: "this.#takeWrite(ready);\n    this.#takeCommitted(ready);",
  },
  {
    name: "a response carries a term that changed during the append (hashicorp #695)",
    find: "ready.messages = core.outbox.take();",
    replace:
      'ready.messages = core.outbox.take().map((m) => (m.kind === "appendResponse" && m.accepted ? { ...m, term: core.term } : m));',
  },
];
