import type { NodeId } from "@chronik/raft-core";
import { describe, expect, it } from "vitest";
import type { ClusterEvent, LogFields } from "../ports.ts";
import { ChangeLog } from "./change-log.ts";
import { imageDelta } from "./delta.ts";
import { LINES_PER_WINDOW_MAX, WINDOW_MS } from "./limited-log.ts";
import { createTopic, TestCluster } from "./testing/cluster.ts";
import { VirtualTime } from "./testing/virtual-time.ts";

/** Nodes 1 to 4, and what one of them logs. */
class Rig {
  readonly cluster = new TestCluster().register(1, 2, 3, 4);
  readonly time = new VirtualTime();
  readonly changeLog: ChangeLog;
  #lines: string[] = [];
  /** The cluster events received. */
  readonly events: string[] = [];

  constructor(nodeId: NodeId, { isController = false, incarnation = `${nodeId}-first` } = {}) {
    const write = (level: string) => (message: string, fields?: LogFields) => {
      const { topicId: _, nodeEpoch: __, ...rest } = fields ?? {};
      const text = Object.entries(rest).map(([name, value]) => ` ${name}=${value}`);
      this.#lines.push(`${level} ${message}${text.join("")}`);
    };
    const logger = { debug: write("debug"), info: write("info"), warn: write("warn"), error: write("error") };
    const { time } = this;
    this.changeLog = new ChangeLog({
      nodeId,
      incarnation,
      isController: () => isController,
      clock: time,
      timers: time,
      logger,
      onEvent: ({ kind, node, phase, message, fields }: ClusterEvent) => {
        this.events.push(`${kind} ${node} ${phase ?? ""} ${message} ${fields().topicPartition ?? ""}`.trim());
      },
    });
  }

  /** Applies a change as one image and returns the log lines. */
  on(change: (cluster: TestCluster) => unknown): string[] {
    const before = this.cluster.image;
    change(this.cluster);
    this.changeLog.imageChanged(before, this.cluster.image, imageDelta(before, this.cluster.image));
    return this.take();
  }

  take(): string[] {
    const lines = this.#lines;
    this.#lines = [];
    return lines;
  }
}

