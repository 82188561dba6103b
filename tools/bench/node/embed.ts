/*
 * Measures the startup time and idle footprint of an embedded node:
 *
 * `npm run bench -- embed [--rounds 20] [--json]`
 *
 * Each start uses a new process and a new directory, like each file of a test suite.
 */

import { type ChildProcess, fork, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { cpus, loadavg, tmpdir } from "node:os";
import { join } from "node:path";
import { CHRONIK } from "../../built-server.ts";
import { parseFlags } from "../../command.ts";
import { OUTPUT_FLAGS } from "../shared/flags.ts";
import { ENVIRONMENT_TEXT } from "../shared/output.ts";
import { median } from "../shared/statistics.ts";
import type { EmbeddedStart } from "./embedded-start.ts";

const HELP = `npm run bench -- embed [options]

Measure the median time until a node is ready, and its memory and disk usage while idle.

  --rounds <n>   Starts of each kind (default 20)
  --json         Print one JSON document instead of the table`;

const { values } = parseFlags(HELP, {
  options: {
    rounds: { type: "string", default: "20" },
    ...OUTPUT_FLAGS,
  },
});

/** Time for a node's post-startup work to finish. */
const SETTLED_MS = 2000;
const BLOCK_BYTES = 512;
const MB = 1_000_000;

async function embeddedStart(): Promise<EmbeddedStart> {
  const child = fork(new URL("./embedded-start.ts", import.meta.url));
  const ended = once(child, "exit");
  const times = await messageOf(child);
  await ended;
  return times as EmbeddedStart;
}

function messageOf(child: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    child.once("message", resolve);
    child.once("exit", (code) => reject(new Error(`the process exited with code ${code} before sending a message`)));
  });
}

interface ProcessStart {
  readonly readyMs: number;
  readonly memoryMb: number;
  readonly diskMb: number;
}

async function processStart(): Promise<ProcessStart> {
  const directory = mkdtempSync(join(tmpdir(), "chronik-bench-"));
  const startMs = performance.now();
  const flags = ["--supervised", "--port", "0", "--data", join(directory, "data")];
  const child = spawn(process.execPath, [CHRONIK, "start", ...flags], {
    stdio: ["ignore", "ignore", "inherit", "ipc"],
  });
  try {
    await messageOf(child);
    const readyMs = performance.now() - startMs;
    await new Promise((resolve) => setTimeout(resolve, SETTLED_MS));
    return { readyMs, memoryMb: memoryOf(child.pid!) / MB, diskMb: diskOf(directory) / MB };
  } finally {
    if (child.exitCode === null && child.kill()) await once(child, "exit");
    rmSync(directory, { recursive: true });
  }
}

/** Returns the resident set size in bytes, or NaN if `ps` is unavailable. */
function memoryOf(pid: number): number {
  return Number.parseInt(spawnSync("ps", ["-o", "rss=", "-p", String(pid)], { encoding: "utf8" }).stdout, 10) * 1024;
}

function diskOf(directory: string): number {
  return readdirSync(directory, { recursive: true, encoding: "utf8" })
    .map((name) => statSync(join(directory, name)).blocks * BLOCK_BYTES)
    .reduce((sum, bytes) => sum + bytes, 0);
}

async function repeated<Result>(work: () => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  for (let round = 0; round < Number(values.rounds); round++) results.push(await work());
  return results;
}

function roundedMedian(values: readonly number[]): number {
  return Math.round(median(values) * 10) / 10;
}

async function run(): Promise<void> {
  const embedded = await repeated(embeddedStart);
  const processes = await repeated(processStart);
  const medians = {
    "startNode() until it is ready, ms": roundedMedian(embedded.map(({ readyMs }) => readyMs)),
    "startNode() until the first record is acknowledged, ms": roundedMedian(embedded.map(({ recordMs }) => recordMs)),
    "chronik start, from the start of the process until it is ready, ms": roundedMedian(
      processes.map((one) => one.readyMs),
    ),
    "memory of an idle process, MB": roundedMedian(processes.map(({ memoryMb }) => memoryMb)),
    "data directory of an idle node, MB": roundedMedian(processes.map(({ diskMb }) => diskMb)),
  };
  if (values.json)
    console.log(JSON.stringify({ node: process.version, cpus: cpus().length, load: loadavg(), medians }));
  else {
    console.log(ENVIRONMENT_TEXT);
    for (const [name, value] of Object.entries(medians)) console.log(name.padEnd(70), String(value).padStart(8));
  }
}

await run();
