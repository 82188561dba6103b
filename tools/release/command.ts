import { type SpawnSyncOptions, spawnSync } from "node:child_process";

const LIMIT_MS = 10 * 60_000;

/** Runs a command that must succeed. Its output is shown only on failure. */
export function command(name: string, args: string[], options: SpawnSyncOptions): string {
  const { status, signal, stdout, stderr, error } = spawnSync(name, args, {
    timeout: LIMIT_MS,
    stdio: ["ignore", "pipe", "pipe"],
    ...options,
    encoding: "utf8",
  });
  if (error) throw new Error(`${name} ${args.join(" ")}: ${error.message}\n${stdout}${stderr}`);
  if (status !== 0) throw new Error(`${name} ${args.join(" ")} exited with ${status ?? signal}\n${stdout}${stderr}`);
  return stdout;
}
