import type { Configuration } from "@chronik/raft-core";
import { describe, expect, it } from "vitest";
import { registerNode, TestCluster } from "../../metadata/testing/cluster.ts";
import { isOutdated, isTrusted } from "./directory-of.ts";
import { connectionIncarnation } from "./incarnation.ts";

const configurationOf = (voters: number[], more: Partial<Configuration> = {}): Configuration => {
  return { voters, votersOutgoing: [], learners: [], learnersNext: [], witnesses: [], autoLeave: false, ...more };
};

const { image } = new TestCluster().register(1, 2, 3);
const accepts = (configuration: Configuration, directoryId: string | undefined, settled = true) =>
  isTrusted(
    { configuration, image, isSettled: () => settled },
    { node: 3, identity: { incarnation: 0, directoryId, directoryStarts: 0 } },
  );

describe("isOutdated", () => {
  const cluster = new TestCluster();
  const incarnation = "00000000000010";
  cluster.do(registerNode(3, { incarnation, directoryStarts: 7 }));
  const starts = (directoryStarts: number, more: object = {}) =>
    isOutdated(cluster.image.nodes, 3, { incarnation: 5, directoryId: "disk-3", directoryStarts, ...more });

  it("detects a directory that was not opened more often than the registered one", () => {
    expect([starts(6), starts(7), starts(8)]).toEqual([true, true, false]);
  });

  it("ignores the registered process, other directories, and directories without a start count", () => {
    expect(starts(7, { incarnation: connectionIncarnation(incarnation) })).toBe(false);
    expect(starts(1, { directoryId: "new" })).toBe(false);
    expect(starts(0)).toBe(false);
  });
});

describe("isTrusted", () => {
  it("trusts an initial voter only with its registered directory", () => {
    const three = configurationOf([1, 2, 3]);
    expect([accepts(three, "disk-3"), accepts(three, "new")]).toEqual([true, false]);
    expect(accepts(three, undefined)).toBe(true);
  });

  it("trusts a member with the directory in the configuration, regardless of its registration", () => {
    const named = configurationOf([1, 2, 3], { identities: [{ node: 3, identity: "new" }] });
    expect([accepts(named, "disk-3"), accepts(named, "new")]).toEqual([false, true]);
  });

  it("trusts a leader with any directory except an outdated copy", () => {
    const known = { configuration: configurationOf([1, 2, 3]), image, isSettled: () => true };
    const identity = { incarnation: 0, directoryId: "new", directoryStarts: 0 };
    expect(isTrusted(known, { node: 3, identity, leads: true })).toBe(true);
    const cluster = new TestCluster().register(1, 2);
    cluster.do(registerNode(3, { incarnation: "00000000000010", directoryStarts: 7 }));
    const copy = { incarnation: 5, directoryId: "disk-3", directoryStarts: 7 };
    expect(isTrusted({ ...known, image: cluster.image }, { node: 3, identity: copy, leads: true })).toBe(false);
  });

  it("trusts either of two voters, as long as no node can have joined without the other", () => {
    const two = configurationOf([2, 3]);
    expect([accepts(two, "new"), accepts(two, "new", false)]).toEqual([true, false]);
    expect(accepts(configurationOf([2, 3], { learners: [4] }), "new")).toBe(false);
    const known = { configuration: configurationOf([2, 3], { learners: [4] }), image, isSettled: () => true };
    const identity = { incarnation: 0, directoryId: "new", directoryStarts: 0 };
    expect(isTrusted({ ...known, isBehind: () => true }, { node: 3, identity })).toBe(true);
    expect(accepts(configurationOf([2, 3], { votersOutgoing: [1, 2, 3] }), "new")).toBe(false);
  });
});
