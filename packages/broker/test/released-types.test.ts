/**
 * Code as users of earlier releases wrote it, which `npm run typecheck` compiles. If it stops compiling, fix the type.
 *
 * A member that 0.3 added as required cannot become optional for the values of 0.2, because programs of 0.3 read it
 * without a check. Those values appear here with the change that `docs/operations/upgrade-notes.md` gives.
 */
import type { AppendAhead } from "@chronik/wal";
import { describe, expect, expectTypeOf, it } from "vitest";
import type { BrokerPorts, NodeConfigValues, NodeStanding, Timers } from "../src/index.ts";
import type { RecoveryPlan } from "../src/inspect/index.ts";
import { nodePorts } from "../src/nodejs/index.ts";

/** The types of 0.2, spelled out so that they do not follow the current ones. */
interface FormerNodeStanding {
  readonly hearsMajority: boolean;
  readonly replicas: number;
  readonly behind: number;
  readonly needing: number;
  readonly alone: number;
  readonly hasDecidingVote: boolean;
}

interface FormerRecoveryPlan extends Pick<RecoveryPlan, "survivor" | "report"> {
  readonly birth: string | null;
  readonly topicCount: number;
  readonly sameMachine: readonly number[];
  readonly complete: readonly string[];
  readonly behind: readonly string[];
  readonly elsewhere: readonly string[];
}

interface FormerAppendAhead {
  pays(sizeBytes: number): boolean;
  verify(batch: Uint8Array, done: (isIntact: boolean) => void): void;
  write(batch: Uint8Array, done: () => void): void;
}

describe("values can be read as in 0.2 and 0.3, and written with only the members of 0.3", () => {
  it("NodeStanding", () => {
    type Released = FormerNodeStanding & { reachesMajority: boolean; hasCorruptStartupFile: boolean };
    expectTypeOf<NodeStanding>().toExtend<Released>();
    expectTypeOf<Released>().toExtend<NodeStanding>();
  });

  it("RecoveryPlan", () => {
    type Released = FormerRecoveryPlan & { clusterInstanceId: string | null };
    expectTypeOf<RecoveryPlan>().toExtend<Released>();
    expectTypeOf<Released>().toExtend<RecoveryPlan>();
  });

  it("AppendAhead", () => {
    type Released = FormerAppendAhead & { isWorthwhile(sizeBytes: number): boolean };
    expectTypeOf<AppendAhead>().toExtend<Released>();
    expectTypeOf<Released>().toExtend<AppendAhead>();
  });
});

describe("clientTime", () => {
  const checks: Timers = { set: () => ({ cancel() {} }), defer() {} };
  const common = { skippedMs: 0, timers: nodePorts().timers, recordsNowMs: (nowMs: number) => nowMs };

  it("has looks in the result of nodePorts, as in 0.2", () => {
    const ports = nodePorts({ clientTime: { ...common, looks: checks } });
    const looks: Timers = ports.clientTime!.looks;
    expect(looks).toBe(checks);
  });

  it("can be written with either name and narrowed by either name, as in 0.3", () => {
    // Without exactOptionalPropertyTypes, which many users leave off, an optional name would defeat the narrowing.
    expectTypeOf<keyof NonNullable<BrokerPorts["clientTime"]> & ("looks" | "expirationTimers")>().toBeNever();
    const all: BrokerPorts[] = [
      { ...nodePorts(), clientTime: { ...common, looks: checks } },
      nodePorts({ clientTime: { ...common, expirationTimers: checks, recordsNowMs: (nowMs) => nowMs } }),
      nodePorts({ clientTime: { ...common, expirationTimers: checks, looks: checks } }),
    ];
    for (const ports of all) {
      const time = ports.clientTime!;
      const byCurrentName: Timers = "expirationTimers" in time ? time.expirationTimers : time.looks;
      const byFormerName: Timers = "looks" in time ? time.looks : time.expirationTimers;
      expect(byCurrentName).toBe(checks);
      expect(byFormerName).toBe(checks);
    }
  });
});

it("NodeConfigValues can be written without the settings of 0.5, and read as in 0.4", () => {
  type Later = "chronik.image.defaults" | "health.accepted.risks" | "max.decompressed.message.bytes";
  expectTypeOf<Omit<NodeConfigValues, Later>>().toExtend<NodeConfigValues>();
  expectTypeOf<NodeConfigValues["num.partitions"]>().toEqualTypeOf<number>();
});
