/** Compares the rate and the CPU time with which both tools copy a backlog. */
import { cpuMsOf, watchCompilerThreads } from "../cluster/figures.ts";
import { readEventBatch } from "../cluster/kafka/compressed.ts";
import { formatInteger, formatMegabytes, formatNumber, formatRow } from "../shared/output.ts";
import { median } from "../shared/statistics.ts";
import { inTurnOrder } from "../shared/turns.ts";
import { type Copier, MIRROR, MIRROR_MAKER } from "./copiers.ts";
import { awaitCopy, verifyCopy } from "./reader.ts";
import { formatVerdict, type Stage, startTarget } from "./stage.ts";
import { type Backlog, loadBacklog, randomBatch } from "./writer.ts";

const COPIERS = [MIRROR, MIRROR_MAKER];
const LOADS = {
  small: {
    title: "Batches of 1 to 10 records of 100 B",
    codec: "none",
    bytes: 300e6,
    batches: () => Array.from({ length: 10 }, (_, index) => randomBatch(index + 1, 100)),
  },
  compressed: {
    title: "Batches of 500 JSON events in LZ4",
    codec: "lz4",
    bytes: 200e6,
    batches: () => [readEventBatch("LZ4", Date.now())],
  },
};
const FIGURES = {
  rate: "MB/s",
  warmRate: "MB/s in the second half",
  cpu: "CPU s/GB, tool and target",
  compilerCpu: "  of which the JVM's compilers",
  sourceCpu: "CPU s/GB, source",
};

type Figures = Record<keyof typeof FIGURES, number>;

export interface Turns {
  readonly rounds: number;
  readonly nodeCount: number;
}

export async function compareThroughput(stage: Stage, name: keyof typeof LOADS, turns: Turns): Promise<void> {
  const { title, codec, bytes, batches } = LOADS[name];
  const backlog = await loadBacklog(stage, name, batches(), bytes);
  const results = new Map(COPIERS.map((copier) => [copier, [] as Figures[]]));
  for (let round = 1; round <= turns.rounds; round++) {
    for (const copier of inTurnOrder(COPIERS, round)) {
      const figures = await measureCopy(stage, copier, { ...backlog, codec }, turns.nodeCount);
      console.error(`round ${round}, ${copier.name}: ${formatNumber(figures.rate)} MB/s`);
      results.get(copier)!.push(figures);
    }
  }
  const of = (copier: Copier, key: keyof Figures) => median(results.get(copier)!.map((figures) => figures[key]));
  const size = `${formatInteger(backlog.records)} records, ${formatMegabytes(backlog.bytes)}`;
  console.log(`\n${title}: ${size}, to ${turns.nodeCount} node(s)`);
  console.log(formatRow(["", ...COPIERS.map((copier) => copier.name)], 34, 16));
  for (const [key, label] of Object.entries(FIGURES) as [keyof Figures, string][]) {
    console.log(formatRow([`  ${label}`, ...COPIERS.map((copier) => formatNumber(of(copier, key)))], 34, 16));
  }
  // A long copy would run at the better rate, and would hardly compile.
  const speed = of(MIRROR, "rate") / Math.max(of(MIRROR_MAKER, "rate"), of(MIRROR_MAKER, "warmRate"));
  const cost = of(MIRROR, "cpu") / (of(MIRROR_MAKER, "cpu") - of(MIRROR_MAKER, "compilerCpu"));
  console.log(
    formatVerdict("rate, against MirrorMaker's better one", `${speed.toFixed(2)}×`, "at least 2×", speed >= 2),
  );
  console.log(
    formatVerdict("CPU time, without the JVM's compilers", `${cost.toFixed(2)}×`, "at most 0.5×", cost <= 0.5),
  );
}

/** Measures from the first copied record on, so that the startup does not count. Bytes are those of the source. */
async function measureCopy(
  stage: Stage,
  copier: Copier,
  backlog: Backlog & { readonly codec: string },
  nodeCount: number,
): Promise<Figures> {
  await using target = await startTarget(stage, nodeCount);
  await using copy = await copier.start(stage, target, backlog);
  const signal = AbortSignal.any([stage.signal, copy.failed]);
  const pids = [...copy.pids, ...target.nodes.nodeIds.map((nodeId) => target.nodes.pid(nodeId))];
  const compilerMs = copy.pids.length === 0 ? () => 0 : watchCompilerThreads(copy.pids);
  const takeSample = (copied: number) => ({
    bytes: (copied / backlog.records) * backlog.bytes,
    atMs: performance.now(),
    cpuMs: cpuMsOf(pids),
    compilerMs: compilerMs(),
    sourceMs: cpuMsOf([stage.kafka.nodes.get(1)!.pid]),
  });
  const samples: ReturnType<typeof takeSample>[] = [];
  await awaitCopy(target.client, backlog, signal, (copied) => copied > 0 && samples.push(takeSample(copied)));
  await verifyCopy(target.client, backlog, signal);
  const [first, last] = [samples[0]!, samples.at(-1)!];
  const middle = samples.findLast(({ bytes }) => bytes <= backlog.bytes / 2);
  if (middle === undefined) throw new Error(`${copier.name} was too fast to measure; raise --percent`);
  const rateSince = ({ bytes, atMs }: typeof first) => (last.bytes - bytes) / (last.atMs - atMs) / 1000;
  const perGigabyte = (key: keyof typeof first) => (1e6 * (last[key] - first[key])) / (last.bytes - first.bytes);
  return {
    rate: rateSince(first),
    warmRate: rateSince(middle),
    cpu: perGigabyte("cpuMs"),
    compilerCpu: perGigabyte("compilerMs"),
    sourceCpu: perGigabyte("sourceMs"),
  };
}
