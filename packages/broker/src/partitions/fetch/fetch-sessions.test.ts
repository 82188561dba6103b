import { errorCodes, type FetchRequestInput, type FetchResponse, fetch, produce } from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { assemblyOf } from "../../node/broker-node.ts";
import type { Authorizer, ConnectionLifetime, RequestContext } from "../../ports.ts";
import { produceBody, SimClient } from "../../testing/sim-client.ts";
import { SimConnection } from "../../testing/sim-connection.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { FetchSessions } from "./fetch-sessions.ts";
import { FetchedPartition } from "./fetched-partition.ts";
import type { FetchRequest, ReceivedFetch } from "./received-fetch.ts";
import { SessionClient } from "./testing/session-client.ts";

const TOPICS = ["a", "b", "c"];
const NAMES_VERSION = 12;
const IDS_VERSION = 13;

it("grants no session for more partitions than fetchSessionPartitionsMax", () => {
  const sim = new SimNode({ seed: 4, options: { fetchSessionPartitionsMax: 2 } });
  sim.start();
  const admin = new SimClient(sim);
  for (const name of TOPICS) admin.createTopic(name);
  const getsSession = (topics: readonly string[]): boolean => {
    const client = new SessionClient(sim, NAMES_VERSION);
    for (const name of topics) client.want({ name, topicId: "" }, 0);
    return client.poll().sessionId !== 0;
  };
  expect([getsSession(TOPICS), getsSession(TOPICS.slice(0, 1))]).toEqual([false, true]);
});

