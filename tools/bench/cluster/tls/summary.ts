import { formatRow } from "../../shared/output.ts";
import { median } from "../../shared/statistics.ts";
import type { Work } from "./load.ts";

/** One server's result in one round. */
export interface Turn {
  readonly server: string;
  readonly work: Work;
  /** Bytes per second. */
  readonly plain: number;
  readonly tls: number;
  /** Server CPU milliseconds per megabyte. */
  readonly plainCpuMs: number;
  readonly tlsCpuMs: number;
}

/** Medians of all rounds. */
export interface Row extends Turn {
  /** Median of the rounds' ratios of TLS to plaintext throughput. */
  readonly ratio: number;
}

export function summarize(turns: readonly Turn[]): Row[] {
  const kinds = new Map(turns.map((turn) => [`${turn.work} ${turn.server}`, turn]));
  return [...kinds.values()].map(({ server, work }) => {
    const own = turns.filter((turn) => turn.server === server && turn.work === work);
    const middle = (value: (turn: Turn) => number) => median(own.map(value));
    return {
      server,
      work,
      plain: middle((turn) => turn.plain),
      tls: middle((turn) => turn.tls),
      plainCpuMs: middle((turn) => turn.plainCpuMs),
      tlsCpuMs: middle((turn) => turn.tlsCpuMs),
      ratio: middle((turn) => turn.tls / turn.plain),
    };
  });
}

export function formatTable(rows: readonly Row[]): string {
  const titles = ["MB/s plain", "MB/s TLS", "ratio", "ms CPU/MB plain", "ms CPU/MB TLS"];
  const lines = rows.map((row) => {
    const speeds = [row.plain, row.tls].map((bytes) => (bytes / 1e6).toFixed(0));
    const costs = [row.plainCpuMs, row.tlsCpuMs].map((ms) => ms.toFixed(2));
    return [`${row.work}, ${row.server}`, ...speeds, row.ratio.toFixed(2), ...costs];
  });
  return [["", ...titles], ...lines].map((cells) => formatRow(cells, 30, 16)).join("\n");
}
