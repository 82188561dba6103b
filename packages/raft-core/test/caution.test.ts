import { describe, expect, test } from "vitest";
import { Lab } from "./lab.ts";

/** Three nodes, of which 1 and 2 have two entries more than 3. */
function lagging(): Lab {
  const lab = new Lab({ nodes: [1, 2, 3] });
  lab.elect(1);
  lab.propose(1, "a");
  lab.tick(1);
  lab.settle();
  lab.cutOff(3);
  lab.propose(1, "b");
  lab.propose(1, "c");
  lab.settle();
  lab.heal();
  return lab;
}

describe("a node that may have lost state", () => {
  test("votes for no node, itself included, while the other logs are unknown", () => {
    const lab = lagging();
    const { term } = lab.status(1);
    lab.cutOff(1);
    lab.node(2).setCaution({ least: null, term });
    lab.node(2).forgetLeader();
    lab.node(3).forgetLeader();
    for (const id of [2, 3]) {
      lab.node(id).campaign();
      lab.settle();
    }
    expect([lab.status(2).role, lab.status(3).role]).not.toContain("leader");
    lab.node(2).setCaution(null);
    lab.node(2).campaign();
    lab.settle();
    expect(lab.status(2).role).toBe("leader");
  });

  test("forgets a silent leader although it may not campaign", () => {
    const lab = lagging();
    lab.node(2).setCaution({ least: null, term: lab.status(1).term });
    lab.tick(2, 30);
    expect(lab.status(2)).toMatchObject({ role: "follower", leader: 0 });
  });

  test("votes only for a log as up to date as the best one known", () => {
    const lab = new Lab({ nodes: [1, 2, 3] });
    for (const id of [1, 2, 3]) lab.node(id).setCaution({ least: { lastTerm: 4, lastIndex: 9 }, term: 4 });
    lab.node(1).campaign();
    lab.settle();
    expect(lab.status(1).role).not.toBe("leader");
    for (const id of [1, 2, 3]) lab.node(id).setCaution({ least: { lastTerm: 0, lastIndex: 0 }, term: 4 });
    lab.node(1).campaign();
    lab.settle();
    expect(lab.status(1)).toMatchObject({ role: "leader", term: 5 });
  });

  test("does not vote again in a term in which it may have voted", () => {
    const lab = new Lab({ nodes: [1, 2, 3] });
    lab.node(2).setCaution({ least: { lastTerm: 0, lastIndex: 0 }, term: 7 });
    lab.settle();
    expect(lab.status(2)).toMatchObject({ term: 7, vote: 2, role: "follower" });
  });
});
