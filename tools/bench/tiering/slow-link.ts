/** A backup, a restore and a tiered read over a link of 20 Mbit/s, none of which should transfer its bytes twice. */
import { join } from "node:path";
import { runClientCommand } from "../../servers/chronik.ts";
import { formatMegabytes, formatNumber } from "../shared/output.ts";
import type { CaseContext } from "./case.ts";
import { readTopic } from "./fetch-loop.ts";
import { restoreNode, retireNode } from "./restored-node.ts";
import { restartNode, startCaseStore, stopNode } from "./store.ts";
import { bytesOf, writeTieredTopic, writeTopic } from "./topics.ts";

const LINK = { kind: "link", bytesPerS: 2_500_000 } as const;
const DEFAULT_MEGABYTES = 140;
const PARTITIONS = 8;
/** The size of the tiered topic, as a fraction of the other one. */
const TIERED_FRACTION = 0.25;

export async function slowLink(context: CaseContext): Promise<void> {
  const { options, directory, signal, report } = context;
  const megabytes = options.megabytes ?? DEFAULT_MEGABYTES;
  await using store = await startCaseStore(context, LINK);
  /** `transfer` returns the size of its records. */
  const measure = async (what: string, direction: "uploaded" | "downloaded", transfer: () => Promise<number>) => {
    const [before, startMs] = [await store.proxy.counts(), performance.now()];
    const sizeBytes = await transfer();
    const seconds = (performance.now() - startMs) / 1000;
    const bytes = (await store.proxy.counts())[`${direction}Bytes`] - before[`${direction}Bytes`];
    report({
      measure: `bytes ${direction} per byte of ${what} at ${(8 * LINK.bytesPerS) / 1e6} Mbit/s`,
      value: bytes / sizeBytes,
      unit: "",
      target: { atMost: 1.1 },
      figures: `${formatMegabytes(bytes)} for ${formatMegabytes(sizeBytes)}, in ${formatNumber(seconds)} s`,
    });
  };

  const source = await store.startNode("source");
  let sizeBytes = 0;
  await measure("a backup", "uploaded", async () => {
    sizeBytes = bytesOf(await writeTopic(source, { name: "orders", partitions: PARTITIONS, megabytes }, [], signal));
    await runClientCommand(source, "backup now", signal);
    return sizeBytes;
  });
  const backup = await retireNode(store, source, "source");
  await measure("a restore", "downloaded", async () => {
    await stopNode(await restoreNode(store, backup, join(directory, "restored")));
    return sizeBytes;
  });

  const node = await store.startNode("tiered");
  const size = { name: "history", partitions: PARTITIONS, megabytes: TIERED_FRACTION * megabytes };
  const topic = await writeTieredTopic(node, size, signal);
  await restartNode(node, [topic]);
  await measure("a tiered read", "downloaded", async () => {
    await readTopic(node.address(1), topic, signal);
    return bytesOf(topic);
  });
}