describe("a fetch with a session", () => {
  let sim: SimNode;
  let admin: SimClient;
  let client: SessionClient;
  /** A topic that no client may read. */
  let forbidden: string | null;

  beforeEach(() => {
    forbidden = null;
    const authorizer: Authorizer = {
      allows: (_, operation, __, name) => operation !== "read" || name !== forbidden,
      allowsAny: () => true,
    };
    sim = new SimNode({ seed: 4, ports: { authorizer } });
    sim.start();
    admin = new SimClient(sim);
    client = new SessionClient(sim, NAMES_VERSION);
    for (const name of TOPICS) {
      admin.createTopic(name);
      client.want({ name, topicId: "" }, 0);
    }
  });

  /** The topics in a response. */
  const topicsOf = ({ responses }: FetchResponse) => responses.map(({ topic }) => topic);

  it("returns and examines only the partitions that have changed", () => {
    expect(topicsOf(client.poll())).toEqual(TOPICS);
    const spy = vi.spyOn(assemblyOf(sim.node)!.services.replicas, "partition");
    expect(topicsOf(client.poll({ maxWaitMs: 100 }))).toEqual([]);
    expect(spy).not.toHaveBeenCalled();
    admin.produceAcked("b", ["1"]);
    spy.mockClear();
    expect(topicsOf(client.poll())).toEqual(["b"]);
    expect(spy).toHaveBeenCalledTimes(1);
    expect(topicsOf(client.poll())).toEqual([]);
  });

  it("waits until there are enough bytes, and no longer", () => {
    client.poll();
    const response = client.begin({ maxWaitMs: 20_000, minBytes: 100 });
    const startedMs = sim.scheduler.nowMs();
    admin.produceAcked("a", ["1"]);
    sim.advance(1000);
    admin.produceAcked("c", ["2"]);
    expect(topicsOf(response())).toEqual(["a", "c"]);
    expect(sim.scheduler.nowMs() - startedMs).toBeLessThan(2000);
  });

  it("rotates the partitions if only one fits into a response", () => {
    client.poll();
    for (const topic of TOPICS) admin.produceAcked(topic, ["1"]);
    const turns = Array.from({ length: 7 }, () => {
      // The first partition always has more records.
      admin.produceAcked("a", ["1"]);
      const { responses } = client.poll({ maxBytes: 1 });
      return responses.filter(({ partitions }) => partitions[0]!.records!.length > 0).map(({ topic }) => topic);
    });
    expect(turns.flat()).toHaveLength(7);
    expect(new Set(turns.slice(0, 3).flat())).toEqual(new Set(TOPICS));
  });

  it("ends when it has no partitions, or when the client closes it", () => {
    client.poll();
    client.forget(() => true);
    expect(client.poll()).toMatchObject({ errorCode: errorCodes.NONE, sessionId: 0, responses: [] });
    client.want({ name: "a", topicId: "" }, 0);
    client.poll();
    const { sessionId } = client;
    expect(sessionId).toBeGreaterThan(0);
    expect(client.poll({ sessionEpoch: -1 }).sessionId).toBe(0);
    expect(client.poll({ sessionId, sessionEpoch: 2 }).errorCode).toBe(errorCodes.FETCH_SESSION_ID_NOT_FOUND);
  });

  it("returns the error for an invalid session", () => {
    client.poll();
    const { sessionId } = client;
    const connection = new SimConnection(sim);
    const send = (fields: FetchRequestInput, version = NAMES_VERSION) =>
      connection.ask(fetch, { maxWaitMs: 0, minBytes: 0, ...fields }, version).errorCode;
    // The session of another connection.
    expect(send({ sessionId, sessionEpoch: 1 })).toBe(errorCodes.FETCH_SESSION_ID_NOT_FOUND);
    const topics = [{ topic: "a", partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }] }];
    const body = { maxWaitMs: 0, minBytes: 0, sessionEpoch: 0, topics };
    const own = connection.ask(fetch, body, NAMES_VERSION).sessionId;
    expect(send({ sessionId: own, sessionEpoch: 2 })).toBe(errorCodes.INVALID_FETCH_SESSION_EPOCH);
    expect(send({ sessionId: own, sessionEpoch: 1 }, IDS_VERSION)).toBe(errorCodes.FETCH_SESSION_TOPIC_ID_ERROR);
    expect(send({ sessionId: own, sessionEpoch: 1 })).toBe(errorCodes.NONE);
  });

  it("is superseded by the next fetch, which returns its results", () => {
    client.poll();
    const first = client.begin({ maxWaitMs: 20_000, minBytes: 1000 });
    admin.produceAcked("b", ["1"]);
    const second = client.begin({ sessionEpoch: 2 });
    expect(first().errorCode).toBe(errorCodes.INVALID_FETCH_SESSION_EPOCH);
    expect(topicsOf(second())).toEqual(["b"]);
  });

  it("returns more after a switch to read_uncommitted", () => {
    client.poll({ isolationLevel: 1 });
    const spy = vi.spyOn(assemblyOf(sim.node)!.services.replicas, "partition");
    client.poll({ isolationLevel: 0 });
    expect(spy).toHaveBeenCalledTimes(TOPICS.length);
  });

  it("reports a topic that is no longer authorized", () => {
    client.poll();
    expect(topicsOf(client.poll())).toEqual([]);
    forbidden = "b";
    const rejected = client.poll();
    expect(topicsOf(rejected)).toEqual(["b"]);
    expect(rejected.responses[0]!.partitions[0]!.errorCode).toBe(errorCodes.TOPIC_AUTHORIZATION_FAILED);
    forbidden = null;
    expect(topicsOf(client.poll())).toEqual(["b"]);
    expect(topicsOf(client.poll())).toEqual([]);
  });

  it("continues after an earlier reader of the partition disconnects", () => {
    client.poll();
    const other = new SessionClient(sim, NAMES_VERSION);
    other.want({ name: "a", topicId: "" }, 0);
    other.poll();
    client.reconnect();
    for (const value of ["1", "2", "3"]) {
      admin.produceAcked("a", [value]);
      expect(topicsOf(other.poll())).toEqual(["a"]);
      expect(topicsOf(other.poll())).toEqual([]);
    }
  });

  it("causes no work for a partition after its client disconnects", () => {
    client.poll();
    client.begin({ maxWaitMs: 1000 });
    client.reconnect();
    const spy = vi.spyOn(assemblyOf(sim.node)!.services.replicas, "partition");
    new SimConnection(sim).ask(produce, produceBody("a", ["1"]), 9);
    sim.advance(2000);
    // The call made by the produce request.
    expect(spy).toHaveBeenCalledTimes(1);
    expect(sim.logger.lines.filter(({ level }) => level === "error")).toEqual([]);
  });
});

