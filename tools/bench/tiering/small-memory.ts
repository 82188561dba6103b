/** Measures the peak memory of a node that has the minimum, while all of its pools and caches are in use. Linux only. */
import { randomBytes } from "node:crypto";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { gunzipSync, gzipSync } from "node:zlib";
import { FrameReader } from "@chronik/common/wire";
import { type BatchInput, type Compression, encodeBatch, readBatches } from "@chronik/kafka-protocol";
import { type Command, findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { decodeResponse } from "../../../packages/chaos-cli/src/wire.ts";
import { runClientCommand } from "../../servers/chronik.ts";
import type { Endpoint } from "../cluster/exchange.ts";
import { encodeFetch, FETCH } from "../cluster/fetch-connection.ts";
import { encodeBatchRequest, prebuiltRequest, RECORD_BYTES, sendPrebuilt } from "../cluster/kafka/prebuilt.ts";
import { formatInteger, formatMegabytes } from "../shared/output.ts";
import type { CaseContext } from "./case.ts";
import { startCaseStore } from "./store.ts";
import { createTopic, type Topic, writeTieredTopic } from "./topics.ts";

const MIB = 1024 * 1024;
const LIMIT_MIB = 256;
const DEFAULT_MEGABYTES = 200;
const CONSUMERS = 120;
/** A slow consumer pauses this long after each read from its socket. */
const PAUSE_MS = 300;
/** Long enough for the allocator to fragment. */
const SECONDS = 150;
/** How much longer a consumer continues if it has no records yet, so that a busy machine does not fail the case. */
const FIRST_RECORDS_MS_MAX = 60_000;
const SAMPLE_MS = 20;
const PARTITIONS = [0, 1, 2, 3];
const SETTINGS = ["remote.backup.max.age.ms=15000", "log.cleaner.backoff.ms=1000"];
/** What a container with this limit makes Node.js report, and the sizes that V8 then chooses. Nothing enforces it. */
const NODE_FLAGS = [
  "--max-old-space-size=256",
  "--max-semi-space-size=1",
  `--import=data:text/javascript,process.constrainedMemory=()=>${LIMIT_MIB * MIB}`,
];
/** What the entrypoint of the image sets in a small container. */
const ALLOCATOR = ["MALLOC_ARENA_MAX=1", "MALLOC_MMAP_THRESHOLD_=131072"];

export async function smallMemory(context: CaseContext): Promise<void> {
  const { options, report } = context;
  await using store = await startCaseStore(context);
  const [program, ...args] = findChronik(undefined);
  const command: Command = ["env", ...ALLOCATOR, program, ...NODE_FLAGS, ...args];
  const node = await store.startNode("small-memory", { command, settings: SETTINGS });
  const samples: number[] = [];
  using _sampling = setInterval(() => samples.push(node.usage(1)?.anonymousBytes ?? Number.NaN), SAMPLE_MS);
  await createTopic(node, "plain", PARTITIONS.length, []);
  await createTopic(node, "compressed", PARTITIONS.length, []);
  await createTopic(node, "compacted", PARTITIONS.length, ["cleanup.policy=compact", `segment.bytes=${4 * MIB}`]);
  const size = { name: "archive", partitions: 1, megabytes: options.megabytes ?? DEFAULT_MEGABYTES };
  const archive = await writeTieredTopic(node, size, store.signal);
  const [written, read] = await Promise.all([produce(node), consumeSlowly(node.address(1), archive)]);
  await runClientCommand(node, "backup now", store.signal);
  const readBytes = read.reduce((sum, bytes) => sum + bytes, 0);
  report({
    measure: "peak anonymous memory",
    value: Math.ceil(samples.reduce((one, other) => Math.max(one, other)) / MIB),
    unit: " MiB",
    target: { atMost: LIMIT_MIB },
    figures: `${formatMegabytes(written)} produced and ${formatMegabytes(readBytes)} read`,
  });
  report({
    measure: "slow consumers that received tiered records",
    value: read.filter((bytes) => bytes > 0).length,
    unit: "",
    target: { atLeast: CONSUMERS },
    figures: `at least ${formatInteger(Math.min(...read))} bytes each`,
  });
}

/** Writes a plain, a compressed and a compacted topic as fast as the node responds. Returns the bytes. */
async function produce(node: Cluster): Promise<number> {
  const codec: Compression = { compress: (_, bytes) => gzipSync(bytes), decompress: (_, bytes) => gunzipSync(bytes) };
  const gzip = { codec: "gzip", with: codec } as const;
  const batchOf = (count: number, valueBytes: number, compression?: BatchInput["compression"]) => {
    const value = () => Buffer.from(randomBytes(valueBytes / 2).toString("hex"));
    const records = Array.from({ length: count }, () => ({
      timestamp: Date.now(),
      key: randomBytes(8),
      value: value(),
    }));
    return encodeBatch({ records, ...(compression && { compression }) });
  };
  const requests = [
    prebuiltRequest("plain", { partitions: PARTITIONS, batchBytes: 250 * RECORD_BYTES }),
    encodeBatchRequest("compressed", PARTITIONS, batchOf(500, RECORD_BYTES, gzip)),
    encodeBatchRequest("compacted", PARTITIONS, batchOf(2000, 100, gzip)),
  ];
  const rates = await Promise.all(requests.map((request) => sendPrebuilt(node.address(1), request, SECONDS)));
  return rates.reduce((sum, rate) => sum + rate * SECONDS, 0);
}

/** Spreads the consumers over the topic. Returns the bytes of records that each has received. */
function consumeSlowly(endpoint: Endpoint, topic: Topic): Promise<number[]> {
  const offsetOf = (index: number) => Math.floor((index * topic.ends[0]!) / CONSUMERS);
  return Promise.all(Array.from({ length: CONSUMERS }, (_, index) => consume(endpoint, topic, offsetOf(index))));
}

async function consume(endpoint: Endpoint, { name, ends }: Topic, startOffset: number): Promise<number> {
  const socket = connect(endpoint);
  const endMs = performance.now() + SECONDS * 1000;
  let [fetchOffset, recordBytes] = [startOffset, 0];
  const send = () => socket.write(encodeFetch(name, [{ partition: 0, fetchOffset }]));
  const frames = new FrameReader();
  send();
  for await (const chunk of socket) {
    for (const frame of frames.push(chunk)) {
      const { errorCode, records } = decodeResponse(FETCH, frame).responses[0]!.partitions[0]!;
      if (errorCode !== 0) throw new Error(`error ${errorCode} for a fetch of ${name} at offset ${fetchOffset}`);
      for (const { header } of readBatches(records ?? new Uint8Array())) {
        fetchOffset = (header.baseOffset + header.recordsCount) % ends[0]!;
        recordBytes += header.sizeBytes;
      }
      send();
    }
    if (performance.now() > endMs + (recordBytes === 0 ? FIRST_RECORDS_MS_MAX : 0)) return recordBytes;
    await sleep(PAUSE_MS);
  }
  throw new Error("the node closed the connection of a slow consumer");
}
