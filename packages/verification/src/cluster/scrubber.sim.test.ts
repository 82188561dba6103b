/** @module-tag long */

import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { PAUSED, corruptibleCluster as setup, TOPIC, VALUES } from "./testing/corruptible-cluster.ts";

const POSITION_FILE = "/data/scrubber-position";

describe("the scrubber", () => {
  it.each([
    ["leader", 1],
    ["follower", 3],
  ])("repairs a corrupt %s", (_, node) => {
    const { world, corrupt, untilRepaired, scrubberOf, isrSizeMin } = setup([1, 2, 3], { minInsyncReplicas: 3 });
    corrupt(node, 2);
    untilRepaired();
    world.queue.runFor(100);
    expect([scrubberOf(node).totals.repairs, scrubberOf(node).unrepaired, isrSizeMin()]).toEqual([1, 0, 3]);
  });

  it("reports a replica as corrupt until every batch of the segment is repaired", () => {
    const { world, corrupt, scrubberOf } = setup([1, 2], { ...PAUSED, minInsyncReplicas: 1 });
    for (const record of [0, 2]) corrupt(1, record);
    const scrubber = scrubberOf(1);
    const partition = world.cluster
      .inspect(1)!
      .services.replicas.all()
      .find(({ topic }) => topic === TOPIC)!;
    // The scrubber is paused, and a read finds only the first batch.
    scrubber.readFailed(partition, { offset: 0, position: 0 });
    world.until(() => scrubber.totals.repairs > 0);
    world.until(() => scrubber.findings.length === 0);
    expect([scrubber.totals.repairs, scrubber.unrepaired]).toEqual([2, 0]);
  });

  it("refills two corrupt replicas one after the other", () => {
    const { world, lose, untilRepaired, isrSizeMin, setRate } = setup([1, 2, 3], PAUSED);
    lose(1, 2);
    lose(2, 8);
    // Both repairs are proposed before either is decided.
    const held: (() => void)[] = [];
    for (const node of [1, 2]) {
      const { metadata } = world.cluster.inspect(node)!.log;
      const propose = metadata.propose.bind(metadata);
      metadata.propose = (...args) => {
        if (args[0].kind !== "repairReplica" || held.length === 2) return propose(...args);
        held.push(() => propose(...args));
      };
    }
    setRate("65536");
    world.until(() => held.length === 2);
    for (const propose of held) propose();
    untilRepaired();
    expect(isrSizeMin()).toBe(2);
  });

  it("keeps the only copy in service", () => {
    const { world, client, corrupt, states, scrubberOf } = setup([1]);
    corrupt(1, 2);
    world.until(() => scrubberOf(1).totals.corruptions === 3);
    expect([states(), scrubberOf(1).unrepaired]).toEqual([["online"], 1]);
    expect(client.produce(TOPIC, ["new"])?.errorCode).toBe(errorCodes.NONE);
  });

  it("checks unrepaired corruption after a restart, even if it is paused", () => {
    const { world, machine, corrupt, scrubberOf, setRate } = setup([1]);
    corrupt(1, 8);
    world.until(() => scrubberOf(1).unrepaired === 1);
    setRate("0");
    machine(1).terminate();
    world.until(() => !machine(1).isUp);
    machine(1).start();
    world.until(() => world.cluster.readyNodes.includes(1) && scrubberOf(1).totals.corruptions === 1);
    // The search for a copy follows the detection.
    world.queue.runFor(100);
    expect(scrubberOf(1).findings).toMatchObject([{ offset: 8, isOnlyCopy: true }]);
  });

  it("repairs replicas that are all corrupt in different batches", () => {
    const { corrupt, untilRepaired, isrSizeMin } = setup([1, 2, 3]);
    for (const [node, record] of [
      [1, 2],
      [1, 3],
      [2, 3],
      [2, 19],
      [3, 2],
    ] as const)
      corrupt(node, record);
    untilRepaired();
    expect(isrSizeMin()).toBe(3);
  });

  it("discards nothing if all replicas need a refill", () => {
    const { world, lose, states, isrSizeMin, scrubberOf } = setup([1, 2, 3], { minInsyncReplicas: 1 });
    for (const node of [1, 2, 3]) lose(node, 7 * node - 6);
    world.queue.runFor(7000);
    expect([1, 2, 3].map((node) => scrubberOf(node).unrepaired)).toEqual([1, 1, 1]);
    expect([states(), isrSizeMin()]).toEqual([["online", "online", "online"], 3]);
  });

  it("postpones a refill that would leave too few in-sync replicas", () => {
    const { world, client, machine, lose, untilRepaired, isrSizeMin, scrubberOf } = setup([1, 2, 3]);
    machine(3).kill();
    world.until(() => world.isr(TOPIC, 1).length === 2);
    lose(2, 2);
    world.until(() =>
      scrubberOf(2).findings.some((finding) => finding.kind === "replica" && /ISR/.test(`${finding.obstacle}`)),
    );
    expect(client.consume(TOPIC)).toEqual(VALUES);
    machine(3).start();
    untilRepaired();
    expect(isrSizeMin()).toBe(2);
  });

  it("repairs the last log from a retained copy if the source dies during a refill", () => {
    const { world, client, machine, corrupt, lose } = setup([1, 2, 3], { minInsyncReplicas: 1 });
    lose(3, 2);
    world.until(() => world.replica(3, TOPIC)?.logEndOffset === 0);
    corrupt(2, 14);
    machine(1).kill();
    // Only the retained copy on node 3 has the batch.
    world.until(() => `${world.isr(TOPIC, 2)}` === "2,3");
    expect([world.replica(2, TOPIC)?.logState, client.consume(TOPIC)]).toEqual(["online", VALUES]);
  });

  it("pauses between passes, and follows changes of its rate", () => {
    const { world, scrubberOf, setRate } = setup([1], { scrubber: { ...PAUSED.scrubber, intervalMs: 3_600_000 } });
    const { totals } = scrubberOf(1);
    expect(totals.readBytes).toBe(0);
    setRate("1024");
    world.queue.runFor(2000);
    expect(totals.readBytes).toBeGreaterThan(0);
    expect(totals.readBytes).toBeLessThanOrEqual(3 * 1024);
    setRate("65536");
    world.queue.runFor(3000);
    expect(totals.passes).toBe(1);
  });

  it("continues where it stopped after a restart, and starts anywhere if its position is corrupt", () => {
    const { world, machine, scrubberOf, setRate } = setup([1], PAUSED);
    const saved = () => Buffer.from(machine(1).disk.contents(POSITION_FILE)).toString().trim();
    const restart = (position: string, isDone: () => boolean) => {
      machine(1).disk.place(POSITION_FILE, Buffer.from(position));
      machine(1).start();
      world.until(() => world.cluster.readyNodes.includes(1) && isDone());
      machine(1).terminate();
      world.until(() => !machine(1).isUp);
    };
    const log = `${world.cluster.inspect(1)!.log.metadata.image.topicIdByName.get(TOPIC)}-0`;
    setRate("128");
    machine(1).kill();
    restart(`${log} 13 77\n`, () => scrubberOf(1).totals.readBytes > 0);
    expect(saved()).toMatch(new RegExp(`^${log} 1[3-9] `));
    restart("\0garbage", () => scrubberOf(1).totals.readBytes > 300);
    expect([saved(), world.fatal]).toEqual([expect.stringMatching(/^\S+ \d+ \d+$/), []]);
  });
});
