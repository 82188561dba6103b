// Runs a README's example in a project that has the package installed.
import { spawn } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { transformSync } from "esbuild";
import { command } from "../command.ts";
import type { Example } from "./readme.ts";

/** Uses free ports, so that the commands can run unchanged alongside other processes. */
const FREE_PORTS = {
  KAFKA_LISTENERS: "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
  KAFKA_CHRONIK_ADMIN_PORT: "0",
};
const LIMIT_MS = 5 * 60_000;

export async function runExample(
  { commands, program }: Example,
  { project, bin }: { project: string; bin: string },
): Promise<void> {
  const path = [bin, join(project, "bin"), process.env.PATH].join(delimiter);
  const options = { cwd: project, env: { ...process.env, ...FREE_PORTS, PATH: path } };
  if (commands.length === 0) {
    const { code } = transformSync(program!.text, { loader: "ts", format: "esm" });
    writeFileSync(join(project, "example.mjs"), code);
    command("node", ["example.mjs"], { ...options, timeout: LIMIT_MS });
    return;
  }
  for (const line of commands) {
    if (line === "chronik start") await serveAndStop(options);
    else command("sh", ["-c", line], { ...options, timeout: LIMIT_MS });
  }
  rmSync(join(project, ".chronik"), { recursive: true, force: true });
}

/** Starts a node, waits until it is ready, and checks that it shuts down cleanly. */
function serveAndStop(options: { cwd: string; env: NodeJS.ProcessEnv }): Promise<void> {
  return new Promise<void>((resolve, reject) => {
    let output = "";
    let ready = false;
    const node = spawn("chronik", ["start"], { ...options, timeout: LIMIT_MS, killSignal: "SIGKILL" });
    const read = (chunk: Buffer) => {
      output += chunk;
      if (ready || !output.includes("node is ready")) return;
      ready = true;
      node.kill("SIGTERM");
    };
    node.stdout.on("data", read);
    node.stderr.on("data", read);
    node.on("error", reject);
    node.on("close", (code) =>
      ready && code === 0 ? resolve() : reject(new Error(`chronik start exited with code ${code}\n${output}`)),
    );
  });
}
