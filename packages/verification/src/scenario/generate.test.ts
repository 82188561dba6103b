/** @module-tag long */

import { describe, expect, test } from "vitest";
import { durationOf, type FaultPlan } from "./fault-plan.ts";
import { generate } from "./generate.ts";
import { GUARANTEE_LIMITS, mayBegin, mayWaitForOperator, withinGuarantees } from "./guarantees.ts";
import { suitsElections } from "./lost-tail-plan.ts";
import { planFromJson } from "./plan-json.ts";
import { sharePlanOf } from "./share-plan.ts";

const plans = Array.from({ length: 2000 }, (_, index) => generate(index + 1));
const kindsOf = (faults: readonly FaultPlan[]) => new Set(faults.map(({ kind }) => kind));

describe("generated plans", () => {
  test("are the same for the same seed and differ between seeds", () => {
    expect(generate(17)).toEqual(generate(17));
    expect(new Set(plans.map((plan) => JSON.stringify({ ...plan, seed: 0 }))).size).toBe(plans.length);
  });

  test("are plain data that survives a JSON round trip", () => {
    for (const plan of plans.slice(0, 200)) expect(planFromJson(JSON.stringify(plan))).toEqual(plan);
  });

  test("are within their own bounds", () => {
    for (const { knobs, faults, safetyMs, clients } of plans) {
      expect(knobs.minInsyncReplicas).toBeLessThanOrEqual(knobs.replicationFactor);
      expect(knobs.replicationFactor).toBeLessThanOrEqual(knobs.nodeCount);
      expect(knobs.clockSkewPpm).toHaveLength(knobs.nodeCount);
      expect(knobs.journalFileBytes % 512).toBe(0);
      expect(clients.some(({ kind }) => kind === "producer")).toBe(true);
      expect(faults).toEqual([...faults].sort((one, other) => one.atMs - other.atMs));
      for (const fault of faults) {
        expect(fault.atMs).toBeLessThan(safetyMs);
        expect(durationOf(fault)).toBeGreaterThanOrEqual(0);
      }
    }
  });

  test("include plans with no faults, one kind, one family and many kinds", () => {
    const counts = plans.map(({ faults }) => kindsOf(faults).size);
    for (const count of [0, 1, 2, 4, 6]) expect(counts.filter((other) => other === count).length).toBeGreaterThan(20);
  });

  test("use every kind of fault and target", () => {
    const faults = plans.flatMap((plan) => plan.faults);
    expect([...kindsOf(faults)].sort()).toEqual(
      [
        "clockJump",
        "clockSkew",
        "crashAtEffect",
        "crashInRecovery",
        "diskError",
        "diskFull",
        "halfOpen",
        "isolate",
        "join",
        "leave",
        "loseDisks",
        "restoreFolder",
        "damageFolder",
        "fullLeader",
        "lostTail",
        "uncleanElection",
        "batchRot",
        "raftRot",
        "oddTimestamps",
        "wrongClock",
        "kill",
        "oneWay",
        "pause",
        "powerCut",
        "reset",
        "restartLoop",
        "ring",
        "rot",
        "segmentRot",
        "indexRot",
        "slowDisk",
        "slowLink",
        "split",
        "stalledDisk",
        "stalledNode",
        "terminate",
        "wipe",
      ].sort(),
    );
    const targets = new Set(faults.flatMap((fault) => ("target" in fault ? [fault.target] : [])));
    for (const target of [
      1,
      "raftLeader",
      "leaderOf0",
      "followerOf0",
      "coordinator",
      "recovering",
      "newLeader",
    ] as const) {
      expect(targets.has(target)).toBe(true);
    }
  });

  test("flip bits in the only copy, in several replicas, during moves, and with and without the scrubber", () => {
    const cases = plans.flatMap(({ knobs, faults }) =>
      faults.flatMap((fault) => {
        if (fault.kind !== "batchRot") return [];
        const replicas = knobs.replicationFactor === 1 ? "only" : fault.replicas;
        return `${replicas} ${fault.during} ${fault.segment} ${knobs.scrubStepBytes === undefined ? "off" : "on"}`;
      }),
    );
    const wanted = [
      "only moreReplicas active",
      "only nothing closed off",
      "all move active",
      "leader lowSpace active on",
    ];
    for (const start of wanted) expect(cases.filter((each) => each.startsWith(start))).not.toEqual([]);
  });

  test("lose a tail independently of flipped bits, and often through elections that the cluster can run", () => {
    const losses = plans.flatMap((plan) =>
      plan.faults.flatMap((fault) => (fault.kind === "lostTail" ? [{ ...plan, how: fault.how }] : [])),
    );
    expect(losses.filter(({ faults }) => kindsOf(faults).has("batchRot")).length).toBeLessThan(losses.length / 4);
    const elections = losses.filter(({ how }) => how === "election");
    expect(elections.length).toBeGreaterThan(losses.length / 5);
    for (const { knobs } of elections) expect(suitsElections(knobs)).toBe(true);
  });

  test.each(["batchRot", "lostTail"] as const)("have a share group as often with %s as without", (kind) => {
    const chosen = plans.filter(({ faults }) => kindsOf(faults).has(kind));
    expect(chosen.filter((plan) => sharePlanOf(plan) !== undefined).length / chosen.length).toBeGreaterThan(0.28);
  });

  test("take metadata snapshots in about a third of the runs", () => {
    const share = plans.filter(({ knobs }) => knobs.raftSnapshotEntries !== undefined).length / plans.length;
    expect(share).toBeCloseTo(1 / 3, 1);
  });

  test("have groups of both protocols", () => {
    const groups = plans.flatMap(({ clients }) => clients.filter((client) => client.kind === "group"));
    const consumerProtocolGroups = groups.filter(({ protocol }) => protocol === "consumer").length / groups.length;
    expect(consumerProtocolGroups).toBeGreaterThan(0.3);
    expect(consumerProtocolGroups).toBeLessThan(0.5);
  });

  test("outlive every period in one of 20 runs, with all features at once", () => {
    const chosen = plans.filter(({ knobs }) => knobs.expiry !== undefined);
    expect(chosen).toHaveLength(plans.length / 20);
    for (const { knobs, clients, safetyMs } of chosen) {
      const { producerIdMs, transactionalIdMs, offsetsMs, segmentMs } = knobs.expiry!;
      const retentions = [knobs.retention.ageMs, knobs.backup!.retentionMs];
      const longestMs = Math.max(producerIdMs, transactionalIdMs, offsetsMs, segmentMs, ...retentions);
      expect(2 * longestMs).toBeLessThanOrEqual(safetyMs);
      const kinds = clients.map(({ kind }) => kind);
      expect(kinds).toEqual(expect.arrayContaining(["transactions", "group", "share", "schedule"]));
    }
  });

  test("lose records in one of 15 runs, for every reason, and with every feature", () => {
    const chosen = plans.filter(({ knobs }) => knobs.uncleanTopic !== undefined);
    expect(chosen.length / plans.length).toBeCloseTo(1 / 15);
    const cases = new Set<string>();
    for (const { knobs, clients, faults } of chosen) {
      const kinds = clients.map(({ kind }) => kind);
      expect(kinds).toEqual(expect.arrayContaining(["producer", "transactions", "group", "share"]));
      const elections = faults.filter((fault) => fault.kind === "uncleanElection");
      expect(elections).not.toEqual([]);
      const features = `${knobs.uncleanTopic!.enabledBy} ${knobs.compacted} ${knobs.expiry !== undefined}`;
      for (const { leader } of elections) cases.add(`${leader} ${features}`);
    }
    expect(cases.size).toBeGreaterThanOrEqual(3 * 3 * 2 * 2 - 2);
  });

  test("require only documented guarantees", () => {
    for (const plan of plans) {
      expect(withinGuarantees(plan)).toEqual(plan);
      if (plan.knobs.replicationFactor > 1) continue;
      for (const kind of ["wipe", "rot", "segmentRot"] as const) expect(kindsOf(plan.faults)).not.toContain(kind);
    }
  });
});