describe("ChangeLog", () => {
  it("logs created and deleted topics", () => {
    const rig = new Rig(1);
    expect(rig.on((cluster) => cluster.topicOn(1, 2))).toEqual([
      "info topic created topic=orders partitions=1 replicationFactor=2",
    ]);
    const { topicId } = rig.cluster.topic();
    expect(rig.on((cluster) => cluster.do({ kind: "deleteTopic", topicId }))).toEqual([
      "info topic deleted topic=orders",
    ]);
  });

  it("logs leader and ISR changes when a node goes offline and returns", () => {
    const rig = new Rig(2);
    rig.on((cluster) => cluster.topicOn(1, 2));
    expect(rig.on((cluster) => cluster.fence(1))).toEqual([
      "warn node fenced: its replicas are offline node=1",
      "info leader changed topicPartition=orders-0 leader=2 previousLeader=1 leaderEpoch=1 reason=node 1 is fenced",
      "info ISR shrunk topicPartition=orders-0 isr=2 leaderEpoch=1 removed=1 reason=node 1 is fenced",
    ]);
    expect(rig.on((cluster) => cluster.unfence(1))).toEqual(["info node unfenced: its replicas are online node=1"]);
    expect(rig.on((cluster) => cluster.changeIsr(1, 2))).toEqual([
      "info ISR expanded topicPartition=orders-0 isr=1,2 leaderEpoch=1 added=1 reason=node 1 caught up with the leader",
    ]);
  });

  it("distinguishes a slow follower from one that is down", () => {
    const rig = new Rig(1);
    rig.on((cluster) => cluster.topicOn(1, 2));
    expect(rig.on((cluster) => cluster.changeIsr(1))).toEqual([
      "info ISR shrunk topicPartition=orders-0 isr=1 leaderEpoch=0 removed=2 reason=node 2 fell behind the leader",
    ]);
  });

  it("logs replicas whose log failed, and their return to the ISR", () => {
    const rig = new Rig(1);
    rig.on((cluster) => cluster.topicOn(1, 2));
    expect(rig.on((cluster) => cluster.fail(2))).toContain(
      "warn replica offline topicPartition=orders-0 node=2 " +
        `leaderEpoch=${rig.cluster.partition().leaderEpoch} reason=its log failed`,
    );
    expect(rig.on((cluster) => cluster.changeIsr(1, 2))).toContain(
      `info replica online topicPartition=orders-0 node=2 leaderEpoch=${rig.cluster.partition().leaderEpoch}`,
    );
  });

  it("warns of an offline partition on the controller, since no replica is left to do so", () => {
    const controller = new Rig(1, { isController: true });
    controller.on((cluster) => cluster.topicOn(2));
    expect(controller.on((cluster) => cluster.fence(2))).toContain(
      "warn partition offline: it has no leader topicPartition=orders-0 previousLeader=2 " +
        "leaderEpoch=1 reason=node 2 is fenced",
    );
    expect(controller.on((cluster) => cluster.unfence(2))).toContain(
      "info leader changed topicPartition=orders-0 leader=2 leaderEpoch=2 reason=node 2 is available again",
    );
  });

  it("omits partitions without a local replica", () => {
    const rig = new Rig(3);
    expect(rig.on((cluster) => cluster.topicOn(1, 2))).toEqual([]);
    expect(rig.on((cluster) => cluster.changeIsr(1))).toEqual([]);
  });

  it("omits changes from before this process registered, and while its node is fenced", () => {
    const later = new Rig(1, { incarnation: "1-second" });
    expect(later.on((cluster) => cluster.topicOn(1, 2))).toEqual([]);
    const fenced = new Rig(1);
    fenced.on((cluster) => cluster.topicOn(1, 2));
    expect(fenced.on((cluster) => cluster.fence(1))).toEqual([]);
  });

  it("summarizes the rest when a thousand partitions change at once", () => {
    const rig = new Rig(2);
    const assignments = Array.from({ length: 1000 }, () => [1, 2]);
    rig.on((cluster) => cluster.do(createTopic({ partitionCount: 1000, assignments })));
    expect(rig.on((cluster) => cluster.fence(1))).toHaveLength(1 + 2 * LINES_PER_WINDOW_MAX);
    rig.time.advance(WINDOW_MS);
    expect(rig.take()).toEqual(["info leader changed: and 990 more", "info ISR shrunk: and 990 more"]);
    expect(rig.time.timerCount).toBe(0);
    rig.on((cluster) => cluster.unfence(1));
    expect(rig.on((cluster) => cluster.changeIsr(1, 2))).toHaveLength(1);
  });

  it("flushes the summary when the node stops", () => {
    const rig = new Rig(2);
    const assignments = Array.from({ length: 11 }, () => [1, 2]);
    rig.on((cluster) => cluster.do(createTopic({ partitionCount: 11, assignments })));
    rig.on((cluster) => cluster.fence(1));
    rig.changeLog.stop();
    expect(rig.take()).toEqual(["info leader changed: and 1 more", "info ISR shrunk: and 1 more"]);
    expect(rig.time.timerCount).toBe(0);
  });

  it("emits one event per change in the whole cluster", () => {
    const rig = new Rig(3);
    const assignments = Array.from({ length: 100 }, () => [1, 2]);
    rig.on((cluster) => cluster.do(createTopic({ partitionCount: 100, assignments })));
    expect(rig.on((cluster) => cluster.fence(1))).toEqual(["warn node fenced: its replicas are offline node=1"]);
    expect(rig.events).toHaveLength(201);
    expect(rig.events.slice(0, 3)).toEqual([
      "fencing 1 begins node fenced: its replicas are offline",
      "leader 2  leader changed orders-0",
      "isr 1  ISR shrunk orders-0",
    ]);
    rig.events.length = 0;
    rig.on((cluster) => cluster.unfence(1));
    rig.on((cluster) => cluster.changeIsr(1, 2));
    expect(rig.events).toEqual([
      "fencing 1 ends node unfenced: its replicas are online",
      "isr 1  ISR expanded orders-0",
    ]);
  });

  it("emits events for restarts and full disks of other nodes", () => {
    const rig = new Rig(3);
    rig.on((cluster) => cluster.topicOn(4));
    rig.on((cluster) => cluster.restart(1));
    rig.on((cluster) => cluster.fill(2));
    rig.on((cluster) => cluster.clear(2));
    expect(rig.events).toEqual([
      "process 1  node registered after a restart",
      "disk 2 begins disk full: the node leaves the ISRs",
      "disk 2 ends the disk has free space again",
    ]);
  });

  it("emits the node events that it missed while it was fenced", () => {
    const rig = new Rig(3);
    rig.on((cluster) => cluster.fence(1));
    rig.on((cluster) => cluster.fence(3));
    rig.on((cluster) => cluster.unfence(1));
    rig.on((cluster) => cluster.fence(2));
    rig.on((cluster) => cluster.unfence(3));
    expect(rig.events).toEqual([
      "fencing 1 begins node fenced: its replicas are offline",
      "fencing 3 begins node fenced: its replicas are offline",
      "fencing 1 ends node unfenced: its replicas are online",
      "fencing 2 begins node fenced: its replicas are offline",
      "fencing 3 ends node unfenced: its replicas are online",
    ]);
  });

  it("emits events for nodes that were down before this one started", () => {
    const rig = new Rig(3, { incarnation: "3-first+" });
    rig.on((cluster) => cluster.fence(1));
    rig.on((cluster) => cluster.restart(3));
    rig.on((cluster) => cluster.topicOn(2, 3));
    expect(rig.events).toEqual(["fencing 1 begins node fenced: its replicas are offline"]);
  });
});
