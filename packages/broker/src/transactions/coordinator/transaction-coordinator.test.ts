import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { TransactionBench, TransactionClient } from "./testing/transaction-bench.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

function setup(transactionVersion = 2) {
  const bench = new TransactionBench({ transactionVersion });
  const client = new TransactionClient(bench, bench.lead(0));
  return { bench, client };
}

/** Moves the partition to the other coordinator. */
function failover({ bench, client }: ReturnType<typeof setup>, keep = 0): void {
  client.at = bench.lead(1 - bench.log.leaderOf(0), keep);
}

describe("a transaction", () => {
  it("writes markers with a new epoch to its partitions before it completes", () => {
    const { bench, client } = setup();
    expect(client.init()).toBe("100/0");
    expect(client.add({ topic: "t", partition: 1 }, { topic: "u", partition: 0 })).toBe("NONE");
    bench.delivery.arrives = false;
    expect(client.end("commit")).toBe("100/1");
    expect(client.state).toBe("PrepareCommit 100/1");
    const [delivery] = bench.delivery.deliveries;
    expect(delivery).toMatchObject({
      end: { producerId: 100, producerEpoch: 1, coordinatorEpoch: 1, result: "commit", transactionVersion: 2 },
      partitions: [
        { topic: "t", partition: 1 },
        { topic: "u", partition: 0 },
      ],
    });
    bench.delivery.response(delivery!);
    bench.turns.endTurn();
    expect(client.state).toBe("CompleteCommit 100/1");
    expect(client.add()).toBe("NONE");
    expect(client.end("abort")).toBe("100/2");
  });

  it("starts when the previous one completes, for which its first request waits briefly", () => {
    const { bench, client } = setup();
    client.init();
    client.add();
    bench.delivery.arrives = false;
    client.end("commit");
    const late = client.startAdd();
    bench.turns.advance(199);
    expect(late.response).toBeUndefined();
    bench.turns.advance(1);
    expect(late.response).toBe(errorCodes.CONCURRENT_TRANSACTIONS);
    const inTime = client.startAdd();
    bench.delivery.response(bench.delivery.deliveries[0]!);
    bench.turns.endTurn();
    expect(inTime.response).toBe(errorCodes.NONE);
    expect(client.state).toBe("Ongoing 100/1");
    client.end("commit");
    const abandoned = client.startAdd();
    bench.lead(1);
    expect(abandoned.response).toBe(errorCodes.NOT_COORDINATOR);
  });

  it("is appended after the previous completion record, and acknowledged when both are committed", () => {
    const { bench, client } = setup();
    client.init();
    client.add();
    bench.delivery.arrives = false;
    client.end("commit");
    const waiting = client.startAdd();
    bench.log.autoCommit = false;
    bench.delivery.response(bench.delivery.deliveries[0]!);
    bench.turns.endTurn();
    const another = client.startAdd({ topic: "u", partition: 1 });
    bench.turns.endTurn();
    expect(bench.log.uncommittedCount(0)).toBe(3);
    bench.log.commit(0, 1);
    bench.turns.endTurn();
    expect([waiting.response, another.response]).toEqual([undefined, undefined]);
    expect(client.end("commit")).toBe("CONCURRENT_TRANSACTIONS");
    bench.log.commit(0);
    bench.turns.endTurn();
    expect([waiting.response, another.response]).toEqual([errorCodes.NONE, errorCodes.NONE]);
    const partitions = new Map([
      ["t", new Set([0])],
      ["u", new Set([1])],
    ]);
    expect(client.at.describe("x")).toMatchObject({ status: "Ongoing", producerEpoch: 1, partitions });
  });

  it("stays open if the previous completion record was rejected but its own record was not", () => {
    const { bench, client } = setup();
    client.init();
    client.add();
    bench.delivery.arrives = false;
    client.end("commit");
    const waiting = client.startAdd();
    bench.log.failures.push(errorCodes.NOT_ENOUGH_REPLICAS);
    bench.delivery.response(bench.delivery.deliveries[0]!);
    bench.turns.advance(1000);
    expect(waiting.response).toBe(errorCodes.NONE);
    expect(client.state).toBe("Ongoing 100/1");
    expect(client.end("commit")).toBe("100/2");
  });

  it("keeps its epoch for clients that predate KIP-890", () => {
    const { bench, client } = setup(0);
    client.init();
    client.add();
    expect(client.end("abort")).toBe("100/0");
    expect(bench.delivery.deliveries[0]!.end).toMatchObject({
      producerEpoch: 0,
      result: "abort",
      transactionVersion: 0,
    });
    expect(client.end("abort")).toBe("100/0");
    expect(client.end("commit")).toBe("INVALID_TXN_STATE");
  });

  it("without partitions needs no markers", () => {
    const { bench, client } = setup();
    client.init();
    expect(client.end("abort")).toBe("100/1");
    expect(client.state).toBe("CompleteAbort 100/1");
    expect(bench.delivery.deliveries).toEqual([]);
  });

  it("can include group offsets, and creates the offsets topic if needed", () => {
    const { bench, client } = setup(0);
    client.init();
    bench.offsetsPartitionCount = 0;
    const errors: number[] = [];
    const add = () =>
      client.at.addOffsets({ transactionalId: "x", groupId: "g", ...client.identity }, (e) => errors.push(e));
    add();
    add();
    bench.turns.endTurn();
    expect(errors).toEqual([errorCodes.COORDINATOR_LOAD_IN_PROGRESS, errorCodes.NONE]);
    const described = client.at.describe("x");
    expect(described).toMatchObject({ partitions: new Map([["__consumer_offsets", new Set([3])]]) });
  });

  it("adds all partitions or none", () => {
    const { bench, client } = setup();
    client.init();
    const partitions = [
      { topic: "t", partition: 0 },
      { topic: "missing", partition: 0 },
      { topic: "t", partition: 4 },
    ];
    const request = { transactionalId: "x", transactionVersion: 2, verifyOnly: false, ...client.identity, partitions };
    const responses: (readonly number[])[] = [];
    client.at.addPartitions(request, (errors) => responses.push(errors));
    bench.turns.endTurn();
    const { OPERATION_NOT_ATTEMPTED, UNKNOWN_TOPIC_OR_PARTITION } = errorCodes;
    expect(responses).toEqual([[OPERATION_NOT_ATTEMPTED, UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_OR_PARTITION]]);
    expect(client.state).toBe("Empty 100/0");
  });
});

