import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, mkdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { readProcessUsage } from "../../../packages/chaos-cli/src/process-usage.ts";
import type { JobData, QueueClient, System } from "./system.ts";

const BULLMQ_VERSION = "6.9.0";
const PACKAGES = [`bullmq@${BULLMQ_VERSION}`, "ioredis@6.2.0"];
/** BullMQ is installed here on demand, so that it is not a dependency of the workspace. */
const INSTALLED = fileURLToPath(new URL("../../../node_modules/.cache/bench-bullmq", import.meta.url));
const REDIS = "redis-server";
const QUEUE = "jobs";
const HOST = "127.0.0.1";

/** Returns the version of Redis, or undefined if it is not on the PATH. */
export function redisVersion(): string | undefined {
  return /v=(\S+)/.exec(spawnSync(REDIS, ["--version"], { encoding: "utf8" }).stdout ?? "")?.[1];
}

/** Redis syncs every write before acknowledging it, and takes no snapshots besides rewriting its log. */
export async function prepareBullMq(directory: string): Promise<System> {
  const load = installBullMq();
  const port = await findFreePorts(1);
  const settings = { port, bind: HOST, dir: directory, appendonly: "yes", appendfsync: "always", save: "" };
  const args = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)]);
  mkdirSync(directory);
  let redis: ChildProcess | undefined;
  return {
    name: `BullMQ ${BULLMQ_VERSION}, Redis ${redisVersion()}`,
    start() {
      redis = spawn(REDIS, args, { stdio: ["ignore", "pipe", "inherit"] });
      return untilReady(redis, join(directory, "redis.log"));
    },
    async kill() {
      // Not "exit", because a process that rewrites the log can outlive Redis.
      if (redis?.kill("SIGKILL")) await once(redis, "close");
    },
    residentBytes: () => readProcessUsage(redis!.pid!)?.residentBytes ?? Number.NaN,
    connect: () => connect(load, port),
  };
}

function installBullMq(): NodeJS.Require {
  const flags = [
    "--prefix",
    INSTALLED,
    "--save-exact",
    "--ignore-scripts",
    "--prefer-offline",
    "--no-audit",
    "--no-fund",
  ];
  const { status } = spawnSync("npm", ["install", ...flags, ...PACKAGES], { stdio: ["ignore", 2, 2] });
  if (status !== 0) throw new Error(`cannot install ${PACKAGES.join(" and ")}; this needs access to the npm registry`);
  return createRequire(join(INSTALLED, "package.json"));
}

function untilReady(redis: ChildProcess, logFile: string): Promise<void> {
  return new Promise((resolve, reject) => {
    redis.once("error", reject).once("exit", () => reject(new Error(`Redis exited; its log is ${logFile}`)));
    redis.stdout!.setEncoding("utf8").on("data", (text: string) => {
      appendFileSync(logFile, text);
      if (text.includes("Ready to accept connections")) resolve();
    });
  });
}

function connect(load: NodeJS.Require, port: number): QueueClient {
  const { Queue, Worker } = load("bullmq");
  const connection = { host: HOST, port };
  // Keeping completed jobs would cost BullMQ memory and time.
  const queue = new Queue(QUEUE, { connection, defaultJobOptions: { removeOnComplete: true } });
  return {
    setup: () => queue.waitUntilReady(),
    add: (data, delay) => queue.add("job", data, delay === undefined ? {} : { delay }),
    addBulk: (jobs) => queue.addBulk(jobs.map(({ data, delay }) => ({ name: "job", data, opts: { delay } }))),
    countDelayed: () => queue.getDelayedCount(),
    seekDelayed: async (position) => (limit) => queue.getDelayed(position, position + limit - 1),
    hasJob: async (id) => (await queue.getJob(id)) !== undefined,
    async startWorker({ concurrency, handle, onCompleted, onError }) {
      const worker = new Worker(QUEUE, async (job: { data: JobData }) => handle(job.data), { connection, concurrency });
      await worker.on("completed", onCompleted).on("error", onError).waitUntilReady();
      return worker;
    },
    close: () => queue.close(),
  };
}
