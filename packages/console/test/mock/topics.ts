import type { Content, RecordView, TopicDetails, TopicUsage } from "../../src/api.ts";

/** A topic whose records are generated on demand, so that it can have any size. */
export interface MockTopic {
  readonly name: string;
  readonly partitionCount: number;
  /** The initial number of records per partition. */
  readonly recordCount: number;
  readonly valueAt: (partition: number, offset: number) => Content | null;
  readonly keyAt: (partition: number, offset: number) => Content | null;
  readonly headers?: RecordView["headers"];
  /** By offset. */
  readonly marks?: readonly RecordView["transaction"][];
}

export const FIRST_RECORD_MS = Date.UTC(2026, 11, 24, 6, 0, 0);
const RECORD_EVERY_MS = 1373;

const PLACES = ["Lisbon", "Oslo", "Trieste", "Gdansk", "Cork", "Bergen"];
const GOODS = ["tea", "coffee", "rope", "paper", "salt"];

/** A script and an event handler that would run if the page treated this as markup. */
export const MARKUP = `<img src=x onerror="document.title='owned'"><script>document.title='owned'</script>`;
export const HUGE_BYTES = 50_000_000;

export const TOPICS: readonly MockTopic[] = [
  {
    name: "orders",
    partitionCount: 6,
    recordCount: 400,
    keyAt: (partition, offset) => text(`customer-${(partition * 31 + offset * 7) % 900}`),
    valueAt: (partition, offset) => json(orderAt(partition, offset)),
    headers: [
      { name: "trace", value: text("4bf92f3577b34da6") },
      { name: "source", value: text("shop") },
    ],
  },
  {
    name: "odd",
    partitionCount: 1,
    recordCount: 6,
    keyAt: (_, offset) => (offset === 0 ? text(MARKUP) : offset === 1 ? text("abc\u202edef\u0000") : null),
    valueAt: (_, offset) => ODD_VALUES[offset] ?? null,
    headers: [{ name: MARKUP, value: text(MARKUP) }],
  },
  {
    name: "wide",
    partitionCount: 10_000,
    recordCount: 3,
    keyAt: () => null,
    valueAt: (_, offset) => text(`row ${offset}`),
  },
  { name: "quiet", partitionCount: 1, recordCount: 0, keyAt: () => null, valueAt: () => null },
  {
    name: "ledger",
    partitionCount: 1,
    recordCount: 4,
    keyAt: () => null,
    valueAt: (_, offset) => text(`entry ${offset}`),
    marks: [undefined, "aborted", "open", "blocked"],
  },
  { name: "__consumer_offsets", partitionCount: 50, recordCount: 0, keyAt: () => null, valueAt: () => null },
];

const ODD_VALUES: readonly (Content | null)[] = [
  text(MARKUP),
  // A number that exceeds JavaScript's precision.
  json('{"id":12345678901234567890,"nested":{"empty":[],"list":[1,2]}}'),
  {
    sizeBytes: 3000,
    encoding: "base64",
    text: Buffer.from("\u0000\u0001chronik\u00ff".repeat(30), "latin1").toString("base64"),
  },
  null,
  // The list contains only its beginning.
  { sizeBytes: HUGE_BYTES, encoding: "json", text: `{"rows":[${'{"a":1},'.repeat(500)}` },
  text(""),
];

export function text(value: string): Content {
  return { sizeBytes: Buffer.byteLength(value), encoding: "text", text: value };
}

function json(value: string): Content {
  return { ...text(value), encoding: "json" };
}

function orderAt(partition: number, offset: number): string {
  const seed = partition * 7919 + offset * 104_729;
  return JSON.stringify({
    order: 100_000 + (seed % 900_000),
    item: GOODS[seed % GOODS.length],
    quantity: 1 + (seed % 12),
    to: PLACES[seed % PLACES.length],
    express: seed % 3 === 0,
  });
}

export function recordAt(topic: MockTopic, partition: number, offset: number): RecordView {
  const transaction = topic.marks?.[offset];
  return {
    partition,
    offset: String(offset),
    timestampMs: FIRST_RECORD_MS + (offset * topic.partitionCount + partition) * RECORD_EVERY_MS,
    key: topic.keyAt(partition, offset),
    value: topic.valueAt(partition, offset),
    headers: topic.headers ?? [],
    ...(transaction && { transaction }),
  };
}

export function usageOf(sizesDenied: string | null): TopicUsage {
  const topics = TOPICS.map(({ name, partitionCount, recordCount }) => {
    const groups = name === "orders" ? ["billing", "search", "shipping"] : [];
    const records = partitionCount * recordCount;
    const sizeBytes = sizesDenied === null ? records * 100 : null;
    return { name, sizeBytes, recordCount: String(records), groupCount: groups.length, groups };
  });
  return { sizesDenied, topics };
}

export function detailsOf(topic: MockTopic, offset: number, limit: number): TopicDetails {
  const end = Math.min(topic.partitionCount, offset + limit);
  return {
    name: topic.name,
    topicId: "AAAAAAAAAAAAAAAAAAAAAQ",
    partitionCount: topic.partitionCount,
    partitions: Array.from({ length: Math.max(0, end - offset) }, (_, index) => {
      const partition = offset + index;
      const replicas = [1, 2, 3].map((node) => ((node + partition) % 3) + 1);
      return {
        partition,
        leader: replicas[0]!,
        replicas,
        isr: partition % 4 === 3 ? replicas.slice(0, 2) : replicas,
        startOffset: "0",
        endOffset: String(topic.recordCount),
        recordCount: String(topic.recordCount),
      };
    }),
    configsDenied: null,
    configs: [
      {
        name: "cleanup.policy",
        value: "delete",
        source: "default",
        documentation: "What becomes of old records: delete or compact.",
      },
      {
        name: "retention.ms",
        value: "86400000",
        source: "topic",
        documentation: "How long records are kept, in milliseconds.",
      },
      {
        name: "min.insync.replicas",
        value: "2",
        source: "static",
        documentation: "Minimum number of in-sync replicas required to acknowledge a write with acks=all.",
      },
      { name: "odd.value", value: MARKUP, source: "topic", documentation: null },
    ],
  };
}
