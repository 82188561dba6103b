import {
  type AnyApi,
  decodeRecords,
  encodeBatch,
  type RequestInputOf,
  type ResponseInputOf,
  readBatches,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import type { RequestContext } from "../../ports.ts";
import type { Handler } from "../../requests/dispatch/handler.ts";
import { describeProducersHandler } from "../handlers/describe-producers.ts";
import { listOffsetsHandler } from "../handlers/list-offsets.ts";
import { checkProducedBatch } from "../replica/append/produced-batch.ts";
import { ReplicasRig } from "../replica/testing/replicas-rig.ts";
import type { PartitionServices } from "../services.ts";
import { fetchHandler } from "./fetch.ts";

const READ_UNCOMMITTED = 0;
const READ_COMMITTED = 1;
/** Later than any marker. */
const RECORDS_MS = 1_000_000_000;

let rig: ReplicasRig;
let services: PartitionServices;
let topic: string;
/** The next sequence number, by producer. */
let sequences: Map<number, number>;

beforeEach(() => {
  rig = new ReplicasRig(1);
  sequences = new Map();
  const { timers } = rig.scheduler;
  services = {
    image: () => rig.metadata.image,
    replicas: rig.replicas,
    options: { nodeId: 1 },
    ports: { timers: { set: timers.set.bind(timers), defer: rig.scheduler.defer } },
    stats: { fetchRequests: 0, bytesOut: 0 },
  } as unknown as PartitionServices;
  topic = rig.partition.topic;
});

/** Writes one record, with increasing timestamps. */
function write(value: string, producerId: number): void {
  const baseSequence = sequences.get(producerId) ?? 0;
  sequences.set(producerId, baseSequence + 1);
  const records = [{ timestamp: RECORDS_MS + rig.log.logEndOffset, key: null, value: new TextEncoder().encode(value) }];
  const producer = { producerId, producerEpoch: 0, baseSequence };
  const checked = checkProducedBatch(encodeBatch({ records, ...producer, transactional: true }), { bytesMax: 1e6 });
  if (checked.kind === "refused") throw new Error(`rejected: ${checked.message}`);
  const verification = rig.partition.verification(producer);
  const batch = { ...checked.batch, ...(verification !== null && { verification }) };
  const outcome = rig.partition.append(batch, { acks: "all", deadlineMs: Number.POSITIVE_INFINITY }, () => {});
  expect(outcome.kind).toBe("appended");
  rig.scheduler.drain();
}

function end(producerId: number, result: "commit" | "abort"): void {
  const errors: number[] = [];
  const marker = { producerId, producerEpoch: 0, coordinatorEpoch: 4, result, transactionVersion: 1 };
  rig.partition.endTransaction(marker, (error) => errors.push(error));
  rig.scheduler.drain();
  expect(errors).toEqual([0]);
}

function send<Api extends AnyApi>(handler: Handler<Api>, body: RequestInputOf<Api>, apiVersion: number) {
  const results: ResponseInputOf<Api>[] = [];
  handler.handle(body as never, { apiVersion } as RequestContext, (response) => results.push(response!));
  return results;
}

function fetchFrom(fetchOffset: number, isolationLevel: number, { maxWaitMs = 0, partitionMaxBytes = 1e6 } = {}) {
  const wanted = { partition: 0, fetchOffset, partitionMaxBytes, currentLeaderEpoch: -1, lastFetchedEpoch: -1 };
  const body = {
    replicaId: -1,
    replicaState: { replicaId: -1 },
    sessionId: 0,
    sessionEpoch: -1,
    maxWaitMs,
    minBytes: 1,
    maxBytes: 1e7,
    isolationLevel,
    topics: [{ topic, partitions: [wanted] }],
  };
  const results = send(fetchHandler(services), body, 11);
  return () => results[0]?.responses?.[0]?.partitions?.[0];
}

/** Returns the values that a client delivers after filtering out the aborted transactions. */
function valuesOf(partition: ReturnType<ReturnType<typeof fetchFrom>>): string[] {
  const waiting = [...(partition?.abortedTransactions ?? [])] as { producerId: number; firstOffset: number }[];
  const aborted = new Set<number>();
  const values: string[] = [];
  for (const { header, position } of readBatches(partition?.records ?? new Uint8Array(0))) {
    while (waiting[0] !== undefined && waiting[0].firstOffset <= header.baseOffset)
      aborted.add(waiting.shift()!.producerId);
    const isMarker = header.baseSequence < 0;
    if (isMarker) aborted.delete(header.producerId);
    else if (!aborted.has(header.producerId)) {
      for (const { value } of decodeRecords(partition!.records!, position))
        values.push(new TextDecoder().decode(value!));
    }
  }
  return values;
}

describe("a fetch with isolation.level=read_committed", () => {
  it("gets the records below the last stable offset, and their aborted transactions", () => {
    write("a", 7);
    write("b", 8);
    end(7, "abort");
    end(8, "commit");
    write("c", 7);
    end(7, "commit");
    write("d", 8);
    write("e", 7);
    end(7, "commit");
    const committed = fetchFrom(0, READ_COMMITTED)();
    expect(committed).toMatchObject({ highWatermark: 9, lastStableOffset: 6 });
    expect(committed?.abortedTransactions).toEqual([expect.objectContaining({ producerId: 7, firstOffset: 0 })]);
    expect(valuesOf(committed)).toEqual(["b", "c"]);
    const all = fetchFrom(0, READ_UNCOMMITTED)();
    expect(all).toMatchObject({ highWatermark: 9, lastStableOffset: 6, abortedTransactions: null });
    expect(valuesOf(all)).toEqual(["a", "b", "c", "d", "e"]);
  });

  it("gets only the aborted transactions that overlap its records", () => {
    write("a", 7);
    end(7, "abort");
    write("b", 7);
    end(7, "abort");
    const named = (offset: number, options = {}) =>
      fetchFrom(offset, READ_COMMITTED, options)()?.abortedTransactions?.map(({ firstOffset }) => firstOffset);
    expect([named(0), named(0, { partitionMaxBytes: 1 }), named(1), named(3)]).toEqual([[0, 2], [0], [2], []]);
  });

  it("waits while a transaction is open, and responds when it ends", () => {
    write("a", 7);
    const response = fetchFrom(0, READ_COMMITTED, { maxWaitMs: 10_000 });
    write("b", 7);
    expect(response()).toBeUndefined();
    end(7, "commit");
    expect(valuesOf(response())).toEqual(["a", "b"]);
  });
});

it("ListOffsets with isolation.level=read_committed finds nothing beyond the last stable offset", () => {
  write("a", 7);
  end(7, "commit");
  write("b", 7);
  const find = (timestamp: number, isolationLevel: number) => {
    const partitions = [{ partitionIndex: 0, timestamp, currentLeaderEpoch: -1 }];
    const body = { replicaId: -1, isolationLevel, topics: [{ name: topic, partitions }] };
    return send(listOffsetsHandler(services), body, 8)[0]?.topics?.[0]?.partitions?.[0]?.offset;
  };
  const latest = -1;
  expect([find(latest, READ_COMMITTED), find(latest, READ_UNCOMMITTED)]).toEqual([2, 3]);
  expect([find(RECORDS_MS + 2, READ_COMMITTED), find(RECORDS_MS + 2, READ_UNCOMMITTED)]).toEqual([undefined, 2]);
});

it("DescribeProducers reports the start of open transactions and the last coordinator epoch", () => {
  write("a", 7);
  end(7, "commit");
  write("b", 7);
  write("c", 8);
  const [response] = send(describeProducersHandler(services), { topics: [{ name: topic, partitionIndexes: [0] }] }, 0);
  expect(response?.topics?.[0]?.partitions?.[0]?.activeProducers).toEqual([
    expect.objectContaining({ producerId: 7, lastSequence: 1, coordinatorEpoch: 4, currentTxnStartOffset: 2 }),
    expect.objectContaining({ producerId: 8, lastSequence: 0, coordinatorEpoch: -1, currentTxnStartOffset: 3 }),
  ]);
});
