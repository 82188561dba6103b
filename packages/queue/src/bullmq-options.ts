/** What to tell a caller who passes an option of BullMQ that the queue does not have. */

const RETENTION = "jobs stay in the topic until its retention.ms removes them, so remove the option";
const REPEAT = "use upsertSchedule(id, { cron, tz } or { every }, data)";
const NO_ORDER = "jobs have no priority or order; use a separate queue for urgent jobs";
const NO_FLOWS = "flows are not supported; add the next job from the handler";
const NO_END = "a schedule repeats until removeSchedule(id) is called";

export const BULLMQ_ADVICE: ReadonlyMap<string, string> = new Map([
  ["connection", 'there is no Redis; pass the Kafka servers, as in { brokers: ["localhost:9092"] }'],
  ["prefix", "make the prefix part of the topic's name"],
  ["opts", "put the options beside the data, as in { name, data, delay }"],
  ["priority", NO_ORDER],
  ["lifo", NO_ORDER],
  ["repeat", REPEAT],
  ["pattern", REPEAT],
  ["startDate", "pass runAt or delay in the options of upsertSchedule(id, rule, data, options)"],
  ["immediately", "call add(data) for the first run"],
  ["endDate", NO_END],
  ["removeOnComplete", RETENTION],
  ["removeOnFail", "failed jobs stay in the dead-letter topic until its retention.ms removes them"],
  ["deduplication", "only add() and addBulk() take it"],
  ["debounce", "use deduplication: { id, ttl, extend: true, replace: true } with a delay"],
  ["parent", NO_FLOWS],
  ["children", NO_FLOWS],
  ["timeout", "use the worker's timeout for a job, or the queue's callTimeout for a call"],
  ["limiter", "rate limits are not supported; limit the workers' concurrency"],
]);
