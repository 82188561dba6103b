import { gzipSync } from "node:zlib";
import { nodeDecompression } from "@chronik/common/compression";
import { onViolation } from "@chronik/wal/internal";
import { nodeAllocate, nodeClock } from "@chronik/wal/internal/node";
import { nodeDisk, nodeTimers } from "@chronik/wal/node";
import { checkObject } from "../checks.ts";
import type { BrokerPorts, Logger, PeerNetwork } from "../ports.ts";
import { nodeHashing } from "./node-hashing.ts";
import { nodeRandom } from "./node-random.ts";

/** The network of a single-node cluster. */
const noPeers: PeerNetwork = {
  raft: { send: () => {} },
  replication: { send: () => false },
  setPeers: () => {},
  ask: (_address, _request, done) => setImmediate(done, new Error("this node has no peer network")),
};

/** Logs only errors, one per line, so that an embedded broker stays quiet. */
const stderrLogger: Logger = {
  debug: () => {},
  info: () => {},
  warn: () => {},
  error: (message, fields) => console.error(lineOf(message, fields)),
};

/** Returns the Node.js implementations of all ports, for a single-node cluster. `ports` overrides individual ones. */
export function nodePorts(ports: Partial<BrokerPorts> = {}): BrokerPorts {
  checkObject(ports, "ports");
  const required = {
    clock: nodeClock,
    timers: nodeTimers,
    random: nodeRandom,
    disk: nodeDisk,
    network: noPeers,
    decompression: nodeDecompression,
    gzip: gzipSync,
    logger: stderrLogger,
  };
  // An explicit `undefined` turns an optional port off.
  const all: BrokerPorts = { ...required, allocate: nodeAllocate, hashing: nodeHashing, onViolation, ...ports };
  const unset = Object.entries(required).filter(([name]) => all[name as keyof typeof required] === undefined);
  return { ...all, ...Object.fromEntries(unset) };
}

function lineOf(message: string, fields: Readonly<Record<string, unknown>> = {}): string {
  const words = Object.entries(fields).map(
    ([name, value]) => `${name}=${value instanceof Error ? value.message : value}`,
  );
  // Fields can hold text from clients, which must not forge a line or send escape sequences to a terminal.
  return ["broker:", message, ...words].join(" ").replace(/\p{Cc}/gu, " ");
}
