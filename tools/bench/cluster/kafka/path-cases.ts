/* Cases for the paths other than plain produce and fetch requests. They compare builds of Chronik, and have no targets. */
import type { Case } from "./cases.ts";
import { CATCH_UP_BATCHES, CATCH_UP_TOPIC, catchUp } from "./catch-up.ts";
import { CODECS, type Codec, JSON_TOPIC, produceCompressed } from "./compressed.ts";
import { endpointOf } from "./contenders.ts";
import type { Line } from "./lines.ts";
import { authenticate, commitTransactions, TRANSACTIONS_TOPIC } from "./operations.ts";
import { PACED_RECORD_BYTES, sendPaced } from "./paced.ts";
import {
  consumeInNewGroup,
  fillShareTopic,
  SHARE_NODES,
  SHARE_RECORD_BYTES,
  SHARE_SETTINGS,
  SHARE_TOPIC,
} from "./share-groups.ts";

const EVENT_LOOP: Line = ["event loop, % of CPU"];
const OPERATIONS = { unit: "operations/s", lines: [["operations/s"], ["CPU ms per operation"], EVENT_LOOP] } as const;
const BYTES = { unit: "MB/s", lines: [["MB/s"], ["CPU s/GB"], EVENT_LOOP] } as const;

const SHARE_CONSUMERS = 8;
/** The expected rate, which determines the number of records. */
const SHARE_RECORDS_PER_S = 250_000;
const CONNECTIONS = 5000;
const CONNECTIONS_TOPIC = { name: "connections", partitions: 10 } as const;

type PathCase = Omit<Case, "suite">;

function recompression(stored: Codec): PathCase {
  const sent = stored === "LZ4" ? "Snappy" : "LZ4";
  return {
    name: `1 node, recompression from ${sent} to ${stored}`,
    topic: { ...JSON_TOPIC, configs: { "compression.type": stored.toLowerCase() } },
    nodes: 1,
    ...BYTES,
    run: (server, { seconds }) => produceCompressed(endpointOf(server), JSON_TOPIC.name, sent, seconds),
  };
}

const PATHS: readonly PathCase[] = [
  {
    name: "3 nodes, transactions of one record",
    topic: TRANSACTIONS_TOPIC,
    nodes: 3,
    ...OPERATIONS,
    run: ({ cluster }, context) => commitTransactions(cluster!, context),
  },
  {
    name: `3 nodes, share fetches by ${SHARE_CONSUMERS} consumers, records of ${SHARE_RECORD_BYTES} B`,
    topic: { ...SHARE_TOPIC, configs: { "retention.bytes": -1 } },
    nodes: SHARE_NODES,
    ownCluster: { settings: SHARE_SETTINGS },
    needs: "libs",
    unit: "MB/s",
    lines: [["MB/s"], ["CPU µs per record"], EVENT_LOOP],
    prepare: ({ bootstrapServers }, { libs, seconds, signal }) =>
      fillShareTopic(bootstrapServers, { libs: libs!, records: SHARE_RECORDS_PER_S * seconds, signal }),
    run: async ({ bootstrapServers }, { libs, seconds, signal }) => {
      const records = SHARE_RECORDS_PER_S * seconds;
      const recordsPerS = await consumeInNewGroup(bootstrapServers, SHARE_CONSUMERS, { libs: libs!, records, signal });
      return { value: (recordsPerS * SHARE_RECORD_BYTES) / 1e6, bytes: records * SHARE_RECORD_BYTES, records };
    },
  },
  ...CODECS.map(recompression),
  {
    name: `3 nodes, catch-up of a restarted follower on ${CATCH_UP_BATCHES} batches of 1 MB`,
    topic: CATCH_UP_TOPIC,
    nodes: 3,
    ...BYTES,
    run: ({ cluster }) => catchUp(cluster!),
  },
  {
    name: "1 node, new connections with TLS and SASL/SCRAM",
    nodes: 1,
    ownCluster: { isSecure: true },
    ...OPERATIONS,
    run: ({ cluster }, context) => authenticate(cluster!, context),
  },
  {
    name: "1 node, 5,000 connections, each with one request/s",
    topic: CONNECTIONS_TOPIC,
    nodes: 1,
    unit: "ms p99",
    lines: [["median, ms"], ["p99, ms"], ["CPU ms per request"], EVENT_LOOP],
    run: async (server, { seconds, signal }) => {
      const leaders = Array.from({ length: CONNECTIONS_TOPIC.partitions }, () => endpointOf(server));
      const load = { topic: CONNECTIONS_TOPIC.name, leaders, connections: CONNECTIONS, requestsPerS: CONNECTIONS };
      const { requests, latency } = await sendPaced({ ...load, seconds, signal });
      return { value: latency.p99, bytes: requests * PACED_RECORD_BYTES, latency };
    },
  },
];

export const PATH_CASES: readonly Case[] = PATHS.map((each) => ({ suite: "paths", ownCluster: {}, ...each }));