describe("share groups", () => {
  test("are in about a third of the plans that need not have one, with every kind of operator", () => {
    const others = plans.filter(({ knobs }) => knobs.expiry === undefined && knobs.uncleanTopic === undefined);
    const groups = others.slice(0, 600).flatMap((plan) => sharePlanOf(plan) ?? []);
    expect(groups.length).toBeGreaterThan(160);
    expect(groups.length).toBeLessThan(240);
    expect(new Set(groups.map(({ operator }) => operator)).size).toBe(6);
  });
});

describe("plans restricted to some fault kinds", () => {
  const accidents = ["loseDisks", "restoreFolder", "damageFolder"] as const;
  const chosen = Array.from({ length: 100 }, (_, index) => generate(index + 1, accidents));

  test("contain all of those kinds, on clusters that can tolerate them", () => {
    expect([...kindsOf(chosen.flatMap(({ faults }) => faults))].sort()).toEqual([...accidents].sort());
    expect(chosen.filter(({ faults }) => faults.length > 0).length).toBeGreaterThan(80);
    for (const { knobs } of chosen) {
      expect(knobs.replicationFactor).toBeGreaterThan(1);
      expect(knobs.clockSkewPpm).toHaveLength(knobs.nodeCount);
    }
  });

  test("retain records for days if a clock is wrong", () => {
    for (let seed = 1; seed <= 50; seed++) {
      const { retention, compacted } = generate(seed, ["wrongClock"]).knobs;
      expect(retention.ageMs === -1 || retention.ageMs >= 86_400_000).toBe(true);
      expect(compacted && retention.ageMs > 0).toBe(false);
    }
  });
});

