import { describe, expect, test } from "vitest";
import { Lab } from "./lab.ts";

describe("a node that learns the initial voters after startup", () => {
  test("participates from then on", () => {
    const lab = new Lab({ nodes: [1, 2], joining: [1, 2] });
    lab.node(1).campaign();
    lab.settle();
    expect(lab.status(1).role).toBe("follower");
    for (const id of [1, 2]) expect(lab.node(id).setInitialVoters([1, 2])).toBe(true);
    lab.elect(1);
    lab.propose(1, "a");
    lab.tick(1);
    lab.settle();
    expect(lab.applied(2)).toEqual(["a"]);
  });

  test("until then votes only for candidates that have a log", () => {
    const lab = new Lab({ nodes: [1, 2, 3], joining: [3], voters: [1, 2, 3] });
    lab.cutOff(2);
    lab.node(1).campaign();
    lab.settle();
    expect(lab.status(1)).toMatchObject({ role: "preCandidate", term: 0 });
    lab.heal();
    lab.elect(1);
    expect(lab.status(1).lastIndex).toBe(1);
    lab.wipe(3);
    lab.cutOff(2);
    lab.restart(1);
    lab.elect(1);
    expect(lab.status(3).vote).toBe(1);
  });

  test("can switch to joining while its log is empty, and abandons its candidacy", () => {
    const lab = new Lab({ nodes: [1, 2], voters: [1, 2] });
    lab.node(1).campaign();
    expect(lab.status(1).role).toBe("preCandidate");
    expect(lab.node(1).setInitialVoters([])).toBe(true);
    expect(lab.status(1)).toMatchObject({ role: "follower", configuration: { voters: [] } });
    lab.settle();
    expect(lab.status(1)).toMatchObject({ role: "follower", term: 0 });
  });

  test("ignores them if its log is not empty", () => {
    const lab = new Lab({ nodes: [1, 2], voters: [1, 2] });
    lab.elect(1);
    expect(lab.node(1).setInitialVoters([])).toBe(false);
    expect(lab.node(1).setInitialVoters([1])).toBe(false);
    expect(lab.node(1).changeMembership([{ kind: "addLearner", node: 3 }])).toMatchObject({ ok: true });
    expect(lab.node(1).setInitialVoters([1, 2])).toBe(false);
    expect(() => lab.node(1).setInitialVoters([0])).toThrow("must be distinct positive integers");
  });
});
