import type { RaftBug } from "./raft-bug.ts";

/** Witness bugs. */
export const WITNESS_BUGS: readonly RaftBug[] = [
  {
    name: "a witness campaigns although it cannot replicate commands",
    find: "if (this.options.witness || isWitness(this.configuration, this.id)) return false;",
    replace: "if (isWitness(this.configuration, NO_NODE)) return false;",
  },
  {
    name: "a full member accepts omitted entries",
    find: "({ kind }) => !mayHold(core.options.witness, kind)",
    replace: '({ kind }) => kind !== "omitted" && !mayHold(core.options.witness, kind)',
  },
  {
    name: "a full member accepts a snapshot without data",
    find: "if ((message.dataOmitted === true) !== core.options.witness) {",
    replace: "if (core.options.witness && message.dataOmitted !== true) {",
  },
  {
    name: "a witness accepts commands",
    find: '(witness ? "command" : "omitted")',
    replace: '(witness ? "nothing" : "omitted")',
  },
  {
    name: "a member switches between witness and full member in one change",
    find: "isWitness(configuration, id) !== isWitness(after, id)",
    replace: "isWitness(configuration, id) !== isWitness(configuration, id)",
  },
  {
    name: "a quorum may consist of witnesses",
    find: "witnesses.includes(id)).length * 2 > half.length",
    replace: "witnesses.includes(id)).length * 2 > half.length + 1",
  },
  {
    name: "a witness is sent entries that are not durable on the leader",
    find: "witness ? witnessLastIndex(core) : log.lastIndex",
    replace: "log.lastIndex",
  },
  {
    name: "a witness gets ahead of the remaining voters while the leader is being removed",
    find: "if (configuration.voters.includes(self)) return durableIndex;",
    replace: "if (self > 0) return durableIndex;",
  },
  {
    name: "a witness counts in no quorum",
    find: "(leading.progress.get(id)?.match ?? 0);",
    replace: "isWitness(core.configuration, id) ? 0 : (leading.progress.get(id)?.match ?? 0);",
  },
  {
    name: "a witness's vote does not count",
    find: "if (core.votes.has(from) || !isVoter(core.configuration, from)) return;",
    replace:
      "if (core.votes.has(from) || !isVoter(core.configuration, from) || core.configuration.witnesses.includes(from)) return;",
  },
  {
    name: "a witness is sent the commands",
    find: "witness ? withoutPayloads(stored) : stored;",
    replace: "stored;",
  },
  {
    name: "a witness is sent the snapshot's data",
    find: "if (isWitness(core.configuration, to)) progress.becomeSnapshot(",
    replace: "if (isWitness(core.configuration, core.id)) progress.becomeSnapshot(",
  },
];
