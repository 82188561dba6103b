import { describe, expect, test } from "vitest";
import { addressOf, decodeConfiguration, encodeConfiguration, unsafelyRecoverQuorum } from "../src/index.ts";
import { Lab } from "./lab.ts";

/** Adds voters that the leader has not heard from. */
const FORCE = { force: true };

describe("membership changes (thesis, chapter 4)", () => {
  test("a new voter counts from the moment its entry is in the log", () => {
    const lab = new Lab({ nodes: [1, 2], voters: [1] });
    lab.elect(1);
    lab.propose(1, "a");
    expect(lab.node(1).changeMembership([{ kind: "addVoter", node: 2 }], "auto", FORCE)).toEqual({
      ok: true,
      index: 3,
    });
    expect(lab.status(1).configuration.voters).toEqual([1, 2]);
    lab.process(1);
    expect(lab.status(1).commit).toBe(2);
    lab.settle();
    lab.tick(1);
    lab.settle();
    expect(lab.status(1).commit).toBe(3);
    expect(lab.applied(2)).toEqual(["a"]);
    expect(lab.status(2).configuration.voters).toEqual([1, 2]);
  });

  test("a joining node starts without voters, never campaigns, and learns the members from the log", () => {
    const lab = new Lab({ nodes: [1, 2, 3], voters: [1, 2], joining: [3] });
    for (let tick = 0; tick < 50; tick++) lab.tick(3);
    lab.settle();
    expect(lab.status(3)).toMatchObject({ role: "follower", term: 0, configuration: { voters: [] } });
    lab.elect(1);
    lab.propose(1, "a");
    expect(lab.node(1).changeMembership([{ kind: "addLearner", node: 3, identity: "disk" }])).toMatchObject({
      ok: true,
    });
    lab.settle();
    lab.tick(1);
    lab.settle();
    expect(lab.applied(3)).toEqual(["a"]);
    expect(lab.status(3).configuration).toMatchObject({ voters: [1, 2], learners: [3] });
    const other = lab.node(1).changeMembership([{ kind: "addVoter", node: 3, identity: "another disk" }]);
    expect(other).toEqual({ ok: false, reason: "identity" });
    expect(lab.node(1).changeMembership([{ kind: "addVoter", node: 3 }])).toMatchObject({ ok: true });
  });

  test("a joining node takes no snapshot before it knows the members", () => {
    const lab = new Lab({ nodes: [1, 2], voters: [1], joining: [2] });
    lab.node(2).step({
      kind: "appendRequest",
      from: 1,
      to: 2,
      term: 1,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [{ index: 1, term: 1, kind: "noop", data: new Uint8Array(0) }],
      leaderCommit: 1,
    });
    lab.process(2);
    expect(lab.status(2).applied).toBe(1);
    expect(lab.node(2).compact(new Uint8Array(0))).toBe(false);
  });

  test("happen one at a time, and only after an entry of the leader's term is committed", () => {
    const lab = new Lab({ nodes: [1, 2, 3], voters: [1, 2, 3] });
    const change = () => lab.node(1).changeMembership([{ kind: "addLearner", node: 4 }]);
    expect(change()).toEqual({ ok: false, reason: "notLeader" });
    lab.node(1).campaign();
    lab.process(1);
    while (lab.status(1).role !== "leader") lab.deliver(lab.inFlight.shift()!);
    expect(change()).toEqual({ ok: false, reason: "notReady" });
    lab.settle();
    expect(change()).toMatchObject({ ok: true });
    expect(lab.node(1).changeMembership([{ kind: "addVoter", node: 4 }])).toEqual({ ok: false, reason: "pending" });
    lab.settle();
    expect(lab.node(1).changeMembership([{ kind: "addVoter", node: 4 }])).toMatchObject({ ok: true });
  });

  test("an empty change, or one that leaves no voter, is rejected", () => {
    const lab = new Lab({ nodes: [1] });
    lab.elect(1);
    expect(lab.node(1).changeMembership([{ kind: "remove", node: 1 }])).toEqual({ ok: false, reason: "invalid" });
    expect(lab.node(1).changeMembership([])).toEqual({ ok: false, reason: "invalid" });
    expect(lab.node(1).changeMembership([{ kind: "addVoter", node: 0 }])).toEqual({ ok: false, reason: "invalid" });
    expect(lab.node(1).leaveJoint()).toEqual({ ok: false, reason: "notJoint" });
  });

  test("several voters change through a joint configuration, which is left automatically", () => {
    const lab = new Lab({ nodes: [1, 2, 3, 4, 5], voters: [1, 2, 3] });
    lab.elect(1);
    const changes = [2, 3].map((node) => ({ kind: "remove", node }) as const);
    const result = lab
      .node(1)
      .changeMembership([...changes, { kind: "addVoter", node: 4 }, { kind: "addVoter", node: 5 }], "auto", FORCE);
    expect(result).toEqual({ ok: true, index: 2 });
    expect(lab.status(1).configuration).toMatchObject({
      voters: [1, 4, 5],
      votersOutgoing: [1, 2, 3],
      autoLeave: true,
    });
    lab.settle();
    expect(lab.status(1)).toMatchObject({ commit: 3, configurationIndex: 3 });
    for (const id of [1, 4, 5]) {
      expect(lab.status(id).configuration).toMatchObject({ voters: [1, 4, 5], votersOutgoing: [], autoLeave: false });
    }
  });

  test("in a joint configuration both majorities are needed", () => {
    const lab = new Lab({ nodes: [1, 2, 3, 4, 5], voters: [1, 2, 3] });
    lab.elect(1);
    for (const old of [2, 3]) lab.cut(1, old);
    const changes = [4, 5].map((node) => ({ kind: "addVoter", node }) as const);
    lab.node(1).changeMembership([...changes, { kind: "remove", node: 3 }], "jointExplicit", FORCE);
    lab.settle();
    expect(lab.status(1).peers.get(5)?.match).toBe(2);
    expect(lab.status(1).commit).toBe(1);
    lab.heal();
    lab.tick(1);
    lab.settle();
    expect(lab.status(1)).toMatchObject({ commit: 2, configurationIndex: 2 });
    expect(lab.node(1).changeMembership([{ kind: "remove", node: 2 }])).toEqual({ ok: false, reason: "joint" });
    expect(lab.node(1).leaveJoint()).toEqual({ ok: true, index: 3 });
    lab.settle();
    expect(lab.status(1).configuration).toMatchObject({ voters: [1, 2, 4, 5], votersOutgoing: [] });
  });

  test("truncating a configuration restores the previous one", () => {
    const lab = new Lab({ nodes: [1, 2, 3] });
    lab.elect(1);
    lab.cutOff(1);
    lab.node(1).changeMembership([{ kind: "remove", node: 3 }]);
    lab.process(1);
    expect(lab.status(1).configuration.voters).toEqual([1, 2]);
    lab.inFlight = [];
    lab.node(3).forgetLeader();
    lab.tick(2, 11);
    lab.settle();
    lab.heal();
    lab.tick(2);
    lab.settle();
    expect(lab.status(1)).toMatchObject({ leader: 2, configurationIndex: 0 });
    expect(lab.status(1).configuration.voters).toEqual([1, 2, 3]);
  });

  test("a learner forgets a leader that is silent for an election timeout, until it hears from one again", () => {
    const lab = new Lab({ nodes: [1, 2, 3], voters: [1, 2], learners: [3] });
    lab.elect(1);
    lab.tick(3, 9);
    expect(lab.status(3)).toMatchObject({ role: "follower", leader: 1 });
    lab.tick(3, 20);
    expect(lab.status(3)).toMatchObject({ role: "follower", term: 1, leader: 0 });
    lab.tick(1);
    lab.settle();
    expect(lab.status(3)).toMatchObject({ role: "follower", term: 1, leader: 1 });
  });

  test("learners receive the log but count toward no quorum (section 4.2.1)", () => {
    const lab = new Lab({ nodes: [1, 2, 3], voters: [1, 2], learners: [3] });
    lab.elect(1);
    lab.cut(1, 2);
    lab.propose(1, "a");
    lab.settle();
    expect(lab.status(1).peers.get(3)).toMatchObject({ match: 2, voter: false });
    expect(lab.status(1).commit).toBe(1);
    lab.tick(3, 100);
    expect(lab.status(3).role).toBe("follower");
    lab.tick(1, 10);
    expect(lab.status(1).role).toBe("follower");
  });

  test("a leader that is removed leads until that is committed, then hands over and steps down (section 4.2.2)", () => {
    const lab = new Lab({ nodes: [1, 2, 3] });
    lab.elect(1);
    lab.node(1).changeMembership([{ kind: "remove", node: 1 }]);
    lab.process(1);
    expect(lab.status(1).role).toBe("leader");
    lab.settle();
    expect(lab.status(1)).toMatchObject({ role: "follower", commit: 2 });
    const successor = [2, 3].find((id) => lab.status(id).role === "leader");
    expect(successor).toBeDefined();
    lab.tick(1, 100);
    expect(lab.status(1).role).toBe("follower");
  });

  test("its own log does not count while it is being removed", () => {
    const lab = new Lab({ nodes: [1, 2, 3] });
    lab.elect(1);
    lab.node(1).changeMembership([{ kind: "remove", node: 1 }]);
    lab.cut(1, 3);
    lab.settle();
    expect(lab.status(1).commit).toBe(1);
    expect(lab.status(1).peers.get(2)?.match).toBe(2);
  });

  test("a node that knows of its uncommitted removal may still win a needed election (section 4.2.2)", () => {
    const lab = new Lab({ nodes: [1, 2, 3], voters: [1, 2] });
    lab.elect(1);
    // C_new without node 1 is in node 1's log alone; node 2 has the shorter log and cannot win without it.
    lab.cutOff(1);
    lab.node(1).changeMembership([{ kind: "remove", node: 1 }]);
    lab.process(1);
    lab.inFlight = [];
    lab.tick(1, 10);
    expect(lab.status(1).role).toBe("follower");
    lab.inFlight = [];
    lab.heal();
    lab.node(2).forgetLeader();
    lab.tick(1, 10);
    lab.settle();
    expect(lab.status(2)).toMatchObject({ role: "leader" });
    expect(lab.status(2).configuration.voters).toEqual([2]);
  });

  test("a removed node that does not know it causes no disruption (section 4.2.3)", () => {
    const lab = new Lab({ nodes: [1, 2, 3, 4] });
    lab.elect(1);
    lab.cut(1, 4);
    lab.node(1).changeMembership([{ kind: "remove", node: 4 }]);
    lab.settle();
    for (let round = 0; round < 30; round++) {
      lab.tick(4, 5);
      lab.tick(1);
      lab.settle();
    }
    expect(lab.status(1)).toMatchObject({ role: "leader", term: 1 });
    expect(lab.status(4)).toMatchObject({ term: 1 });
  });
});

