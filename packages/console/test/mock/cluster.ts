import type { GroupDetails, Overview, Session } from "../../src/api.ts";
import type { Timeline } from "../../src/timeline/timeline.ts";
import { FIRST_RECORD_MS, MARKUP, TOPICS } from "./topics.ts";

export const SESSION: Session = {
  version: "0.1.0",
  nodeId: 1,
  clusterId: "harbour",
  needsSignIn: false,
  principal: null,
  csrfToken: "csrf",
  hasSchemaRegistry: false,
  mechanisms: ["SCRAM-SHA-256", "PLAIN"],
  problem: null,
  writeLimit: null,
};

export const OVERVIEW: Overview = {
  clusterId: "harbour",
  controller: 2,
  nodes: [1, 2, 3].map((nodeId) => ({
    nodeId,
    host: "127.0.0.1",
    port: 9091 + nodeId,
    rack: null,
    state: "online",
    leaderCount: [3340, 3335, 3333][nodeId - 1]!,
    replicaCount: 10_008,
  })),
  topicCount: TOPICS.length,
  internalTopicCount: 1,
  partitions: { total: 10_008, inSync: 10_008, underReplicated: 0, underMinIsr: 0, offline: 0 },
  rates: { recordsInPerS: 401, bytesInPerS: 103_000, bytesOutPerS: 209_000 },
  clusterThroughput: { rates: { recordsInPerS: 1204, bytesInPerS: 310_000, bytesOutPerS: 628_000 }, missingNodes: [] },
};

const READERS = ["billing-1", "billing-2", MARKUP];

export const GROUPS: readonly GroupDetails[] = [
  {
    groupId: "billing",
    type: "classic",
    state: "Stable",
    coordinator: 2,
    offsetCount: 6,
    totalLag: "1260",
    members: READERS.map((clientId, index) => ({
      memberId: `member-${index}`,
      clientId,
      host: "/127.0.0.1",
      protocol: "classic",
      assignment: [{ topic: "orders", partitions: [index * 2, index * 2 + 1] }],
    })),
    offsets: [0, 1, 2, 3, 4, 5].map((partition) => ({
      topic: "orders",
      partition,
      committed: String(400 - partition * 84),
      end: "400",
      lag: String(partition * 84),
      memberId: `member-${Math.floor(partition / 2)}`,
    })),
  },
  {
    groupId: `${MARKUP}/../?#`,
    type: "classic",
    state: "Empty",
    coordinator: 1,
    offsetCount: 0,
    totalLag: null,
    members: [],
    offsets: [],
  },
];

export const TIMELINE: Timeline = {
  title: "The last 15 minutes",
  fromMs: FIRST_RECORD_MS,
  toMs: FIRST_RECORD_MS + 900_000,
  isWallClock: true,
  nodes: [1, 2, 3],
  events: [
    { atMs: FIRST_RECORD_MS + 200_000, node: 3, kind: "process", text: "stopping", sentence: "Node 3 is stopping." },
    { atMs: FIRST_RECORD_MS + 201_000, node: 2, kind: "election", text: "node 2 is the controller in term 4" },
  ],
  series: [
    { name: "Records in", unit: "records/s", node: 1, points: wave(900, 200) },
    { name: "Produce latency", curve: "p50", unit: "ms", node: 1, points: wave(2, 1) },
    { name: "Produce latency", curve: "p99", unit: "ms", node: 1, points: wave(9, 6) },
  ],
};

function wave(middle: number, height: number): Timeline["series"][number]["points"] {
  return Array.from({ length: 90 }, (_, index) => [
    FIRST_RECORD_MS + index * 10_000,
    middle + height * Math.sin(index / 7),
  ]);
}
