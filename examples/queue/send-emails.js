// Sends emails through a job queue, with retries and dead letters, and checks the result.
// Runs against Chronik, or against Apache Kafka 4.4 or later: KAFKA_BROKERS=localhost:9092 npm start
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Queue, UnrecoverableError, Worker } from "@chronik/queue";

const brokers = process.env.KAFKA_BROKERS ?? "localhost:9092";
// A new topic for each run, so that the result does not depend on earlier runs.
const topic = `queue-example-${Date.now()}`;
const addresses = ["ada@example.com", "busy@example.com", "down@example.com", "not an address"];

const queue = new Queue(topic, { brokers });
// Optional: the first job would create the queue, with five attempts.
await queue.setup({ attempts: 3 });
await queue.addBulk(addresses.map((to) => ({ data: { to } })));
await queue.close();

async function sendEmail({ data: { to }, attemptsMade, signal }) {
  if (!to.includes("@")) throw new UnrecoverableError("invalid address");
  await sleep(50, undefined, { signal });
  if (to.startsWith("down")) throw new Error("the mail server is down");
  if (to.startsWith("busy") && attemptsMade === 0) throw new Error("the mail server is busy");
}

const outcomes = {};
const finished = new AbortController();
const { signal } = finished;
setTimeout(() => finished.abort(), 60_000).unref();
function record(to, outcome) {
  console.log(`${to}: ${outcome}`);
  outcomes[to] = outcome;
  if (Object.keys(outcomes).length === addresses.length) finished.abort();
}

const worker = new Worker(topic, sendEmail, { brokers, concurrency: 4, signal });
worker.on("completed", (job) => record(job.data.to, `sent on attempt ${job.attemptsMade + 1}`));
worker.on("failed", (job, error) =>
  console.log(`${job.data.to}: attempt ${job.attemptsMade + 1} of ${job.attempts} failed: ${error.message}`),
);

// The dead-letter topic is a queue too.
const recordDeadLetter = ({ data, headers }) =>
  record(data.to, `dead letter after attempt ${headers["__dlq.errors.delivery.count"]}`);
const deadLetterWorker = new Worker(`dlq.${topic}`, recordDeadLetter, { brokers, signal });

await Promise.all([worker, deadLetterWorker].map((each) => new Promise((resolve) => each.once("closed", resolve))));
assert.deepEqual(outcomes, {
  "ada@example.com": "sent on attempt 1",
  "busy@example.com": "sent on attempt 2",
  "down@example.com": "dead letter after attempt 3",
  "not an address": "dead letter after attempt 1",
});
console.log("every job had the expected outcome");
