import { join } from "node:path";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import type { NodeProcess } from "../../../packages/chaos-cli/src/node-process.ts";
import { readProcessUsage } from "../../../packages/chaos-cli/src/process-usage.ts";
import { startChronikNode } from "../../servers/chronik.ts";
import type { JobData, QueueClient, System } from "./system.ts";

const TOPIC = "jobs";
const PAGE_JOBS_MAX = 1000;
/** The build is measured, as applications use it. */
const BUILT_QUEUE = new URL("../../../packages/queue/dist/index.js", import.meta.url).href;
const { Queue, Worker }: typeof import("../../../packages/queue/src/index.ts") = await import(BUILT_QUEUE);

/** One node with its default settings, with which it syncs every write before acknowledging it. */
export async function prepareChronik(directory: string): Promise<System> {
  const brokers = `127.0.0.1:${await findFreePorts(1)}`;
  const properties = `listeners=PLAINTEXT://${brokers}\nlog.dirs=${join(directory, "data").replaceAll("\\", "/")}\n`;
  let node: NodeProcess | undefined;
  return {
    name: "Chronik",
    async start() {
      node = await startChronikNode(directory, properties);
    },
    kill: async () => node?.kill(),
    residentBytes: () => readProcessUsage(node!.pid!)?.residentBytes ?? Number.NaN,
    connect: () => connect(brokers),
  };
}

function connect(brokers: string): QueueClient {
  const queue = new Queue<JobData>(TOPIC, { brokers });
  return {
    setup: () => queue.setup(),
    add: (data, delay) => queue.add(data, { delay }),
    addBulk: (jobs) => queue.addBulk(jobs),
    countDelayed: async () => (await queue.getJobCounts()).delayed,
    async seekDelayed(position) {
      let cursor: string | undefined;
      for (let left = position; left > 0;) {
        const page = await queue.getJobs({ state: "delayed", limit: Math.min(left, PAGE_JOBS_MAX), cursor });
        if (page.cursor === null) throw new Error(`the delayed jobs end before position ${position}`);
        left -= page.jobs.length;
        cursor = page.cursor;
      }
      return async (limit) => (await queue.getJobs({ state: "delayed", limit, cursor })).jobs;
    },
    hasJob: async (id) => Boolean(await queue.getJob(id)),
    async startWorker({ concurrency, handle, onCompleted, onError }) {
      const worker = new Worker<JobData>(TOPIC, ({ data }) => handle(data), { brokers, concurrency });
      await worker.on("completed", onCompleted).on("error", onError).waitUntilReady();
      return worker;
    },
    close: () => queue.close(true),
  };
}