describe("InitProducerId", () => {
  it("rejects excessive timeouts and empty ids", () => {
    const { bench, client } = setup();
    expect(client.init({ timeoutMs: 900_001 })).toBe("INVALID_TRANSACTION_TIMEOUT");
    expect(client.init({ timeoutMs: 0 })).toBe("INVALID_TRANSACTION_TIMEOUT");
    expect(new TransactionClient(bench, client.at, "").init()).toBe("INVALID_REQUEST");
    bench.producerIdErrors.push(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
    expect(client.init()).toBe("COORDINATOR_LOAD_IN_PROGRESS");
    expect(client.init()).toBe("100/0");
  });

  it.each([0, 2])("fences a producer with an open transaction, with transaction.version %i", (version) => {
    const { bench, client } = setup(version);
    client.init();
    client.add();
    const successor = new TransactionClient(bench, client.at);
    expect(successor.init()).toBe("CONCURRENT_TRANSACTIONS");
    expect(successor.state).toBe("CompleteAbort 100/1");
    expect(successor.init()).toBe("100/2");
    expect(client.add()).toBe("PRODUCER_FENCED");
    expect(client.end("commit")).toBe("PRODUCER_FENCED");
    expect(client.init({ expected: client.identity })).toBe("PRODUCER_FENCED");
  });

  it("grants the id to one of two concurrent producers", () => {
    const { bench, client } = setup();
    const responses: number[] = [];
    for (const _ of [1, 2]) {
      const request = { transactionalId: "x", timeoutMs: 1000, expected: null };
      client.at.initProducerId(request, ({ errorCode }) => responses.push(errorCode));
    }
    bench.turns.endTurn();
    expect(responses.sort()).toEqual([errorCodes.NONE, errorCodes.CONCURRENT_TRANSACTIONS]);
  });
});

describe("the next coordinator", () => {
  it("continues an open transaction", () => {
    const world = setup();
    const { client } = world;
    client.init();
    client.add();
    failover(world);
    expect(client.state).toBe("Ongoing 100/0");
    expect(client.end("commit")).toBe("100/1");
  });

  it.each(["commit", "abort"] as const)("completes a pending %s with its own coordinator epoch", (result) => {
    const world = setup();
    const { bench, client } = world;
    client.init();
    client.add();
    bench.delivery.arrives = false;
    const before = client.identity;
    client.end(result);
    failover(world);
    const [first, second] = bench.delivery.deliveries;
    expect(first!.isGivenUp).toBe(true);
    expect(second!.end).toEqual({ ...first!.end, coordinatorEpoch: 2 });
    expect(client.end(result, before)).toBe("CONCURRENT_TRANSACTIONS");
    bench.delivery.response(second!);
    bench.turns.endTurn();
    // A retry, as after a lost response.
    expect(client.end(result, before)).toBe("100/1");
  });

  it("is found by clients whose pending requests fail with NOT_COORDINATOR", () => {
    const { bench, client } = setup();
    client.init();
    bench.log.autoCommit = false;
    const added = client.startAdd();
    bench.lead(1);
    expect(added.response).toBe(errorCodes.NOT_COORDINATOR);
    expect(client.add()).toBe("NOT_COORDINATOR");
  });
});

it.each([
  ["INVALID_TXN_STATE", 0],
  ["PRODUCER_FENCED", 5],
])("a deposed coordinator does not return the fatal error %s", (error, epochsAhead) => {
  const { bench, client } = setup();
  client.init();
  const { identity } = client;
  const claimed = { ...identity, producerEpoch: identity.producerEpoch + epochsAhead };
  expect(client.end("commit", claimed)).toBe(error);
  bench.log.failures.push(errorCodes.NOT_LEADER_OR_FOLLOWER);
  expect(client.end("commit", claimed)).toBe("NOT_COORDINATOR");
});

it.each([
  ["an unknown id", "INVALID_PRODUCER_ID_MAPPING", false],
  ["partitions that its successor has added", "TRANSACTION_ABORTABLE", true],
])("a deposed coordinator returns no fatal error when it verifies %s", (_, rejection, isKnown) => {
  const { bench, client } = setup();
  if (isKnown) {
    client.init();
    client.add({ topic: "t", partition: 1 });
  }
  const partitions = [{ topic: "t", partition: 0 }];
  const verify = () => {
    let errorNames: readonly string[] = [];
    const identity = isKnown ? client.identity : { producerId: 7, producerEpoch: 0 };
    const request = { transactionalId: "x", transactionVersion: 1, verifyOnly: true, ...identity, partitions };
    client.at.addPartitions(request, (errors) => {
      errorNames = errors.map((error) => errorInfo(error)!.name);
    });
    bench.turns.endTurn();
    return errorNames;
  };
  expect(verify()).toEqual([rejection]);
  bench.log.failures.push(errorCodes.NOT_LEADER_OR_FOLLOWER);
  expect(verify()).toEqual(["NOT_COORDINATOR"]);
});

describe("a record in doubt", () => {
  it("blocks changes to the id until its outcome is known", () => {
    const { bench, client } = setup();
    client.init();
    client.add();
    bench.log.autoCommit = false;
    bench.log.failures.push(errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    const before = client.identity;
    expect(client.end("commit")).toBe("COORDINATOR_NOT_AVAILABLE");
    expect(client.end("abort", before)).toBe("CONCURRENT_TRANSACTIONS");
    expect(client.state).toBe("Ongoing 100/0");
    bench.log.autoCommit = true;
    bench.log.commit(0);
    bench.turns.endTurn();
    expect(client.end("commit", before)).toBe("100/1");
    expect(bench.delivery.deliveries).toHaveLength(1);
  });

  it("has no effect if it was not written", () => {
    const { bench, client } = setup();
    client.init();
    bench.log.failures.push(errorCodes.NOT_ENOUGH_REPLICAS);
    expect(client.add()).toBe("COORDINATOR_NOT_AVAILABLE");
    expect(client.add()).toBe("NONE");
  });

  it("that completes a transaction is awaited without sending new markers", () => {
    const { bench, client } = setup();
    client.init();
    client.add();
    bench.delivery.arrives = false;
    client.end("commit");
    bench.log.failures.push(errorCodes.NOT_ENOUGH_REPLICAS, errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
    bench.log.autoCommit = false;
    bench.delivery.response(bench.delivery.deliveries[0]!);
    bench.turns.advance(1000);
    expect(client.state).toBe("PrepareCommit 100/1");
    bench.log.autoCommit = true;
    bench.log.commit(0);
    bench.turns.endTurn();
    expect(client.state).toBe("CompleteCommit 100/1");
    client.add();
    client.end("abort");
    bench.turns.advance(1000);
    expect(client.state).toBe("PrepareAbort 100/2");
    expect(bench.delivery.deliveries).toHaveLength(2);
  });
});

it("rejecting a producer while its transaction ends sends no duplicate markers", () => {
  const { bench, client } = setup(0);
  client.init();
  const predecessor = new TransactionClient(bench, client.at);
  predecessor.identity = client.identity;
  client.init();
  client.add();
  bench.delivery.arrives = false;
  client.end("abort");
  expect(predecessor.end("commit")).toBe("PRODUCER_FENCED");
  bench.turns.advance(1000);
  expect(bench.delivery.deliveries).toHaveLength(1);
  bench.delivery.response(bench.delivery.deliveries[0]!);
  bench.turns.advance(1000);
  expect(client.state).toBe("CompleteAbort 100/1");
});

it("a rejected marker leaves the transaction to the next coordinator", () => {
  const world = setup();
  const { bench, client } = world;
  client.init();
  client.add();
  bench.delivery.arrives = false;
  client.end("commit");
  bench.delivery.response(bench.delivery.deliveries[0]!, errorCodes.TRANSACTION_COORDINATOR_FENCED);
  bench.turns.advance(MINUTE_MS);
  expect(client.state).toBe("PrepareCommit 100/1");
  expect(bench.logger.lines.map(({ level }) => level)).toContain("warn");
  bench.delivery.arrives = true;
  failover(world);
  expect(client.state).toBe("CompleteCommit 100/1");
});

describe("a transaction that times out", () => {
  it.each([0, 2])("is aborted, and its producer fenced, with transaction.version %i", (version) => {
    const { bench, client } = setup(version);
    client.init({ timeoutMs: MINUTE_MS });
    client.add();
    bench.turns.advance(MINUTE_MS - 1);
    expect(client.state).toBe("Ongoing 100/0");
    bench.turns.advance(10_001);
    expect(client.state).toBe("CompleteAbort 100/1");
    expect(client.end("commit")).toBe(version === 0 ? "PRODUCER_FENCED" : "INVALID_TXN_STATE");
  });

  it("is not detected by a wall clock jump", () => {
    const { bench, client } = setup();
    client.init({ timeoutMs: MINUTE_MS });
    client.add();
    bench.wallSkewMs = DAY_MS;
    bench.turns.advance(30_000);
    expect(client.state).toBe("Ongoing 100/0");
  });

  it("keeps its age across a failover, and a failed abort is retried", () => {
    const world = setup();
    const { bench, client } = world;
    client.init({ timeoutMs: MINUTE_MS });
    client.add();
    bench.turns.advance(50_000);
    failover(world);
    bench.log.failures.push(errorCodes.NOT_ENOUGH_REPLICAS);
    bench.turns.advance(19_000);
    expect(client.state).toBe("Ongoing 100/0");
    bench.turns.advance(1000);
    expect(client.state).toBe("CompleteAbort 100/1");
  });
});

describe("an unused transactional id", () => {
  it("expires after a week", () => {
    const world = setup();
    const { bench, client } = world;
    client.init();
    const open = new TransactionClient(bench, client.at, "open");
    open.init({ timeoutMs: 900_000 });
    bench.turns.advance(6 * DAY_MS);
    expect(client.state).toBe("Empty 100/0");
    bench.turns.advance(DAY_MS + 60 * MINUTE_MS);
    expect(client.state).toBe("TRANSACTIONAL_ID_NOT_FOUND");
    failover(world);
    expect(client.state).toBe("TRANSACTIONAL_ID_NOT_FOUND");
    expect(client.add()).toBe("INVALID_PRODUCER_ID_MAPPING");
    expect(client.init({ expected: client.identity })).toBe("102/0");
  });
});

it("lists the transactions that match the filters", () => {
  const { bench, client } = setup();
  client.init();
  const other = new TransactionClient(bench, client.at, "other");
  other.init();
  other.add();
  bench.turns.advance(5000);
  const all = { producerIds: new Set<number>(), statuses: new Set<string>(), longerThanMs: null };
  const list = (filters: Partial<Parameters<typeof client.at.list>[0]>) =>
    client.at.list({ ...all, ...filters }).transactions.map(({ transactionalId }) => transactionalId);
  expect(list({})).toEqual(["x", "other"]);
  expect(list({ producerIds: new Set([100]) })).toEqual(["x"]);
  expect(list({ statuses: new Set(["Ongoing"]) })).toEqual(["other"]);
  expect(list({ statuses: new Set(["Ongoing"]), longerThanMs: 5000 })).toEqual([]);
});
