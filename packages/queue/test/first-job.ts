import { once } from "node:events";
import { Queue, Worker } from "@chronik/queue";
import { startNode } from "@chronik/server";

const kafka = await startNode(); // or use the brokers of your cluster
const { brokers } = kafka;

const queue = new Queue<{ to: string }>("emails", { brokers });
await queue.add({ to: "ada@example.com" });

const worker = new Worker<{ to: string }>("emails", async (job) => console.log(`sending to ${job.data.to}`), {
  brokers,
  concurrency: 10,
});

await once(worker, "completed");
await worker.close(); // first, because its handlers may still add jobs
await queue.close();
await kafka.close();
