/** Time until a restored node serves clients, with some tiered data and with ten times as much. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import { encodeProduceRequest } from "../../../packages/chaos-cli/src/produce.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { RECORD_BYTES, requireAccepted } from "../cluster/kafka/prebuilt.ts";
import type { Store } from "../cluster/store.ts";
import { formatMegabytes, formatNumber } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import type { CaseContext } from "./case.ts";
import { readTopic } from "./fetch-loop.ts";
import { type Backup, restoreNode, retireNode } from "./restored-node.ts";
import { startCaseStore } from "./store.ts";
import { bytesOf, writeTieredTopic, writeTopic } from "./topics.ts";

const DEFAULT_MEGABYTES = 100;
const PARTITIONS = 4;
const TIERED_TOPIC = "history";
/** The size of the topic that is not tiered, as a fraction of the smaller tiered one. */
const LOCAL_FRACTION = 0.1;
const PRODUCE_MS_MAX = 120_000;

interface Source {
  /** The size of the tiered topic, as text. */
  readonly name: string;
  readonly localBytes: number;
  readonly backup: Backup;
}

export async function restore(context: CaseContext): Promise<void> {
  const { options, directory, signal, report } = context;
  await using store = await startCaseStore(context);
  const megabytes = options.megabytes ?? DEFAULT_MEGABYTES;
  const small = await writeSource(store, megabytes, LOCAL_FRACTION * megabytes);
  const large = await writeSource(store, 10 * megabytes, LOCAL_FRACTION * megabytes);
  const dataDir = join(directory, "restored");
  const [smallS, largeS] = await takeTurns(
    [small, large],
    { rounds: options.rounds, unit: "s" },
    async ({ backup }) => {
      let node: Cluster | undefined;
      try {
        const startMs = performance.now();
        node = await restoreNode(store, backup, dataDir);
        await waitUntilServing(node, signal);
        return (performance.now() - startMs) / 1000;
      } finally {
        await node?.killAll();
        rmSync(dataDir, { recursive: true, force: true });
      }
    },
  );
  const times = `${formatNumber(largeS!)} s with ${large.name} tiered, ${formatNumber(smallS!)} s with ${small.name}`;
  report({
    measure: "time until a restored node serves, with ten times the tiered data",
    value: largeS! / smallS!,
    unit: "×",
    target: { atMost: 1.5 },
    figures: `${times}; both with ${formatMegabytes(small.localBytes)} local`,
  });
}

async function writeSource(store: Store, tieredMegabytes: number, localMegabytes: number): Promise<Source> {
  const { signal } = store;
  const prefix = `restore-${tieredMegabytes}`;
  const node = await store.startNode(prefix);
  const tiered = await writeTieredTopic(
    node,
    { name: TIERED_TOPIC, partitions: PARTITIONS, megabytes: tieredMegabytes },
    signal,
  );
  const local = await writeTopic(
    node,
    { name: "recent", partitions: PARTITIONS, megabytes: localMegabytes },
    [],
    signal,
  );
  const backup = await retireNode(store, node, prefix);
  return { name: formatMegabytes(bytesOf(tiered)), localBytes: bytesOf(local), backup };
}

/** Waits until the first partition of the tiered topic has accepted a record and returned its oldest one. */
async function waitUntilServing(node: Cluster, signal: AbortSignal): Promise<void> {
  const request = encodeProduceRequest(TIERED_TOPIC, RECORD_BYTES);
  await waitFor({ what: "the restored node to accept a record", timeoutMs: PRODUCE_MS_MAX, signal }, async () => {
    await requireAccepted(node.address(1), request);
    return true;
  });
  await readTopic(node.address(1), { name: TIERED_TOPIC, ends: [1] }, signal);
}
