import { errorCodes, ProtocolError } from "@chronik/kafka-protocol";
import { expect, it, onTestFinished, vi } from "vitest";
import { assemblyOf } from "../node/broker-node.ts";
import { TieredLookup } from "../partitions/index.ts";
import { readMetrics } from "../testing/read-metrics.ts";
import { ShareRig } from "./handlers/testing/share-rig.ts";
import { ShareCoordinator } from "./state/share-coordinator.ts";

/** Returns a function that fetches for some seconds, and then returns the node's problems. */
function consumer(rig: ShareRig): (seconds: number) => string[] {
  const member = rig.member("a", { partitions: [0, 1] });
  return (seconds) => {
    for (let second = 0; second < seconds; second++) {
      member.fetch({ maxWaitMs: 0 });
      rig.sim.advance(1000);
    }
    const { findings } = assemblyOf(rig.sim.node)!.health.checks.report();
    return findings.filter(({ isProblem }) => isProblem).map(({ message }) => message);
  };
}

it("reports a share group whose coordinator has failed to load the state, until it recovers", () => {
  const rig = new ShareRig();
  const execute = vi.spyOn(ShareCoordinator.prototype, "execute");
  onTestFinished(() => execute.mockRestore());
  execute.mockImplementation((_sender, _attempt, done) => done(errorCodes.NOT_COORDINATOR));
  const consume = consumer(rig);
  expect(consume(5)).toEqual([]);
  expect(consume(7)).toEqual([
    expect.stringMatching(/^share group workers cannot consume jobs-0: its state in __share_group_state-\d+ is unav/),
  ]);
  expect(readMetrics(rig.sim.node.metrics).get('chronik_health_problems{kind="stalledSharePartition"}')).toBe(1);
  execute.mockRestore();
  expect(consume(1)).toEqual([]);
});

it("reports a share group whose start offset cannot be found because a batch cannot be decoded", () => {
  const rig = new ShareRig();
  rig.configure({ "share.auto.offset.reset": "by_duration:PT1H" });
  rig.resetOffset(-1);
  const first = vi.spyOn(TieredLookup.prototype, "first").mockImplementation(() => {
    throw new ProtocolError("COMPRESSION_FAILED", "invalid gzip data");
  });
  onTestFinished(() => first.mockRestore());
  const consume = consumer(rig);
  expect(consume(15)).toEqual([expect.stringContaining("cannot consume jobs-0: a batch cannot be decoded")]);
  rig.configure({ "share.auto.offset.reset": "earliest" });
  expect(consume(3)).toEqual([]);
});
