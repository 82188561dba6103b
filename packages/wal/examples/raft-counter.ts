/** A counter that survives restarts: each run continues from where the previous one exited or was killed. */
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { LogMirror, MessageLoop } from "@chronik/raft-core";
import { nodePorts } from "@chronik/wal/node";
import { DurableRaftLog } from "@chronik/wal/raft";

const log = DurableRaftLog.open({
  ...nodePorts,
  directory: resolve("raft"),
  mirror: new LogMirror(),
  onFailure: () => {}, // The message loop below receives the error too.
});

let count = 0;
const loop = new MessageLoop({
  node: { id: 1, voters: [1], random: { below: (bound) => Math.floor(Math.random() * bound) } },
  log,
  network: { send: () => {} }, // This group has only one node.
  stateMachine: { apply: () => void count++ },
  onFailure: (error) => {
    throw error; // For example, a disk failure. The node must stop, because its writes are no longer durable.
  },
});
loop.start();
const ticks = setInterval(() => loop.tick(), 10);

while (!loop.status().ready) await sleep(1); // Once ready, all earlier entries have been applied.
const before = count;
loop.propose([new Uint8Array(1)]);
while (count === before) await sleep(1); // An applied entry is committed and on disk.
console.log(`counted from ${before} to ${count}`);

clearInterval(ticks);
loop.stop();
log.close(() => {});
