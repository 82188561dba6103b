/** The rows of the table with their targets, grouped by the turns that measure them. */
import { formatInteger, formatMegabytes } from "../shared/output.ts";
import { median } from "../shared/statistics.ts";
import { inTurnOrder, takeTurns } from "../shared/turns.ts";
import { Cluster, type ClusterOptions, type System } from "./cluster.ts";
import { CountingProxy } from "./counting-proxy.ts";
import {
  appendWrites,
  BACKGROUND_LOAD,
  measureAdd,
  measureCallsPerSecond,
  measureRestart,
  measureSnapshot,
  measureTransfer,
  prepareRestart,
  type Workload,
} from "./measurements.ts";
import { SMALL_WRITES } from "./protocol.ts";

export interface Bench extends ClusterOptions {
  /** Chronik, then hashicorp/raft. */
  readonly systems: readonly [System, System];
  readonly stateBytes: number;
  readonly sqliteBytes: number;
  readonly seconds: number;
  readonly rounds: number;
}

export interface Row {
  readonly label: string;
  /** In the order of the systems. */
  readonly cells: readonly string[];
  readonly target: string;
  readonly isMet: boolean;
}

export const GROUPS: Readonly<Record<string, (bench: Bench) => Promise<Row[]>>> = {
  async transfer(bench) {
    using proxy = new CountingProxy();
    const once = { ...bench, rounds: 1, proxy };
    const ratios = await onNewClusters(once, (cluster) => measureTransfer(cluster, proxy, bench.stateBytes));
    return [limitRow("bytes sent per byte of a snapshot", ratios.flat(), 1.1, (ratio) => ratio.toFixed(3))];
  },

  async add(bench) {
    const turns = await onNewClusters(bench, (cluster) => measureAdd(cluster, bench.stateBytes));
    const elections = turns.map((results) => results.reduce((sum, result) => sum + result.elections, 0));
    const times = turns.map((results) => median(results.map((result) => result.seconds)));
    const rate = formatInteger(BACKGROUND_LOAD.perSecond);
    return [
      {
        label: `adding a node to ${formatMegabytes(bench.stateBytes)} during ${rate} writes/s`,
        cells: [`${formatSeconds(times[0]!)} (${(times[0]! / times[1]!).toFixed(2)}×)`, formatSeconds(times[1]!)],
        target: "at most 1×",
        isMet: times[0]! <= times[1]!,
      },
      limitRow("  elections meanwhile", elections, 0, String),
    ];
  },

  async snapshot(bench) {
    const turns = await onNewClusters(bench, (cluster) => measureSnapshot(cluster, bench.stateBytes));
    const pauses = turns.map((results) => Math.max(...results.map((result) => result.pauseMs)));
    const growths = turns.map((results) => Math.max(...results.map((result) => result.growthBytes)));
    const label = `longest pause of writes in a snapshot of ${formatMegabytes(bench.stateBytes)}`;
    return [
      limitRow(label, pauses, 250, (ms) => `${formatInteger(ms)} ms`),
      limitRow("  memory for it beyond the state", growths, 64e6, formatMegabytes),
    ];
  },

  writes: (bench) =>
    rateRows(bench, [
      { label: "writes/s of 128 B with 64 clients", ...SMALL_WRITES, clients: 64, ratioMin: 4 },
      { label: "writes/s of 128 B with one client", ...SMALL_WRITES, clients: 1, ratioMin: 2 },
    ]),

  followers: (bench) =>
    rateRows(bench, [
      {
        label: "writes/s of 128 B with 64 clients on followers",
        ...SMALL_WRITES,
        clients: 64,
        isOnFollowers: true,
        ratioMin: 1,
      },
    ]),

  large: (bench) =>
    rateRows(bench, [
      { label: "writes/s of 64 KB with 64 clients", kind: "write", bytes: 64_000, keys: 100, clients: 64, ratioMin: 1 },
    ]),

  reads: (bench) =>
    rateRows(bench, [
      { label: "linearizable reads/s with 64 clients", ...SMALL_WRITES, kind: "read", clients: 64, ratioMin: 1 },
      { label: "linearizable reads/s with one client", ...SMALL_WRITES, kind: "read", clients: 1, ratioMin: 1 },
    ]),

  restart(bench) {
    const [chronik] = bench.systems;
    return Cluster.run({ ...chronik, command: [...chronik.command, "--sqlite"] }, bench, async (cluster) => {
      const follower = await prepareRestart(cluster, bench.sqliteBytes);
      const stops = [{ name: "close" }, { name: "kill" }] as const;
      const schedule = { rounds: bench.rounds, warmUps: 0, unit: "ms" };
      const times = await takeTurns(
        stops,
        schedule,
        async ({ name }) => 1000 * (await measureRestart(cluster, follower, name)),
      );
      const label = `restart with ${formatMegabytes(bench.sqliteBytes)} in SQLite after a`;
      return stops.map(({ name }, at) => limitRow(`${label} ${name}`, [times[at]! / 1000], 1, formatSeconds));
    });
  },
};

interface Comparison extends Workload {
  readonly label: string;
  /** The target for Chronik's rate, as a multiple of hashicorp/raft's. */
  readonly ratioMin: number;
}

/** Measures the rates on one cluster of each system. */
function rateRows(bench: Bench, comparisons: readonly Comparison[]): Promise<Row[]> {
  const options = { ...bench, automaticSnapshots: true };
  return Cluster.run(bench.systems[0], options, (chronik) =>
    Cluster.run(bench.systems[1], options, async (hashicorp) => {
      const rows: Row[] = [];
      for (const comparison of comparisons) rows.push(await rateRow(bench, [chronik, hashicorp], comparison));
      return rows;
    }),
  );
}

async function rateRow(
  { systems, rounds, seconds }: Bench,
  clusters: readonly Cluster[],
  { label, ratioMin, ...workload }: Comparison,
): Promise<Row> {
  if (workload.kind === "read") for (const cluster of clusters) await appendWrites(cluster, workload.keys);
  const rates = await takeTurns(systems, { rounds, unit: label }, (system) =>
    measureCallsPerSecond(clusters[systems.indexOf(system)]!, workload, seconds),
  );
  const ratio = rates[0]! / rates[1]!;
  return {
    label,
    cells: [`${formatInteger(rates[0]!)} (${ratio.toFixed(2)}×)`, formatInteger(rates[1]!)],
    target: `at least ${ratioMin}×`,
    isMet: ratio >= ratioMin,
  };
}

function formatSeconds(seconds: number): string {
  return `${seconds.toFixed(2)} s`;
}

function limitRow(label: string, values: readonly number[], limit: number, format: (value: number) => string): Row {
  return { label, cells: values.map(format), target: `at most ${format(limit)}`, isMet: values[0]! <= limit };
}

/** Returns each system's results. Every turn has a new cluster, so that none inherits the heap of an earlier one. */
async function onNewClusters<Result>(bench: Bench, turn: (cluster: Cluster) => Promise<Result>): Promise<Result[][]> {
  const results = new Map(bench.systems.map((system) => [system, [] as Result[]]));
  for (let round = 1; round <= bench.rounds; round++) {
    for (const system of inTurnOrder(bench.systems, round)) {
      const result = await Cluster.run(system, bench, turn);
      const text = JSON.stringify(result, (_, value) => (typeof value === "number" ? +value.toFixed(3) : value));
      console.error(`round ${round}, ${system.name}: ${text}`);
      results.get(system)!.push(result);
    }
  }
  return [...results.values()];
}
