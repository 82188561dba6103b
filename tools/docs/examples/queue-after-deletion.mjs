// Stands for an application that keeps running. It re-creates the deleted queue, and leaves a schedule, a dead letter,
// a retry and a waiting job in it.
import { once } from "node:events";
import { Queue, Worker } from "@chronik/queue";

const brokers = ["localhost:9092"];
const queue = new Queue("emails", { brokers });
await queue.upsertSchedule("digest", { cron: "0 9 * * *" }, { to: "team@example.com" });
const worker = new Worker("emails", () => Promise.reject(new Error("mail server unavailable")), { brokers });
for (const options of [{ attempts: 1 }, { jobId: "invoice-7", backoff: 600_000 }]) {
  await Promise.all([once(worker, "failed"), queue.add({ to: "bob@down.example" }, options)]);
}
await worker.close();
await queue.add({ to: "donald@example.com" });
await queue.close();
