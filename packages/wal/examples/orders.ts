import { resolve } from "node:path";
import { entriesIn, entryBatch, entryFraming, Wal } from "@chronik/wal";
import { nodePorts } from "@chronik/wal/node";

const wal = Wal.open({
  ...nodePorts,
  directory: resolve("orders"),
  framing: entryFraming,
  onFailure: (error) => {
    throw error; // No further write can become durable, so exit the process.
  },
});
const key = { topicId: "00112233445566778899aabbccddeeff", partition: 0 };
const log = wal.partition(key) ?? wal.createPartition({ ...key, topic: "orders" });
for (const { offset, bytes } of entriesIn(log.read({ offset: 0, bytesMax: 1024 }))) console.log(`${offset}: ${bytes}`);

const batch = entryBatch({ offset: log.logEndOffset, bytes: Uint8Array.of(42) });
log.appendAsLeader([batch], (error) => {
  if (error) throw error;
  console.log(`on disk up to offset ${log.durableEndOffset}`);
  wal.close(() => {});
});
