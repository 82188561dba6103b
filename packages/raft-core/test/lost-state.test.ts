import { describe, expect, test } from "vitest";
import { Lab, type LabOptions } from "./lab.ts";

const STATE_LOST = expect.objectContaining({ code: "RAFT_STATE_LOST" });

/** Node 1 leads, and node 3 has acknowledged a command. */
function replicated(options: Partial<LabOptions> = {}): Lab {
  const lab = new Lab({ nodes: [1, 2, 3], ...options });
  lab.elect(1);
  lab.propose(1, "a");
  lab.settle();
  return lab;
}

/** As {@link replicated}, but node 3 has joined later, so it starts without knowing the members. */
function joined(...kinds: readonly ("addLearner" | "addVoter")[]): Lab {
  const lab = replicated({ voters: [1, 2], joining: [3] });
  for (const kind of kinds) {
    lab.node(1).changeMembership([{ kind, node: 3 }]);
    lab.settle();
  }
  return lab;
}

describe("a voter that has lost acknowledged entries", () => {
  test("fails at the first heartbeat", () => {
    const lab = replicated();
    lab.wipe(3);
    expect(() => lab.run(1, 1)).toThrowError(STATE_LOST);
  });

  test("continues with toleratesLostState", () => {
    const lab = replicated({ node: { toleratesLostState: true } });
    lab.wipe(3);
    lab.run(1, 1);
    expect(lab.status(3).refused.conflicting).toBe(1);
  });

  test.each([false, true])(
    "does not vote until it finds out that it is one, and fails; by snapshot: %s",
    (compacts) => {
      const lab = joined("addLearner", "addVoter");
      if (compacts) lab.snapshot(1);
      lab.wipe(3);
      lab.run(1, 1);
      lab.node(3).forgetLeader();
      lab.deliver({ kind: "voteRequest", from: 2, to: 3, term: 1, lastLogIndex: 1, lastLogTerm: 1, transfer: false });
      expect(lab.intercept("voteResponse")).toMatchObject([{ granted: false }]);
      lab.node(1).reportUnreachable(3);
      expect(() => lab.run(1, 3)).toThrowError(STATE_LOST);
    },
  );
});

test.each([false, true])(
  "a learner that has lost its log catches up and can be promoted; by snapshot: %s",
  (compacts) => {
    const lab = joined("addLearner");
    if (compacts) lab.snapshot(1);
    lab.wipe(3);
    lab.node(1).reportUnreachable(3);
    lab.run(1, 3);
    expect([lab.applied(3), lab.status(3).refused.conflicting > 0]).toEqual([["a"], true]);
    lab.node(1).changeMembership([{ kind: "addVoter", node: 3 }]);
    lab.run(1, 1);
    expect(lab.status(3)).toMatchObject({ commit: 4, configuration: { voters: [1, 2, 3] } });
  },
);
