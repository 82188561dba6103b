import { describe, expect, test } from "vitest";
import { Lab } from "./lab.ts";

const ELECTION_TIMEOUT_TICKS = 10;

/** Node 1 leads, and has just appended the removal of node 3. */
function removing(): Lab {
  const lab = new Lab({ nodes: [1, 2, 3] });
  lab.elect(1);
  lab.node(1).changeMembership([{ kind: "remove", node: 3 }]);
  lab.transcript.length = 0;
  return lab;
}

const NOTIFIED = { role: "follower", commit: 2, configuration: { voters: [1, 2] } };

describe("a removed node", () => {
  test("transcript: is sent its removal once that is committed, and then nothing", () => {
    const lab = removing();
    expect([...lab.status(1).peers.keys()]).toEqual([2]);
    lab.settle();
    lab.run(1, 3);
    expect(lab.transcript.filter((line) => line.startsWith("1>3"))).toEqual([
      "1>3 append t1 after 1/1 [2/1 configuration] commit 2",
    ]);
    lab.tick(3, 5 * ELECTION_TIMEOUT_TICKS);
    expect(lab.status(3)).toMatchObject(NOTIFIED);
  });

  test("is notified although the first append is lost and the log is compacted", () => {
    const lab = removing();
    lab.cut(1, 3);
    lab.settle();
    lab.snapshot(1);
    lab.heal();
    lab.run(1, 1);
    expect(lab.status(3)).toMatchObject(NOTIFIED);
  });

  test("is abandoned while it is down, and notified when it campaigns", () => {
    const lab = removing();
    lab.cutOff(3);
    lab.run(1, ELECTION_TIMEOUT_TICKS);
    lab.heal();
    lab.run(1, 3);
    expect(lab.status(3).configuration.voters).toEqual([1, 2, 3]);
    lab.run(3, 2 * ELECTION_TIMEOUT_TICKS);
    expect(lab.status(3)).toMatchObject(NOTIFIED);
    expect(lab.status(1)).toMatchObject({ role: "leader", term: 1 });
  });

  test("can rejoin with an empty disk before it has been notified", () => {
    const lab = removing();
    lab.cut(1, 3);
    lab.settle();
    lab.wipe(3);
    lab.heal();
    lab.run(1, 1);
    expect(lab.node(1).changeMembership([{ kind: "addVoter", node: 3 }])).toMatchObject({ ok: true });
    lab.run(1, 2);
    expect(lab.status(3)).toMatchObject({ commit: 3, configuration: { voters: [1, 2, 3] } });
  });
});
