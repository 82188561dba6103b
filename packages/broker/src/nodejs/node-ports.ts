import { gunzipSync, gzipSync } from "node:zlib";
import type { Decompression } from "@chronik/kafka-protocol";
import { nodeAllocate, nodeClock, nodeDisk, nodeTimers } from "@chronik/wal/node";
import type { BrokerPorts, Logger, PeerNetwork } from "../ports.ts";
import { nodeHashing } from "./node-hashing.ts";
import { nodeRandom } from "./node-random.ts";

/** Node.js has no snappy and LZ4, and zstd only lately. A client that uses them is told that its records cannot be read. */
const gzipAlone: Decompression = {
  decompress(codec, bytes, bytesMax) {
    if (codec === "none") return bytes;
    if (codec === "gzip") return gunzipSync(bytes, { maxOutputLength: bytesMax });
    throw new Error(`there is no library for ${codec} here: give the broker another \`decompression\``);
  },
};

/** There is nobody to talk to. */
const noPeers: PeerNetwork = {
  raft: { send: () => {} },
  replication: { send: () => false },
  setPeers: () => {},
  ask: (_address, _question, done) => setImmediate(done, new Error("this node has no network to others")),
};

/** Errors alone, a line each: a broker that is a part of another program has not much to say. */
const stderrLogger: Logger = {
  debug: () => {},
  info: () => {},
  warn: () => {},
  error: (message, fields) => console.error(lineOf(message, fields)),
};

/** All that a node touches outside of itself, on this machine: for a cluster of one node. */
export function nodePorts(ports: Partial<BrokerPorts> = {}): BrokerPorts {
  return {
    clock: nodeClock,
    timers: nodeTimers,
    random: nodeRandom,
    disk: nodeDisk,
    allocate: nodeAllocate,
    network: noPeers,
    decompression: gzipAlone,
    gzip: gzipSync,
    hashing: nodeHashing,
    logger: stderrLogger,
    ...ports,
  };
}

function lineOf(message: string, fields: Readonly<Record<string, unknown>> = {}): string {
  const words = Object.entries(fields).map(
    ([name, value]) => `${name}=${value instanceof Error ? value.message : value}`,
  );
  // Fields can hold text from clients, which must not forge a line or send escape sequences to a terminal.
  return ["broker:", message, ...words].join(" ").replace(/\p{Cc}/gu, " ");
}
