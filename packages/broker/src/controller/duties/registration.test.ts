import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { TopicPartitions } from "../../metadata/command.ts";
import { LEVELS } from "../../metadata/feature-level.ts";
import { EMPTY_IMAGE, type TopicImage } from "../../metadata/image.ts";
import { FIRST_PARTITION, registerNode } from "../../metadata/testing/cluster.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { REGISTRATION_DEFAULTS, Registration } from "./registration.ts";
import type { ReplacedError } from "./replaced-error.ts";
import { FakeLogger, FakeMetadata } from "./testing/fake-metadata.ts";

const ENDPOINTS = [{ listener: "PLAINTEXT", host: "127.0.0.1", port: 9091 }];
const CONTROLLER = { host: "one", port: 9192 };
const { retryDelayMsMin, retryDelayMsMax, calmMs } = REGISTRATION_DEFAULTS;

interface Past {
  readonly failed?: readonly TopicPartitions[];
  /** The incarnation that shut down cleanly. */
  readonly stopped?: string;
  /** The first node on its machine, if that is another node. */
  readonly machine?: number;
}

const UNSYNCED = [{ topicId: "00000000000000000000000000000001", partition: 0, endOffset: 7 }];

function setup({ failed = [], stopped, machine }: Past = {}) {
  const time = new VirtualTime();
  const metadata = new FakeMetadata();
  const logger = new FakeLogger();
  const replaced: ReplacedError[] = [];
  const events: string[] = [];
  const votes: number[] = [];
  const registration = new Registration({
    nodeId: 1,
    incarnation: "life",
    directoryId: "disk-1",
    rack: "r",
    ...(machine !== undefined && { machine }),
    minInsyncReplicas: 2,
    stated: new Map(),
    stoppedIncarnation: stopped ?? null,
    directoryStarts: 3,
    earlierDirectoryIds: [],
    unsyncedReplicas: () => UNSYNCED,
    failedReplicas: () => failed,
    metadata,
    clock: time,
    timers: time,
    logger,
    onReplaced: (error) => replaced.push(error),
    controller: CONTROLLER,
    hasVote: () => votes.includes(1),
    onRemoved: () => events.push("removed"),
  });
  /** Registers and commits the registration. */
  const registered = (): void => {
    registration.register(ENDPOINTS, () => events.push("registered"));
    time.endTurn();
    metadata.commit();
    time.endTurn();
  };
  return { votes, time, metadata, logger, replaced, registration, events, registered };
}

