import { expect, it } from "vitest";
import { type MemoryLog, type NodeId, RawNode } from "../src/index.ts";
import { Lab, logWithTerms } from "./lab.ts";

/** Returns the logs of a group that has committed "kept" without its third node. */
function logsOfGroup(nodes: NodeId[]) {
  const lab = new Lab({ nodes });
  lab.elect(1);
  if (nodes.includes(3)) lab.cutOff(3);
  lab.propose(1, "kept");
  lab.settle();
  expect(lab.applied(1)).toEqual(["kept"]);
  return new Map(nodes.map((id) => [id, lab.log(id)]));
}

const start = (log: MemoryLog, voters: NodeId[]) => new RawNode({ id: 1, voters, log, random: { below: () => 0 } });

it("loses no committed entry if the voters option is extended", () => {
  const lab = new Lab({ nodes: [1, 2, 3, 4, 5], logs: logsOfGroup([1, 2, 3]) });
  for (const id of [1, 2]) lab.cutOff(id);
  for (const id of [3, 4, 5]) {
    lab.tick(id, 30);
    lab.settle();
    expect(lab.status(id).role).not.toBe("leader");
  }
  lab.heal();
  lab.elect(1);
  expect(lab.applied(3)).toEqual(["kept"]);
});

it("does not lead alone if the voters option is reduced", () => {
  const lab = new Lab({ nodes: [3], logs: logsOfGroup([1, 2, 3]) });
  lab.tick(3, 30);
  lab.settle();
  expect(lab.status(3).role).not.toBe("leader");
  expect(lab.status(3).configuration.voters).toEqual([1, 2, 3]);
});

it("rejects added voters that could start a second group", () => {
  const log = logsOfGroup([1]).get(1)!;
  const error = { code: "RAFT_OPTIONS_INVALID", message: expect.stringContaining("began with [1]") };
  expect(() => start(log, [1, 2, 3])).toThrow(expect.objectContaining(error));
  expect(() => start(log, []).setInitialVoters([1, 2, 3])).toThrow(expect.objectContaining(error));
});

it("accepts any voters option after a membership change", () => {
  const lab = new Lab({ nodes: [1, 2], voters: [1], joining: [2] });
  lab.elect(1);
  lab.node(1).changeMembership([{ kind: "addLearner", node: 2 }]);
  lab.settle();
  expect(start(lab.log(1), [1, 2, 3]).status().configuration).toMatchObject({ voters: [1], learners: [2] });
});

it("protects the log of an earlier version from its next election on", () => {
  const lab = new Lab({ nodes: [1], logs: new Map([[1, logWithTerms([1, 1], { term: 1 })]]) });
  expect(start(lab.log(1), [1, 2]).status().configuration.voters).toEqual([1, 2]);
  lab.elect(1);
  expect(start(lab.log(1), [1, 2]).status().configuration.voters).toEqual([1]);
});
