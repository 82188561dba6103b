import { acknowledgeTypes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { ShareRig } from "./testing/share-rig.ts";

const { accept, release, reject } = acknowledgeTypes;

describe("ShareFetch", () => {
  it("delivers each record to one member until it is accepted or rejected, also after a restart", () => {
    const rig = new ShareRig();
    rig.produce([3, 3]);
    const [a, b] = [rig.member("a"), rig.member("b")];
    expect(a.take({ maxRecords: 2 })).toEqual(["0-2#1"]);
    expect(b.take()).toEqual(["3-5#1"]);
    expect(b.acknowledge([[3, 5, accept, release, reject]])).toBe(0);
    expect(b.take()).toEqual(["4-4#2"]);
    rig.restart();
    expect(rig.member("c").take({ maxWaitMs: 5000 })).toEqual(["0-2#1", "4-4#2"]);
  });
});
