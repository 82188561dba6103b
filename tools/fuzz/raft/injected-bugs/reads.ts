import type { RaftBug } from "./raft-bug.ts";

/** Bugs in linearizable reads (thesis, section 6.4). The client history alone must also reveal each of them. */
export const READ_BUGS: readonly RaftBug[] = [
  {
    name: "ReadIndex before a commit in the current term (etcd #7331)",
    find: "return this.leading !== undefined && this.commit >= this.leading.noopIndex;",
    replace: "return this.leading !== undefined;",
  },
  {
    name: "a delayed heartbeat response confirms a newer read (raft #397)",
    find: "Math.max(progress.ackedRound, Math.min(message.round, leading.heartbeatRound))",
    replace: "leading.heartbeatRound",
  },
  {
    name: "a read is confirmed by a response to an earlier incarnation of the follower",
    find: "this.#lastId = random.below(ID_RANGES) * IDS_PER_RANGE;",
    replace: "this.#lastId = random.below(1);",
  },
  {
    name: "reads are not confirmed at all",
    find: "const round = quorumIndex(configuration, ackedRound);",
    replace: "const round = quorumIndex(configuration, ackedRound) + 1_000_000;",
  },
  {
    name: "a read is served before its index is applied",
    find: "if (readIndex <= applied) callback({ ok: true, readIndex });",
    replace: "if (applied >= 0) callback({ ok: true, readIndex });",
  },
  {
    name: "a lease outlives the followers' promise not to vote (thesis, section 6.4.1)",
    find: "this.#leaseStartMs < this.#lease.durationMs;",
    replace: "this.#leaseStartMs < this.#lease.durationMs * 3;",
  },
  {
    name: "a lease starts when the response arrives, not when the request was sent (thesis, section 6.4.1)",
    find: "this.#leaseStartMs = this.#rounds.shift()!.sentAtMs;",
    replace: "this.#rounds.shift();\n      this.#leaseStartMs = this.#lease!.clock.nowMs();",
  },
  {
    name: "a lease is kept after a transfer (thesis, section 6.4.1)",
    find: "this.#leaseEnded = true;",
    replace: "",
  },
  {
    name: "a follower that promised not to vote campaigns on request (thesis, section 6.4.1)",
    find: "if (core.options.lease === undefined || !hasRecentLeaderContact(core)) preCampaign(core);",
    replace: "preCampaign(core);",
  },
  {
    name: "a promise not to vote is lost on restart (thesis, section 6.4.1)",
    find: "options.lease !== undefined && hardState.term > 0 ? options.electionTimeoutTicks : 0;",
    replace: "0;",
  },
  {
    name: "a follower that promised not to vote forgets its leader (thesis, section 6.4.1)",
    find: 'core.role === "follower" && core.options.lease === undefined',
    replace: 'core.role === "follower"',
  },
];
