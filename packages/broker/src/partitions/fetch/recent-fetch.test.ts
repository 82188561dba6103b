import { deleteTopics, encodeRequest, errorCodes, fetch } from "@chronik/kafka-protocol";
import type { VerifyingReader } from "@chronik/wal";
import { verifyRead } from "@chronik/wal/internal";
import { beforeEach, describe, expect, it } from "vitest";
import { RecordingConnection } from "../../testing/recording-connection.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { kafkaBatchFraming } from "../replica/log/batch-framing.ts";
import { finishFetch } from "./testing/results.ts";

const TOPICS = ["a", "b", "c", "d"];
const VALUE_BYTES = 6000;

let sim: SimNode;
let client: SimClient;
/** The reads in flight on the thread. */
let reads: (() => void)[];
let readCount: number;

/** Accepts one read at a time. */
const verifyingReader: VerifyingReader = {
  bytesMin: 1000,
  read(file, position, sizeBytes, done) {
    if (reads.length > 0) return false;
    const bytes = new Uint8Array(sizeBytes);
    file.read(bytes, position);
    reads.push(() => done(verifyRead(kafkaBatchFraming, bytes)));
    readCount++;
    return true;
  },
};

beforeEach(() => {
  [reads, readCount] = [[], 0];
  const options = { queuedResponseBytesMax: 3 * VALUE_BYTES };
  sim = new SimNode({ seed: 5, ports: { verifyingReader }, options });
  sim.start();
  client = new SimClient(sim);
  for (const topic of TOPICS) {
    client.createTopic(topic);
    client.produceAcked(topic, ["x".repeat(VALUE_BYTES)]);
  }
});

function requestOf(maxBytes = 100_000) {
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 10_000 }];
  return { maxBytes, topics: TOPICS.map((topic) => ({ topic, partitions })) };
}

function send(maxBytes?: number) {
  return client.send(fetch, requestOf(maxBytes), { version: 11 });
}

const resultsOf = (waiting: ReturnType<typeof send>) => finishFetch(sim, reads, waiting);

describe("a fetch of recent records that are read on another thread", () => {
  it("responds although the response to a later fetch has filled the memory pool meanwhile", () => {
    const connection = new RecordingConnection();
    const session = sim.node.accept(connection);
    const request = encodeRequest({ api: fetch, version: 11, correlationId: 1, clientId: "test", body: requestOf() });
    for (const chunk of [...request, ...request]) session.data(chunk.slice());
    sim.advance(100);
    expect(connection.frames()).toEqual([]);
    while (reads.length > 0) reads.shift()!();
    sim.advance(100);
    expect(connection.frames().map(({ length }) => Math.floor(length / VALUE_BYTES))).toEqual([4, 4]);
  });

  it("stops waiting for the thread once a batch has not fit the response", () => {
    expect(resultsOf(send(1.5 * VALUE_BYTES))).toEqual([1, 0, 0, 0]);
    expect(readCount).toBe(2);
  });

  it("reflects the deletion of topics that were read before a wait, during it, or after it", () => {
    const waiting = send();
    sim.until(() => reads.length > 0);
    reads.shift()!();
    new SimClient(sim).ask(deleteTopics, { topicNames: ["a", "b", "c"], timeoutMs: 1000 }, { version: 5 });
    const unknown = `error ${errorCodes.UNKNOWN_TOPIC_OR_PARTITION}`;
    expect(resultsOf(waiting)).toEqual([unknown, unknown, unknown, 1]);
    expect(sim.fatal).toEqual([]);
  });
});