describe("register", () => {
  it("proposes this incarnation and calls back when the image shows it", () => {
    const { time, metadata, registration, events } = setup();
    registration.register(ENDPOINTS, () => events.push("registered"));
    expect(metadata.proposed).toEqual([]);
    time.endTurn();
    const identity = { nodeId: 1, incarnation: "life", directoryId: "disk-1", rack: "r", endpoints: ENDPOINTS };
    const logged = {
      failed: [],
      stoppedIncarnation: null,
      directoryStarts: 3,
      minInsyncReplicas: 2,
      controller: CONTROLLER,
    };
    expect(metadata.proposed).toEqual([{ kind: "registerNode", previousNodeEpoch: 0, ...identity, ...logged }]);
    expect(events).toEqual([]);
    metadata.commit();
    time.endTurn();
    time.advance(60_000);
    expect(events).toEqual(["registered"]);
    expect(metadata.proposed).toEqual([]);
    expect(metadata.cluster.node(1)).toMatchObject({ ...identity, fenced: false });
  });

  it.each([
    ["1-first", undefined],
    ["another", UNSYNCED],
    [undefined, UNSYNCED],
  ])("lists unsynced replicas unless the registered incarnation shut down cleanly: %s did", (stopped, unsynced) => {
    const { time, metadata, registration } = setup(stopped === undefined ? {} : { stopped });
    metadata.cluster.register(1);
    registration.register(ENDPOINTS, () => {});
    time.endTurn();
    expect(metadata.proposed).toMatchObject([{ kind: "registerNode", previousNodeEpoch: 1 }]);
    const [command] = metadata.proposed;
    expect(command?.kind === "registerNode" ? command.unsynced : null).toEqual(unsynced);
  });

  it("releases its earlier address if another node still holds its new one", () => {
    const { time, metadata, registration, events } = setup();
    metadata.cluster.register(1);
    metadata.cluster.register(2);
    registration.register(metadata.cluster.node(2).endpoints, () => events.push("registered"));
    const attempt = () => {
      time.advance(retryDelayMsMax);
      time.endTurn();
      metadata.commit();
    };
    attempt();
    attempt();
    expect([metadata.cluster.node(1).fenced, metadata.cluster.node(2).fenced, events]).toEqual([true, false, []]);
    metadata.cluster.fence(2);
    attempt();
    time.endTurn();
    expect([metadata.cluster.node(1).fenced, events]).toEqual([false, ["registered"]]);
  });

  it("lists an unsynced replica after a clean shutdown if its log had failed", () => {
    const { time, metadata, registration } = setup({ stopped: "1-first" });
    metadata.cluster.register(1);
    const topic = { partitions: [{ failed: [1] }] } as unknown as TopicImage;
    const topics = EMPTY_IMAGE.topics.with(UNSYNCED[0]!.topicId, topic);
    metadata.cluster.image = { ...metadata.cluster.image, topics };
    registration.register(ENDPOINTS, () => {});
    time.endTurn();
    expect(metadata.proposed).toMatchObject([{ kind: "registerNode", unsynced: UNSYNCED }]);
  });

  it("waits for the migration of old metadata, and explains a long wait", () => {
    const { time, metadata, logger, registration } = setup();
    metadata.cluster.image = { ...EMPTY_IMAGE, featureLevel: LEVELS.oldest - 1 };
    metadata.cluster.register(7);
    registration.register(ENDPOINTS, () => {});
    time.advance(60_000);
    expect(metadata.proposed).toEqual([]);
    expect(logger.lines).toEqual([expect.stringContaining("a rolling upgrade needs feature level 26")]);
    metadata.change((cluster) => cluster.do({ kind: "setFeatureLevel", level: LEVELS.oldest }));
    time.endTurn();
    expect(metadata.proposed).toMatchObject([{ kind: "registerNode" }]);
  });

  it("lists failed replicas", () => {
    const { metadata, registered } = setup({ failed: FIRST_PARTITION });
    metadata.cluster.register(1, 2).topicOn(1, 2);
    registered();
    expect(metadata.cluster.state).toBe("2@1 [2] failed 1");
  });

  it("replaces the previous incarnation", () => {
    const { metadata, registered, events } = setup();
    metadata.cluster.register(1);
    registered();
    expect(events).toEqual(["registered"]);
    expect(metadata.cluster.node(1)).toMatchObject({ incarnation: "life", nodeEpoch: 2 });
  });

  it("retries with backoff until it succeeds", () => {
    const { time, metadata, registration, events, logger } = setup();
    registration.register(ENDPOINTS, () => events.push("registered"));
    time.endTurn();
    let delayMs = retryDelayMsMin;
    for (let attempt = 0; attempt < 8; attempt++) {
      metadata.reject(errorCodes.REQUEST_TIMED_OUT);
      time.advance(delayMs - 1);
      expect(metadata.proposed).toEqual([]);
      time.advance(1);
      expect(metadata.proposed).toHaveLength(1);
      delayMs = Math.min(2 * delayMs, retryDelayMsMax);
    }
    expect(logger.lines.filter((line) => line.includes("retrying"))).toHaveLength(8);
    metadata.commit();
    time.endTurn();
    expect(events).toEqual(["registered"]);
  });

  it("rereads the image after losing a race", () => {
    const { time, metadata, registration, events } = setup();
    registration.register(ENDPOINTS, () => events.push("registered"));
    time.endTurn();
    metadata.change((cluster) => cluster.do(registerNode(1, { incarnation: "ghost" })));
    metadata.commit();
    expect(events).toEqual([]);
    time.advance(retryDelayMsMin);
    expect(metadata.proposed).toMatchObject([{ kind: "registerNode", previousNodeEpoch: 1 }]);
    metadata.commit();
    time.endTurn();
    expect(events).toEqual(["registered"]);
  });

  it("accepts a registration whose result was lost", () => {
    const { time, metadata, registration, events } = setup();
    registration.register(ENDPOINTS, () => events.push("registered"));
    time.endTurn();
    const logged = { incarnation: "life", minInsyncReplicas: 2, controller: CONTROLLER, directoryStarts: 3 };
    metadata.change((cluster) => cluster.do(registerNode(1, logged)));
    metadata.reject(errorCodes.REQUEST_TIMED_OUT);
    time.advance(60_000);
    expect(events).toEqual(["registered"]);
    expect(metadata.proposed).toEqual([]);
  });
});

describe("a registered node", () => {
  it("unfences itself", () => {
    const { time, metadata, registered } = setup();
    registered();
    time.advance(calmMs + retryDelayMsMin);
    metadata.change((cluster) => cluster.fence(1));
    expect(metadata.proposed).toEqual([]);
    time.endTurn();
    expect(metadata.proposed).toEqual([{ kind: "unfenceNode", nodeId: 1, nodeEpoch: 1 }]);
    metadata.commit();
    time.advance(60_000);
    expect(metadata.cluster.node(1).fenced).toBe(false);
    expect(metadata.proposed).toEqual([]);
  });

  it("backs off if it is fenced repeatedly", () => {
    const { time, metadata, registered } = setup();
    registered();
    const attemptsMs: number[] = [];
    for (let round = 0; round < 6; round++) {
      metadata.change((cluster) => cluster.fence(1));
      time.endTurn();
      while (metadata.proposed.length === 0) time.advance(10);
      attemptsMs.push(time.monotonicMs());
      metadata.commit();
      time.endTurn();
    }
    expect(attemptsMs.map((atMs, index) => atMs - (attemptsMs[index - 1] ?? 0))).toEqual([
      100, 200, 400, 800, 1600, 2000,
    ]);
  });

  it("stops when a later process has replaced it", () => {
    const { time, metadata, registered, replaced } = setup();
    registered();
    metadata.change((cluster) => cluster.restart(1));
    time.endTurn();
    expect(replaced).toHaveLength(1);
    expect(replaced[0]).toMatchObject({ code: "NODE_REPLACED", retriable: false, replacedBy: "life+" });
    metadata.change((cluster) => cluster.fence(1));
    time.advance(60_000);
    expect(metadata.proposed).toEqual([]);
    expect(metadata.listenerCount).toBe(0);
  });

  it("leaves others alone", () => {
    const { time, metadata, registered } = setup();
    metadata.cluster.register(2);
    registered();
    metadata.change((cluster) => cluster.fence(2));
    time.advance(1000);
    expect(metadata.proposed).toEqual([]);
  });
});

