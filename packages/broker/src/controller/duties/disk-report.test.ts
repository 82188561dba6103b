import { errorCodes } from "@chronik/kafka-protocol";
import { Scope } from "@chronik/wal/internal";
import { describe, expect, it } from "vitest";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { DiskReport } from "./disk-report.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

/** Node 1 of two, leading a partition that is replicated on both. */
function setup() {
  const metadata = new FakeMetadata();
  metadata.cluster.register(1, 2).topicOn(1, 2);
  const time = new VirtualTime();
  const scope = new Scope(time);
  const logger = new FakeLogger();
  const leads = () => metadata.cluster.partition().leader === 1;
  const report = new DiskReport({
    nodeId: 1,
    incarnation: metadata.cluster.node(1).incarnation,
    metadata,
    clock: time,
    scope,
    logger,
    ledCount: () => (leads() ? 1 : 0),
  });
  const logged = (diskFull: boolean) => [
    { kind: "setDiskFull", nodeId: 1, nodeEpoch: metadata.cluster.node(1).nodeEpoch, diskFull },
  ];
  return { metadata, time, scope, logger, report, logged };
}

describe("disk state reports", () => {
  it("reports a full disk immediately, and free space after one second", () => {
    const { metadata, time, logger, report, logged } = setup();
    report.changed(true);
    expect(metadata.proposed).toEqual(logged(true));
    metadata.commit();
    expect(metadata.cluster.state).toBe("2@1 [2]");
    expect(logger.lines).toEqual([expect.stringMatching(/^warn the disk is full: this node left the ISRs/)]);
    report.changed(false);
    time.advance(999);
    expect(metadata.proposed).toEqual([]);
    time.advance(1);
    expect(metadata.proposed).toEqual(logged(false));
    metadata.commit();
    expect(logger.lines.at(-1)).toMatch(/^info the disk has free space again/);
  });

  it("backs off if the disk fills repeatedly", () => {
    const { metadata, time, report } = setup();
    const waits: number[] = [];
    for (let turn = 0; turn < 9; turn++) {
      report.changed(true);
      metadata.commit();
      report.changed(false);
      const startMs = time.monotonicMs();
      while (metadata.proposed.length === 0) time.advance(500);
      waits.push(time.monotonicMs() - startMs);
      metadata.commit();
    }
    expect(waits).toEqual([1000, 2000, 4000, 8000, 16_000, 32_000, 60_000, 60_000, 60_000]);
    time.advance(600_000);
    report.changed(true);
    metadata.commit();
    report.changed(false);
    time.advance(1000);
    expect(metadata.proposed).toHaveLength(1);
  });

  it("does not report free space if the disk fills again first", () => {
    const { metadata, time, report } = setup();
    report.changed(true);
    metadata.commit();
    for (let turn = 0; turn < 10; turn++) {
      report.changed(false);
      time.advance(900);
      report.changed(true);
    }
    time.advance(100_000);
    expect(metadata.proposed).toEqual([]);
  });

  it("logs the partitions that no other node can lead", () => {
    const { metadata, logger, report } = setup();
    metadata.cluster.fence(2);
    report.changed(true);
    metadata.commit();
    expect(logger.lines).toEqual([expect.stringMatching(/^error the disk is full, and no other in-sync replica/)]);
  });

  it("retries a failed report unless another process has registered", () => {
    const { metadata, time, report, logged } = setup();
    report.changed(true);
    metadata.reject(errorCodes.REQUEST_TIMED_OUT);
    time.advance(1000);
    expect(metadata.proposed).toEqual(logged(true));
    metadata.change((cluster) => cluster.restart(1));
    metadata.commit();
    time.advance(10_000);
    expect(metadata.proposed).toEqual([]);
  });

  it("reports nothing after its scope has closed", () => {
    const { metadata, time, scope, report } = setup();
    report.changed(true);
    metadata.commit();
    report.changed(false);
    scope.close();
    report.changed(true);
    time.advance(10_000);
    expect([metadata.proposed, metadata.listenerCount]).toEqual([[], 0]);
  });
});
