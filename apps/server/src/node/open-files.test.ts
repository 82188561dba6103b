import { expect, it } from "vitest";
import { limitIn } from "../adapters/file-limit.ts";
import { shareOpenFiles, warnOfLowFileLimit } from "./open-files.ts";

function warnings(limit: number, needed: { partitions: number; connectionsMax: number | null }): string[] {
  const lines: string[] = [];
  const files = shareOpenFiles(limit, needed.connectionsMax ?? 100_000);
  warnOfLowFileLimit(files, needed, { warn: (message) => void lines.push(message) });
  return lines;
}

it("reads the limit of this process from the system", () => {
  const text = (soft: string) =>
    `Limit  Soft Limit  Hard Limit  Units\nMax open files            ${soft}     524288   files\n`;
  expect([limitIn(text("20000")), limitIn(text("unlimited")), limitIn("")]).toEqual([20_000, null, null]);
});

it.each([64, 110, 1024, 2000, 20_000, 1_048_576])(
  "gives every user a share and stays within a limit of %i",
  (limit) => {
    for (const connectionsMax of [1, 100, 100_000, 2 ** 31 - 1]) {
      const { partitionFiles, connections } = shareOpenFiles(limit, connectionsMax);
      expect(partitionFiles).toBeGreaterThanOrEqual(8);
      expect(connections).toBeGreaterThanOrEqual(1);
      expect(partitionFiles + connections).toBeLessThan(limit);
    }
  },
);

it("suggests a limit that covers the current partitions and connections", () => {
  for (const needed of [
    { partitions: 3000, connectionsMax: null },
    { partitions: 10, connectionsMax: 50_000 },
    { partitions: 9000, connectionsMax: 5000 },
  ]) {
    const [line] = warnings(2000, needed);
    const enough = Number(/ulimit -n to (\d+)/.exec(line ?? "")?.[1]);
    expect(enough).toBeGreaterThan(2000);
    expect(warnings(enough, needed)).toEqual([]);
  }
  expect(warnings(20_000, { partitions: 100, connectionsMax: null })).toEqual([]);
});