describe("a change without a majority that responds", () => {
  const NO_QUORUM = { ok: false, reason: "noQuorum" };

  test("is rejected until the new voter has responded as a learner", () => {
    const lab = new Lab({ nodes: [1, 2], voters: [1], joining: [2] });
    lab.elect(1);
    const promote = () => lab.node(1).changeMembership([{ kind: "addVoter", node: 2 }]);
    expect(promote()).toEqual(NO_QUORUM);
    lab.cut(1, 2);
    lab.node(1).changeMembership([{ kind: "addLearner", node: 2 }]);
    lab.settle();
    expect(promote()).toEqual(NO_QUORUM);
    lab.heal();
    lab.run(1, 1);
    expect(promote()).toEqual({ ok: true, index: 3 });
  });

  test("is rejected if it removes a healthy voter while another is down", () => {
    const lab = new Lab({ nodes: [1, 2, 3] });
    lab.elect(1);
    lab.cutOff(3);
    lab.run(1, 10);
    expect(lab.node(1).changeMembership([{ kind: "remove", node: 2 }])).toEqual(NO_QUORUM);
    expect(lab.node(1).changeMembership([{ kind: "remove", node: 3 }])).toEqual({ ok: true, index: 2 });
  });
});

describe("a member's address", () => {
  function withAddresses(): Lab {
    const lab = new Lab({ nodes: [1, 2, 3], voters: [1, 2], joining: [3] });
    lab.elect(1);
    lab.node(1).changeMembership([
      { kind: "addVoter", node: 1, address: "a:1" },
      { kind: "addLearner", node: 3, address: "c:3" },
    ]);
    lab.settle();
    return lab;
  }

  test("is replicated, survives a promotion, and ends with the membership", () => {
    const lab = withAddresses();
    lab.node(1).changeMembership([{ kind: "addVoter", node: 3 }], "jointAuto");
    lab.settle();
    expect([1, 2, 3].map((id) => addressOf(lab.status(2).configuration, id))).toEqual(["a:1", undefined, "c:3"]);
    lab.node(1).changeMembership([{ kind: "remove", node: 3 }]);
    expect(lab.status(1).configuration.addresses).toEqual([{ node: 1, address: "a:1" }]);
  });

  test("needs version 4 of the encoding, which is not used without one", () => {
    const { addresses, ...members } = withAddresses().status(1).configuration;
    const bytes = encodeConfiguration({ ...members, addresses: addresses! });
    expect([bytes[0], encodeConfiguration(members)[0]]).toEqual([4, 1]);
    expect(decodeConfiguration(bytes)).toEqual({ ...members, addresses });
    for (let end = 0; end < bytes.length; end++) expect(decodeConfiguration(bytes.subarray(0, end))).toBeUndefined();
  });

  test.each(["", "a b", "é", "a".repeat(513), 9092])("%j is invalid", (address) => {
    const change = { kind: "addLearner", node: 4, address: address as string } as const;
    expect(withAddresses().node(1).changeMembership([change])).toEqual({ ok: false, reason: "invalid" });
  });

  test("survives the recovery from quorum loss", () => {
    const result = unsafelyRecoverQuorum({ id: 1, voters: [1, 2], log: withAddresses().log(1) });
    const recovered = result.ok ? decodeConfiguration(result.write.entries[0]!.data) : undefined;
    expect(recovered).toMatchObject({ voters: [1], addresses: [{ node: 1, address: "a:1" }] });
  });
});
