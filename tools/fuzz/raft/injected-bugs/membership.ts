import type { RaftBug } from "./raft-bug.ts";

/** Membership change bugs. */
export const MEMBERSHIP_BUGS: readonly RaftBug[] = [
  {
    name: "pending config change and campaign: a configuration counts only when it is committed (etcd #12133)",
    find: "return this.history.latest;",
    replace: "return this.history.at(this.commit);",
  },
  {
    name: "a removed leader never steps down (etcd #11038)",
    find: "if (isVoter(configuration, core.id)) return;",
    replace: "if (isVoter(configuration, core.id) || core.id > 0) return;",
  },
  {
    name: "the leader of two voters leaves before its removal is committed (etcd #10563)",
    find: "if (core.history.latestIndex > core.commit) return;",
    replace: "if (core.history.latestIndex > core.commit && isVoter(core.configuration, core.id)) return;",
  },
  {
    name: "a server that is being removed does not campaign, though it alone can win (thesis, section 4.2.2)",
    find: "|| isVoter(this.history.at(this.commit), this.id);",
    replace: ";",
  },
  {
    name: "in a joint configuration one majority is enough (thesis, section 4.3)",
    find: "majorityIndex(configuration.votersOutgoing, acknowledged),",
    replace: "",
  },
  {
    name: "several voters change at once (thesis, section 4.1)",
    find: 'transition !== "auto" || differences(configuration.voters, simple.voters) > 1',
    replace: 'transition !== "auto"',
  },
  {
    name: "a second change before the first is committed (thesis, section 4.1)",
    find: 'return core.history.latestIndex > core.commit ? "pending" : undefined;',
    replace: "return undefined;",
  },
  {
    name: "a joint configuration is never left",
    find: "if (configuration.autoLeave && core.committedInTerm && leading.transferee === NO_NODE) {",
    replace: "if (configuration.voters.length > 99) {",
  },
  {
    name: "a truncated configuration stays in force",
    find: "this.#items.at(-1)!.index >= index",
    replace: "this.#items.at(-1)!.index > index + 9",
  },
  {
    name: "a snapshot holds an uncommitted membership (openraft #1808)",
    find: "core.history.encodedAt(index)",
    replace: "core.history.encodedAt(Number.MAX_SAFE_INTEGER)",
  },
  {
    name: "a change is accepted without a majority that responds",
    find: "options?.force !== true && !hasReachableQuorum(core, next)",
    replace: "options?.force === undefined && !hasReachableQuorum(core, next)",
  },
  {
    name: "a removed node is not notified",
    find: "progress.set(id, removed);",
    replace: "",
  },
  {
    name: "a node that was down during its removal is not notified",
    find: 'if (message.kind === "preVoteRequest") notifyFormerMember(core, message);',
    replace: "",
  },
];
