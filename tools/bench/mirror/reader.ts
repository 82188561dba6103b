/** Observes a copy as a consumer does. Records are not decoded, which leaves the CPU to the measured processes. */
import { fetch, isControlBatch, readBatches } from "@chronik/kafka-protocol";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { type Cluster, LATEST, offsetsOnLeader, type TopicPartition } from "../../../packages/client/src/index.ts";
import { findLeaders } from "../../../packages/client/src/topics/partitions.ts";
import { WAIT_MS_MAX } from "./stage.ts";
import { type Backlog, PARTITIONS } from "./writer.ts";

const POLL_MS = 50;
/** The last version that names topics. */
const FETCH_VERSION = 12;

/** The partitions of a topic, by leader. */
type Leaders = ReadonlyMap<number, readonly TopicPartition[]>;

export function awaitLeaders(client: Cluster, topic: string, signal: AbortSignal): Promise<Leaders> {
  const partitions = Array.from({ length: PARTITIONS }, (_, partition) => ({ topic, partition }));
  const wait = { what: `the copy of ${topic} to be created`, timeoutMs: WAIT_MS_MAX, pollMs: POLL_MS, signal };
  return waitFor(wait, () => findLeaders(client, partitions));
}

/** Resolves when the copy has the backlog's size. Passes the sum of its end offsets to `onProgress` at each poll. */
export async function awaitCopy(
  client: Cluster,
  { topic, records }: Backlog,
  signal: AbortSignal,
  onProgress: (copied: number) => void = () => {},
): Promise<void> {
  const leaders = await awaitLeaders(client, topic, signal);
  const query = { timestamp: LATEST, isolation: "read_uncommitted" } as const;
  await waitFor({ what: `the copy of ${topic}`, timeoutMs: WAIT_MS_MAX, pollMs: POLL_MS, signal }, async () => {
    const ends = await Promise.all(Array.from(leaders, ([id, led]) => offsetsOnLeader(client, id, led, query)));
    const copied = ends.flat().reduce((sum, [, offset]) => sum + offset, 0);
    onProgress(copied);
    return copied >= records || undefined;
  });
}

/**
 * Reads a topic from its start, until it is at the end and `isFinal` returns true. Returns the number of its records.
 *
 * @param onBatch Receives the offset after each batch.
 */
export async function readTopic(
  client: Cluster,
  leaders: Leaders,
  isFinal: () => boolean,
  onBatch: (endOffset: number) => void = () => {},
): Promise<number> {
  let count = 0;
  async function readFrom([leader, led]: readonly [number, readonly TopicPartition[]]): Promise<void> {
    // A waiting fetch would delay other requests on a shared connection.
    const connection = await client.openConnection(leader);
    const { topic } = led[0]!;
    const partitions = led.map(({ partition }) => ({ partition, fetchOffset: 0, partitionMaxBytes: 1 << 20 }));
    const body = { maxWaitMs: 100, minBytes: 1, maxBytes: 16 << 20, topics: [{ topic, partitions }] };
    try {
      for (let isDone = false; !isDone;) {
        isDone = isFinal();
        const { responses } = await connection.request(fetch, body, { versionMax: FETCH_VERSION });
        for (const fetched of responses[0]!.partitions) {
          client.checkResponse(fetch, topic, fetched);
          const position = partitions.find(({ partition }) => partition === fetched.partitionIndex)!;
          for (const { header } of readBatches(fetched.records ?? new Uint8Array())) {
            position.fetchOffset = header.baseOffset + header.lastOffsetDelta + 1;
            if (isControlBatch(header.attributes)) continue;
            count += header.recordsCount;
            onBatch(position.fetchOffset);
          }
          isDone &&= position.fetchOffset >= fetched.highWatermark;
        }
      }
    } finally {
      connection.close();
    }
  }
  await Promise.all(Array.from(leaders, readFrom));
  return count;
}

/** @throws Error unless a consumer of the copy receives as many records as the source has. */
export async function verifyCopy(client: Cluster, { topic, records }: Backlog, signal: AbortSignal): Promise<void> {
  const count = await readTopic(client, await awaitLeaders(client, topic, signal), () => true);
  if (count !== records) throw new Error(`the copy of ${topic} has ${count} of ${records} records`);
}
