/**
 * Records `pack-backup.json.br`: the data directory and the bucket of a node at feature level 22, which kept tiered
 * records in the packs of its restore points. It needs a built checkout of such a version, for example commit 82818b6b:
 *
 * `node apps/server/test/record-pack-backup.ts <checkout>`
 */
import * as fs from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { brotliCompressSync } from "node:zlib";
import { Kafka, logLevel } from "kafkajs";
import { eventually } from "./chronik-process.ts";

/** More than a point lists itself, so that the older spans are in a page. */
const ROUNDS = 12;

const [checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error("missing path of a built checkout");
// Restore points from the future would not expire on a machine whose clock is behind this one's.
const { now } = Date;
const shiftMs = now() - Date.UTC(2025, 0, 1);
Date.now = () => now() - shiftMs;
const load = createRequire(resolve(checkout, "apps/server/dist/index.cjs"));
const { startNode }: typeof import("../src/embedded/start.ts") = load("./index.cjs");
const { backUpNow }: typeof import("@chronik/cli/client-commands") = load("./client-commands.js");

const directory = fs.mkdtempSync(join(tmpdir(), "chronik-record-"));
let movedOffset = -1;
const ignore = () => {};
const info = (message: string, fields?: Readonly<Record<string, unknown>>) => {
  if (message === "records moved to remote storage") movedOffset = Number(fields?.lastOffset);
};
const tiered = { "remote.storage.enable": true, "local.retention.ms": 1, "retention.ms": -1, "segment.ms": 1 };
const node = await startNode({
  dataDir: join(directory, "data"),
  configs: {
    "remote.storage.url": pathToFileURL(join(directory, "bucket")).href,
    "log.retention.check.interval.ms": 100,
    "transaction.state.log.num.partitions": 1,
  },
  logger: { debug: ignore, info, warn: ignore, error: ignore },
  topics: [
    { name: "clicks", configs: tiered },
    { name: "orders", configs: { "retention.ms": -1 }, records: ["one", "two"] },
  ],
});
const backUp = () =>
  backUpNow({ bootstrapServer: [{ host: "127.0.0.1", port: node.port }] }, { line: ignore, json: ignore });
const client = new Kafka({ brokers: node.brokers, logLevel: logLevel.NOTHING });
const producer = client.producer({ transactionalId: "t", idempotent: true, maxInFlightRequests: 1 });
await producer.connect();
// Each round takes three offsets. Its transaction is open in one point, and has ended in the next.
for (let round = 0; round < ROUNDS; round++) {
  const end = round % 2 === 0 ? "commit" : "abort";
  const transaction = await producer.transaction();
  await transaction.send({ topic: "clicks", messages: [{ value: `${end} ${round}`, timestamp: "1" }] });
  await node.produce("clicks", [{ value: `plain ${round}`, timestamp: 1 }]);
  await backUp();
  await transaction[end]();
}
await producer.disconnect();
await eventually("all records to be moved", () => backUp().then(() => movedOffset === 3 * ROUNDS - 1));
await backUp();
await node.close();

const files = fs
  .readdirSync(directory, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => join(entry.parentPath, entry.name));
/** The zeros at the end of a preallocated file are stored as a count. */
const contents = files.map((file) => {
  const bytes = fs.readFileSync(file);
  const hex = bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1).toString("hex");
  return { path: relative(directory, file), size: bytes.length, hex };
});
fs.writeFileSync(join(import.meta.dirname, "pack-backup.json.br"), brotliCompressSync(JSON.stringify(contents)));
fs.rmSync(directory, { recursive: true });
