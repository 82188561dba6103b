import type { InjectedBug } from "./injected-bug.ts";

const BUGS: readonly Omit<InjectedBug, "package">[] = [
  {
    name: "an outbox is delivered before it is committed",
    find: "log.whenCommitted((problem) => (problem === null ? this.#deliver(done) : done(problem)));",
    replace: "this.#deliver(done);",
  },
  {
    name: "a new leader of a schedule topic ignores the outbox",
    find: "if (!this.#log.isLoaded) return this.#log.load(this.#onStep);",
    replace:
      "if (!this.#log.isLoaded) return this.#log.load((problem) => { this.#state.outbox = null; this.#onStep(problem); });",
  },
  {
    name: "an outbox is delivered without a producer id",
    find: "encodeBatch({ producerId, producerEpoch: 0, baseSequence, records })",
    replace: "encodeBatch({ records })",
  },
  {
    name: "a job that is canceled while it is read is delivered",
    find: "read.filter(({ entry }) => state.isCurrent(entry));",
    replace: "read;",
  },
  {
    name: "a scheduled job is delivered 20 ms early",
    find: "state.index.due(nowMsOf(services), ",
    replace: "state.index.due(nowMsOf(services) + 20, ",
  },
  {
    name: "storing a repeating job again moves its next occurrence",
    find: "{ ...stored, dueMs: current.dueMs }",
    replace: "stored",
  },
];

/** Bugs in the delivery of scheduled records. */
export const SCHEDULE_BUGS: readonly InjectedBug[] = BUGS.map((bug) => ({
  ...bug,
  name: `scheduling: ${bug.name}`,
  package: "broker",
  needsSchedule: true,
}));
