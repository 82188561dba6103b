import { fileURLToPath } from "node:url";
import { Worker, type WorkerOptions } from "node:worker_threads";
import { build } from "esbuild";

/** Bundles a worker, so that a test needs no build, and each of its threads starts quickly. */
export async function startFromSource(entry: URL): Promise<(options: WorkerOptions) => Worker> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(entry)],
    conditions: ["source"],
    bundle: true,
    write: false,
    format: "cjs",
    platform: "node",
    logLevel: "error",
  });
  return (options) => new Worker(outputFiles[0]!.text, { ...options, eval: true, execArgv: [] });
}
