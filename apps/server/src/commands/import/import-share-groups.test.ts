import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeBatch, shareSnapshotKey } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { KafkaSample } from "../../../test/kafka-sample.ts";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { type ImportFlags, importKafka } from "./import-kafka.ts";

let kafka: KafkaSample;
let output: RecordedOutput;
let data: string;
beforeEach(() => {
  kafka = new KafkaSample("shareGroups");
  output = new RecordedOutput();
  data = kafka.beside("data");
});
afterEach(() => kafka.remove());

const run = (flags: Partial<ImportFlags> = {}) =>
  importKafka([kafka.path], { data, without: [], yes: true, ...flags }, output, () => Promise.resolve());
const printed = () => output.lines.join("\n");

it("reports share groups and their configurations", async () => {
  expect(await run({ dryRun: true })).toBe(0);
  expect(printed()).toMatch(/0 consumer groups, 1 share group\n {2}1 broker configuration, 2 group configurations\n/);
  expect(printed()).not.toMatch(/Differences from Kafka|Not imported/);
});

it("rejects unreadable state, and explains the effect of excluding it", async () => {
  const key = shareSnapshotKey.encode({ groupId: "workers", topicId: "7".repeat(32), partition: 0 });
  const batch = encodeBatch({ baseOffset: 1000, records: [{ timestamp: 1, key, value: Uint8Array.of(0, 9) }] });
  const file = join(kafka.path, "__share_group_state-0", "00000000000000000000.log");
  writeFileSync(file, Buffer.concat([readFileSync(file), batch]));
  await expect(run()).rejects.toThrow(/__share_group_state-0 has .* unsupported format.*--without __share_group_state/);
  expect(await run({ without: ["__share_group_state"] })).toBe(0);
  expect(printed()).toMatch(/share groups \(workers\): without __share_group_state, they receive no records until/);
});
