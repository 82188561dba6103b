// Completes two jobs and lets one fail. Leaves two waiting jobs, a delayed job and a schedule.
import { Queue, UnrecoverableError, Worker } from "@chronik/queue";

function send({ data }) {
  if (!data.to.includes("@")) throw new UnrecoverableError("invalid address");
  return { sentTo: data.to };
}

const brokers = ["localhost:9092"];
const queue = new Queue("emails", { brokers, defaultJobOptions: { keepOutcome: true } });
const worker = new Worker("emails", send, { brokers });
worker.on("failed", (job, error) => console.log(`job ${job.id} failed: ${error.message}`));
for (const to of ["ada@example.com", "grace@example.com", "not-an-address"]) {
  await queue.waitUntilFinished(await queue.add({ to })).catch(() => {});
}
await worker.close();

await queue.add({ to: "alan@example.com" });
await queue.add({ to: "edsger@example.com" });
await queue.add({ to: "barbara@example.com" }, { delay: 3_600_000 });
await queue.upsertSchedule("digest", { cron: "0 9 * * *" }, { to: "team@example.com" });
await queue.close();