describe("the sessions of a node", () => {
  let nowMs: number;

  beforeEach(() => {
    nowMs = 1_000_000;
  });

  function make(limits: { sessionsMax: number; partitionsMax?: number }): FetchSessions {
    let id = 0;
    const clock = { monotonicMs: () => nowMs, nowMs: () => nowMs };
    return new FetchSessions(
      { clock, random: { below: () => id++, uuid: () => "" } },
      { partitionsMax: 400_000, ...limits },
    );
  }

  class Client {
    isOver = false;
    readonly atEnd: ConnectionLifetime["atEnd"] = new Set();
    readonly #sessions: FetchSessions;
    #id = 0;
    #epoch = 0;

    constructor(sessions: FetchSessions) {
      this.#sessions = sessions;
    }

    /** Returns whether the client gets a session with this many partitions. */
    open(size: number): boolean {
      const parts = topicWith(0, size).partitions.map((wanted) => new FetchedPartition(topicWith(0, 0), wanted));
      this.#epoch = 0;
      this.#id = this.#sessions.open({ parts, mayHaveMore: () => false }, this.#received({}));
      this.#epoch = 1;
      return this.#id !== 0;
    }

    /** Returns the error of the next fetch, which adds `size` partitions. */
    use(from = 0, size = 0): number {
      const session = this.#sessions.resume(this.#received({ topics: size > 0 ? [topicWith(from, size)] : [] }));
      this.#epoch++;
      return typeof session === "number" ? session : errorCodes.NONE;
    }

    end(): void {
      this.isOver = true;
      for (const ended of this.atEnd) ended(this);
    }

    #received(fields: Partial<FetchRequest>): ReceivedFetch {
      const base = { isolationLevel: 0, rackId: "", topics: [], forgottenTopicsData: [] };
      const request = { ...base, sessionId: this.#id, sessionEpoch: this.#epoch, ...fields } as unknown as FetchRequest;
      const context: RequestContext = {
        apiVersion: NAMES_VERSION,
        clientId: null,
        principal: "",
        clientHost: "",
        listener: "",
        connection: this,
        close: () => {},
      };
      return { request, context, respond: () => {} };
    }
  }

  function topicWith(from: number, size: number): FetchRequest["topics"][number] {
    const partitions = Array.from({ length: size }, (_, index) => ({ partition: from + index, fetchOffset: 0 }));
    return { topic: "t", topicId: "", partitions } as unknown as FetchRequest["topics"][number];
  }

  it("end with their connections", () => {
    const sessions = make({ sessionsMax: 2 });
    const [one, other] = [new Client(sessions), new Client(sessions)];
    expect([one.open(10), other.open(5)]).toEqual([true, true]);
    expect([sessions.size, sessions.partitionCount]).toEqual([2, 15]);
    // A connection has only one session.
    expect(one.open(7)).toBe(true);
    expect([sessions.size, sessions.partitionCount]).toEqual([2, 12]);
    one.end();
    expect([sessions.size, sessions.partitionCount]).toEqual([1, 5]);
    // The response came too late.
    expect(one.open(10)).toBe(false);
    expect(other.use()).toBe(errorCodes.NONE);
  });

  it("are evicted by larger ones after two minutes, and by any after two idle minutes", () => {
    const sessions = make({ sessionsMax: 2 });
    const [small, large, next, last] = [2, 20, 10, 1].map((size) => ({ size, client: new Client(sessions) }));
    for (const { client, size } of [small!, large!]) expect(client.open(size)).toBe(true);
    expect(next!.client.open(next!.size)).toBe(false);
    nowMs += 100_000;
    for (const { client } of [small!, large!]) expect(client.use()).toBe(errorCodes.NONE);
    nowMs += 30_000;
    for (const { client } of [small!, large!]) expect(client.use()).toBe(errorCodes.NONE);
    expect(last!.client.open(last!.size)).toBe(false);
    expect(next!.client.open(next!.size)).toBe(true);
    expect(small!.client.use()).toBe(errorCodes.FETCH_SESSION_ID_NOT_FOUND);
    expect(large!.client.use()).toBe(errorCodes.NONE);
    nowMs += 130_000;
    expect(next!.client.use()).toBe(errorCodes.NONE);
    expect(last!.client.open(last!.size)).toBe(true);
    expect(large!.client.use()).toBe(errorCodes.FETCH_SESSION_ID_NOT_FOUND);
  });

  it("stay within the total partition limit", () => {
    const sessions = make({ sessionsMax: 10, partitionsMax: 100 });
    const [one, other] = [new Client(sessions), new Client(sessions)];
    expect(one.open(101)).toBe(false);
    expect(one.open(60)).toBe(true);
    expect(other.open(60)).toBe(false);
    expect(one.use(60, 30)).toBe(errorCodes.NONE);
    expect(one.use(90, 30)).toBe(errorCodes.FETCH_SESSION_ID_NOT_FOUND);
    expect([sessions.size, sessions.partitionCount]).toEqual([0, 0]);
    expect(other.open(60)).toBe(true);
  });
});