describe("the limits of the guarantees", () => {
  const calm = { isrComplete: true, faultsInProgress: false, diskBeingReplaced: false };
  const lost = (["wipe", "rot", "segmentRot"] as const).map(
    (kind) => ({ atMs: 0, kind, target: 1, durationMs: 100 }) as const,
  );
  const kill = { atMs: 0, kind: "kill", target: 1, durationMs: 100 } as const;

  test("a disk is lost only while all replicas are in sync", () => {
    for (const fault of lost) {
      expect(mayBegin(fault, calm)).toBe(true);
      expect(mayBegin(fault, { ...calm, isrComplete: false })).toBe(false);
      expect(mayBegin(fault, { ...calm, faultsInProgress: true })).toBe(false);
    }
    expect(mayBegin(kill, { ...calm, isrComplete: false })).toBe(true);
  });

  test("a directory is modified only if no records are acknowledged before they are on disk", () => {
    const plan = generate(1, ["damageFolder"]);
    expect(plan.faults.length).toBeGreaterThan(0);
    expect(withinGuarantees({ ...plan, knobs: { ...plan.knobs, flushMessages: 10 } }).faults).toEqual([]);
    for (const fault of plan.faults) expect(mayBegin(fault, { ...calm, isrComplete: false })).toBe(false);
  });

  test("a cluster may wait for an operator if no majority has kept its disks", () => {
    expect(mayWaitForOperator({ voters: 3, intact: 2 })).toBe(false);
    expect(mayWaitForOperator({ voters: 3, intact: 1 })).toBe(true);
    expect(mayWaitForOperator({ voters: 4, intact: 2 })).toBe(true);
  });

  test("no fault starts while a disk is being replaced", () => {
    expect(mayBegin(kill, { ...calm, diskBeingReplaced: true })).toBe(false);
  });

  test("before a topic exists, enough nodes stay to host its replicas", () => {
    const leave = { atMs: -400, kind: "leave", target: 1 } as const;
    const plan = generate(1);
    const left = (replicationFactor: number, faults: readonly FaultPlan[]) => {
      const knobs = { ...plan.knobs, nodeCount: 3, replicationFactor };
      return withinGuarantees({ ...plan, knobs, faults }).faults;
    };
    expect(left(3, [leave])).toEqual([]);
    expect(left(2, [leave])).toEqual([leave]);
    expect(left(2, [leave, leave])).toEqual([]);
    expect(left(3, [{ ...leave, atMs: 0 }])).toHaveLength(1);
  });

  test("every limit has a reason and an effect", () => {
    for (const { limit, reason, keeps, allows, mayWait } of GUARANTEE_LIMITS) {
      expect(limit.length).toBeGreaterThan(20);
      expect(reason.length).toBeGreaterThan(20);
      expect(keeps ?? allows ?? mayWait).toBeDefined();
    }
  });
});

describe("a plan from JSON", () => {
  const plan = generate(1);
  test.each([
    ["{", "the plan is not JSON"],
    ["3", "the plan is not an object"],
    [JSON.stringify({ ...plan, seed: "x" }), 'the plan has no number "seed"'],
    [JSON.stringify({ ...plan, faults: {} }), 'the plan has no list "faults"'],
    [JSON.stringify({ ...plan, faults: [{}] }), 'every entry of "faults" needs a "kind"'],
    [JSON.stringify({ ...plan, knobs: { ...plan.knobs, disk: {} } }), 'the plan has no "knobs.disk.syncMs"'],
  ])("is rejected with the reason: %.30s", (text, reason) => {
    expect(() => planFromJson(text)).toThrow(reason);
  });
});
