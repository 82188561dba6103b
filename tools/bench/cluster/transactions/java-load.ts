import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { Target } from "../bench-cluster.ts";
import type { Load, Turn } from "./load.ts";

const PROGRAM = fileURLToPath(new URL("./TransactionLoad.java", import.meta.url));

/** Commits transactions on each cluster in turn with the Java client. @throws Error if the client fails. */
export async function javaLoad(
  libs: string,
  targets: readonly Target[],
  load: Load,
  signal: AbortSignal,
): Promise<Turn[]> {
  const { records, recordBytes, producers, seconds, rounds, warmUpSeconds } = load;
  const numbers = [records, recordBytes, producers.join(), seconds, rounds, warmUpSeconds].map(String);
  const clusters = targets.map(({ bootstrapServers }, index) => `${index}=${bootstrapServers.join()}`);
  const args = ["-cp", join(libs, "*"), PROGRAM, "load", ...numbers, ...clusters];
  const client = spawn("java", args, { stdio: ["ignore", "pipe", "inherit"], signal });
  const ended = once(client, "exit");
  // The rejection is handled where `ended` is awaited.
  ended.catch(() => {});
  const turns: Turn[] = [];
  const cpuMs = new Map<number, number>();
  for await (const line of createInterface({ input: client.stdout })) {
    const [what, ...fields] = line.split(" ");
    const [index, count, transactions, elapsed, medianMs] = fields.map(Number);
    const target = targets[index!]!;
    if (what === "begins") cpuMs.set(index!, target.cpuMs());
    else {
      const usedMs = target.cpuMs() - cpuMs.get(index!)!;
      turns.push({
        target: target.name,
        producers: count!,
        transactionsPerSecond: transactions! / elapsed!,
        medianMs: medianMs!,
        cpuMs: usedMs / transactions!,
      });
    }
  }
  const [code] = (await ended) as [number | null];
  if (code !== 0) throw new Error(`the Java client exited with code ${code}`);
  return turns;
}
