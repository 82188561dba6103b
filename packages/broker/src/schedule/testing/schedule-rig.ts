import {
  type BatchInput,
  createTopics,
  decodeRecords,
  encodeBatch,
  fetch,
  incrementalAlterConfigs,
  produce,
  type RecordHeader,
  readBatches,
} from "@chronik/kafka-protocol";
import { assemblyOf } from "../../node/broker-node.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode, type SimNodeOptions } from "../../testing/sim-node.ts";

export const SCHEDULE = { "chronik.schedule.target": "jobs", "cleanup.policy": "compact" };
const SOURCE = { "chronik.schedule.source": "jobs.scheduled" };
type Fields = Record<string, unknown> & { key?: string; value?: string | null; own?: RecordHeader[] };
type Batch = Partial<BatchInput> & { topic?: string };

export const bytes = (text: string | null) => (text === null ? null : new TextEncoder().encode(text));
export const text = (data: Uint8Array | null) => data && new TextDecoder().decode(data);

/** Starts a simulated node with the topic `jobs` and its schedule topic. */
export function start({ schedule = {}, target = {}, partitions = 1, node = {} as Omit<SimNodeOptions, "seed"> } = {}) {
  const sim = new SimNode({ seed: 1, ...node });
  sim.start();
  const client = new SimClient(sim);
  const create = (name: string, configs: Record<string, string>, numPartitions = 1) => {
    const list = Object.entries(configs).map(([name, value]) => ({ name, value }));
    const topics = [{ name, numPartitions, replicationFactor: 1, configs: list }];
    const [result] = client.ask(createTopics, { topics, timeoutMs: 5000 })!.topics;
    sim.advance(20);
    return result!;
  };
  create("jobs", { ...SOURCE, ...target }, partitions);
  const { topicId } = create("jobs.scheduled", { ...SCHEDULE, ...schedule });
  /** The other fields of a record are headers, without their prefix. */
  const send = (list: Fields[], { topic = "jobs.scheduled", ...batch }: Batch = {}) => {
    const records = list.map(({ key = null, value = null, own = [], ...fields }) => {
      const headers = Object.entries(fields).map(([name, each]) => ({
        key: `chronik-${name}`,
        value: bytes(`${each}`),
      }));
      return { timestamp: 1000, key: bytes(key), value: bytes(value), headers: [...own, ...headers] };
    });
    const topicData = [{ name: topic, partitionData: [{ index: 0, records: encodeBatch({ records, ...batch }) }] }];
    const response = client.ask(produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 });
    return response!.responses[0]!.partitionResponses[0]!;
  };
  const delivered = (partition = 0) => {
    const topics = [{ topic: "jobs", partitions: [{ partition, fetchOffset: 0, partitionMaxBytes: 1e7 }] }];
    const { responses } = client.ask(fetch, { maxWaitMs: 0, minBytes: 1, maxBytes: 1e7, topics }, { version: 11 })!;
    const data = responses[0]!.partitions[0]!.records ?? new Uint8Array();
    return [...readBatches(data)]
      .flatMap(({ position }) => decodeRecords(data, position))
      .map(({ key, value, timestamp, headers }) => {
        const named = Object.fromEntries(headers.map((header) => [header.key, text(header.value)]));
        return { key: text(key), value: text(value), timestamp, headers: named };
      });
  };
  const alter = (resourceName: string, name: string, value: string | null) => {
    const resources = [{ resourceType: 2, resourceName, configs: [{ name, configOperation: value ? 0 : 1, value }] }];
    return client.ask(incrementalAlterConfigs, { resources })!.responses[0]!;
  };
  return {
    sim,
    client,
    topicId,
    create,
    send,
    delivered,
    alter,
    values: () => delivered().map(({ value }) => value),
    ignored: (list: Fields[], batch?: Batch) =>
      send(
        list.map((each) => ({ ...each, "report-ignored": true })),
        batch,
      ).recordErrors.map(({ batchIndex }) => batchIndex),
    summary: () => assemblyOf(sim.node)!.schedule.scheduler.summaries()[0]!,
    nowMs: () => 1_700_000_000_000 + sim.scheduler.nowMs(),
  };
}
