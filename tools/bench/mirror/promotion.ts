/** Measures the wall time of the command for a planned promotion. */
import assert from "node:assert/strict";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import {
  commitOffsets,
  comparePartitions,
  findOffsets,
  findPartitions,
  LATEST,
  readCommitted,
  withRetries,
} from "../../../packages/client/src/index.ts";
import { runClientCommand } from "../../servers/chronik.ts";
import { formatInteger } from "../shared/output.ts";
import { formatVerdict, type Stage, startTarget, WAIT_MS_MAX } from "./stage.ts";
import { randomBatch, TopicWriter } from "./writer.ts";

const TOPICS = 20;
const PARTITIONS_PER_TOPIC = 50;
const GROUPS = Array.from({ length: 10 }, (_, index) => `group-${index}`);
const RECORDS = 10;
const NODES = 3;

export async function measurePromotion(stage: Stage): Promise<void> {
  const { source, scale, signal } = stage;
  const topics = Array.from({ length: Math.ceil(TOPICS * scale) }, (_, index) => `promoted-${index}`);
  for (const topic of topics) {
    const writer = await TopicWriter.create(source, topic, PARTITIONS_PER_TOPIC);
    await writer.write(randomBatch(RECORDS, 100), PARTITIONS_PER_TOPIC);
  }
  const partitions = (await Array.fromAsync(topics, (topic) => findPartitions(source, topic))).flat();
  const offsetsAt = (offset: number) => partitions.map((each) => ({ ...each, offset })).sort(comparePartitions);
  const commitAll = async (offset: number) => {
    for (const group of GROUPS) await withRetries(() => commitOffsets(source, { group, offsets: offsetsAt(offset) }));
  };
  await commitAll(1);

  await using target = await startTarget(stage, NODES);
  const verifyOffsets = async (offset: number) => {
    for (const group of GROUPS) {
      assert.deepEqual((await readCommitted(target.client, group)).sort(comparePartitions), offsetsAt(offset));
    }
    return true;
  };
  await target.mirror("start --topic promoted-* --yes");
  await waitFor({ what: "the groups' offsets", timeoutMs: WAIT_MS_MAX, pollMs: 500, signal }, () => verifyOffsets(1));
  // As in a migration, the consumers commit once more when they stop, which leaves offsets for the promotion to copy.
  await commitAll(2);
  const startMs = performance.now();
  await target.mirror("promote --all --yes");
  const seconds = (performance.now() - startMs) / 1000;
  await findOffsets(target.client, partitions, LATEST);
  const servedSeconds = (performance.now() - startMs) / 1000;
  await verifyOffsets(2);
  const records = await runClientCommand(target.nodes, `consume ${topics.join(" ")} --json`, signal);
  assert.equal(records.trimEnd().split("\n").length, partitions.length * RECORDS, "records are missing");

  const size = `${formatInteger(partitions.length)} partitions and ${GROUPS.length} groups that read all of them`;
  console.log(`\nPlanned promotion of ${size}, on ${NODES} nodes`);
  console.log(`  every partition has responded to a client after ${servedSeconds.toFixed(1)} s`);
  console.log(
    formatVerdict("the command", `${seconds.toFixed(1)} s`, "at most 5 s for 1,000 partitions", seconds <= 5),
  );
}
