import type { RaftBug } from "./raft-bug.ts";

/** Election bugs. */
export const ELECTION_BUGS: readonly RaftBug[] = [
  {
    name: "two votes in one term",
    find: "const free = core.vote === message.from || (core.vote === NO_NODE && core.leader === NO_NODE);",
    replace: "const free = true;\n  core.vote = NO_NODE;",
  },
  {
    name: "a restarted candidate campaigns in its old term again (KAFKA-10527)",
    find: "this.#enterTerm(this.term + 1);",
    replace: "this.#enterTerm(this.vote === this.id ? this.term : this.term + 1);",
  },
  {
    name: "every candidate's log counts as up to date (section 5.4.1)",
    find: "if (candidate.lastLogTerm !== lastTerm) return candidate.lastLogTerm > lastTerm;",
    replace: "if (lastTerm >= 0) return true;",
  },
  {
    name: "the longer log wins, whatever its last term (section 5.4.1)",
    find: "if (candidate.lastLogTerm !== lastTerm) return candidate.lastLogTerm > lastTerm;",
    replace: "",
  },
  {
    name: "PreVote deadlock: a candidate with a stale term gets no response (etcd #8501, #8243)",
    find: 'core.send({ ...envelope, kind: "preVoteResponse", granted: false });',
    replace: "",
  },
  {
    name: "PreVote + CheckQuorum: a leader with a stale term gets no response (etcd #9586)",
    find: "const envelope = { from: core.id, to: message.from, term: core.term };",
    replace:
      "if (isFromLeader(message)) return;\n  const envelope = { from: core.id, to: message.from, term: core.term };",
  },
  {
    name: "without pre-vote, a restart loop inflates the term (thesis, section 9.6)",
    find: "mayElect(core, core.log)) preCampaign(core);",
    replace: "mayElect(core, core.log)) campaign(core, false);",
  },
  {
    name: "a pre-vote from an earlier round counts",
    find: "if (message.granted && message.term !== core.term + 1) return;",
    replace: "",
  },
  {
    name: "learners do not vote when asked (etcd #10998)",
    find: "const granted = free && isUpToDate(core, message);",
    replace: "const granted = free && isUpToDate(core, message) && isVoter(core.configuration, core.id);",
  },
  {
    name: "a leader without a quorum does not step down (openraft #2080)",
    find: "if (!hasActiveQuorum(core, leading)) {",
    replace: "if (!hasActiveQuorum(core, leading) && core.id === 0) {",
  },
];