describe("leave", () => {
  it("fences the node at once and calls back when the image shows it", () => {
    const { time, metadata, registration, registered, events } = setup();
    registered();
    registration.leave({ timeoutMs: 5000 }, (left) => events.push(`left ${left}`));
    time.endTurn();
    expect(metadata.proposed).toEqual([{ kind: "fenceNode", nodeId: 1, nodeEpoch: 1 }]);
    metadata.commit();
    time.advance(60_000);
    expect(events).toEqual(["registered", "left true"]);
    expect(metadata.proposed).toEqual([]);
    expect(metadata.listenerCount).toBe(0);
    expect(time.timerCount).toBe(0);
  });

  it("gives up after the timeout", () => {
    const { time, metadata, registration, registered, events } = setup();
    registered();
    registration.leave({ timeoutMs: 5000 }, (left) => events.push(`left ${left}`));
    time.advance(4999);
    expect(events).toEqual(["registered"]);
    time.advance(1);
    expect(events).toEqual(["registered", "left false"]);
    metadata.commit();
    time.advance(60_000);
    expect(events).toHaveLength(2);
    expect(time.timerCount).toBe(0);
  });

  it("has nothing to do for a node that is not registered, or fenced already", () => {
    const never = setup();
    never.registration.leave({ timeoutMs: 5000 }, (left) => never.events.push(`left ${left}`));
    expect(never.events).toEqual([]);
    never.time.endTurn();
    expect(never.events).toEqual(["left true"]);

    const fenced = setup();
    fenced.registered();
    fenced.metadata.cluster.fence(1);
    fenced.registration.leave({ timeoutMs: 5000 }, (left) => fenced.events.push(`left ${left}`));
    fenced.time.endTurn();
    expect(fenced.events).toEqual(["registered", "left true"]);
    expect(fenced.metadata.proposed).toEqual([]);
  });

  it("waits for an in-flight registration and undoes it", () => {
    const { time, metadata, registration, events } = setup();
    registration.register(ENDPOINTS, () => events.push("registered"));
    time.endTurn();
    registration.leave({ timeoutMs: 5000 }, (left) => events.push(`left ${left}`));
    time.endTurn();
    expect(events).toEqual([]);
    metadata.commit();
    time.endTurn();
    expect(metadata.proposed).toMatchObject([{ kind: "fenceNode" }]);
    metadata.commit();
    time.endTurn();
    expect(events).toEqual(["left true"]);
  });

  it("ignores the backoff of earlier attempts", () => {
    const { time, metadata, registration, events } = setup();
    registration.register(ENDPOINTS, () => events.push("registered"));
    time.endTurn();
    for (let attempt = 0; attempt < 5; attempt++) {
      metadata.reject(errorCodes.REQUEST_TIMED_OUT);
      time.advance(retryDelayMsMax);
    }
    metadata.commit();
    registration.leave({ timeoutMs: 5000 }, (left) => events.push(`left ${left}`));
    time.endTurn();
    expect(metadata.proposed).toMatchObject([{ kind: "fenceNode" }]);
  });
});

describe("stop", () => {
  it("cancels everything without calling back", () => {
    const { time, metadata, registration, events } = setup();
    registration.register(ENDPOINTS, () => events.push("registered"));
    time.endTurn();
    registration.stop();
    metadata.commit();
    metadata.change((cluster) => cluster.fence(1));
    time.advance(60_000);
    expect(events).toEqual([]);
    expect(metadata.proposed).toEqual([]);
    expect(time.timerCount).toBe(0);
    expect(metadata.listenerCount).toBe(0);
  });
});

describe("a node that is removed from the cluster", () => {
  it("stops when its vote is not needed any more, and proposes nothing", () => {
    const { time, metadata, registered, events, replaced, votes } = setup();
    metadata.cluster.register(2);
    registered();
    votes.push(1);
    const { nodeEpoch } = metadata.cluster.node(1);
    metadata.change((cluster) => cluster.do({ kind: "unregisterNode", nodeId: 1, nodeEpoch }));
    time.advance(60_000);
    expect(events).toEqual(["registered"]);
    votes.pop();
    time.advance(60_000);
    expect(events).toEqual(["registered", "removed"]);
    expect([metadata.proposed, replaced, metadata.listenerCount]).toEqual([[], [], 0]);
  });
});
