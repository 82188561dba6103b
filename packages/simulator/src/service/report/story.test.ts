import { expect, test } from "vitest";
import { atLeastOnce, caughtUp, exactlyOnce, inOrderPerKey } from "../checks.ts";
import { RunFailure } from "../failure.ts";
import type { Run } from "../run.ts";
import type { GroupResult, TopicRecord } from "../types.ts";
import { type Activity, activitiesOf } from "./activity.ts";
import { Reporter } from "./reporter.ts";
import { storyLines, storyOf } from "./story.ts";
import { runOf } from "./testing/runs.ts";

const recordOf = (topic: string, offset: number, key = "order-1") =>
  ({ topic, partition: 0, offset, key, value: "v" }) as TopicRecord;
const INPUT = recordOf("in", 5);
const OK = { error: null, response: "received", isTransactional: false };
const FETCH = { kind: "fetch", partition: "in-0", first: 4, last: 6 };
const COMMIT = { kind: "commit", group: "g", partition: "in-0", offset: 6, ...OK };
const SEND = { kind: "produce", partition: "out-0", records: [INPUT], offset: 0, acks: -1, sequence: null, ...OK };
const STORE = { kind: "store", writes: [["paid/order-1", "true"]] };
const CRASH = {
  kind: "fault",
  phase: "begins",
  fault: { id: 2, kind: "processCrashes", process: "w-1", durationMs: 1500 },
};

/** Tells the story of a check that fails after activities of w-1, which are one second apart. */
function told(check: () => void, events: readonly object[], fields: Partial<Run> = {}): string[] {
  const all = events.map((event, index) => {
    const atMs = 1000 * (index + 1);
    return { atMs, respondedAtMs: atMs, process: "w-1", ...event } as Activity;
  });
  let failure: RunFailure | null = null;
  try {
    check();
  } catch (error) {
    failure = new RunFailure("check", "", error);
  }
  const run = runOf({ failure, ...fields });
  const story = storyOf(run, all);
  return [...storyLines(story, run), ...story.remarks].map((line) => line.trim());
}

const lost = () => atLeastOnce([INPUT, recordOf("in", 6, "order-10")], [recordOf("out", 9, "order-10")]);

test("follows a record that was committed before the work, and omits other records", () => {
  const other = { kind: "store", writes: [["paid/order-10", "true"]] };
  const skip = { kind: "position", partition: "in-0", offset: 6 };
  expect(told(lost, [FETCH, { ...COMMIT, offset: 5 }, other, COMMIT, CRASH, { kind: "start" }, skip])).toEqual([
    "1.000 s  w-1  fetches in-0@4..6",
    "4.000 s  w-1  commits offset 6 of in-0",
    "5.000 s  w-1  crashes and is down for 1.5 s [fault 2]",
    "6.000 s  w-1  starts",
    "7.000 s  w-1  starts reading in-0 at offset 6",
    "in-0@5 was delivered once, and w-1 committed it at 4.000 s. The check found no output for it in out.",
  ]);
});

test("says that a consumer rejoined after a record that it had fetched but not committed", () => {
  const skip = { kind: "position", partition: "in-0", offset: 7 };
  expect(told(lost, [FETCH, skip]).at(-1)).toContain("w-1 started reading in-0 at offset 7, before any commit.");
});

test("does not remark on the exit of the simulator's request sender", () => {
  const exit = { kind: "exit", process: "requests", exit: { kind: "exited", code: 0 } };
  expect(told(lost, [exit]).join("\n")).not.toContain("was not restarted");
});

test("shows the contents of a printed object that spans several lines", () => {
  const output = { kind: "output", text: "{\n  code: 'failed',\n  id: 7\n}" };
  const exit = { kind: "exit", exit: { kind: "exited", code: 0 } };
  expect(told(lost, [output, exit])).toContain("1.000 s  { code: 'failed', id: 7 }");
});

test("names a request by its method and path", () => {
  const request = { index: 3, method: "POST", path: "/orders", body: { id: "a" }, isAcknowledged: true };
  expect(() => atLeastOnce([request], [], { id: () => "a" })).toThrow("Input a (request 3, POST /orders) has");
});

test("explains a write to the store without its record", () => {
  expect(told(lost, [FETCH, STORE, CRASH, FETCH, COMMIT]).at(-1)).toBe(
    "in-0@5 was delivered twice, and w-1 committed it at 5.000 s. The check found no output for it in out. " +
      "w-1 made the last write to the store that mentions order-1, at 2.000 s.",
  );
});

test("does not blame the consumer if a relay loses the result", () => {
  const deletion = { kind: "store", process: "relay-1", writes: [["paid/order-1", undefined]] };
  expect(told(lost, [FETCH, STORE, COMMIT, deletion]).slice(-2)).toEqual([
    "4.000 s  relay-1  deletes paid/order-1",
    expect.stringContaining("relay-1 made the last write to the store that mentions order-1, at 4.000 s."),
  ]);
});

test("states that the check finds none of the results", () => {
  expect(told(() => atLeastOnce([INPUT], []), [FETCH, STORE, COMMIT]).at(-1)).toMatch(
    /found no output for any input\. w-1 made the last write/,
  );
});

test("names the subscriptions if none matches the input's topic", () => {
  const groups = [{ id: "g", partitions: [{ topic: "inn", partition: 0, committed: null, lag: 0 }] }];
  expect(told(lost, [], { contents: { topics: new Map(), groups } })).toEqual([
    "No process ever fetched in-0@5. No group subscribes to in, only to inn.",
  ]);
});

test("explains a record that was never delivered", () => {
  expect(told(lost, [{ kind: "position", partition: "in-0", offset: 7 }]).at(-1)).toMatch(
    /^No process ever fetched in-0@5\. w-1 started reading in-0 at offset 7, before any commit/,
  );
});

test("reports an acknowledged send that is not in the log", () => {
  const contents = { topics: new Map([["out", [recordOf("out", 0, "order-2")]]]), groups: [] };
  expect(told(lost, [FETCH, { ...SEND, acks: 1 }, COMMIT], { contents }).at(-1)).toBe(
    "The send at 2.000 s was acknowledged with acks=1, but the check did not find it in out-0.",
  );
});

test("does not miss a send that was acknowledged after the topics were read", () => {
  const contents = { topics: new Map([["out", []]]), groups: [] };
  const story = (send: object, readAtMs: number) => told(custom, [send], { contents, readAtMs }).join();
  expect(story(SEND, 5000)).toMatch(/did not find it/);
  expect(story(SEND, 500)).not.toMatch(/did not find it/);
  expect(story({ ...SEND, respondedAtMs: 9000 }, 5000)).not.toMatch(/did not find it/);
});

test("says that a commit without a response may have taken effect", () => {
  expect(told(lost, [FETCH, { ...COMMIT, response: "none" }]).at(-1)).toMatch(/no response, but may have taken effect/);
});

test("does not call a record committed if its commit failed", () => {
  expect(told(lost, [FETCH, { ...COMMIT, error: "ILLEGAL_GENERATION" }]).at(-1)).toMatch(/no commit of it was ack/);
});

test("shows what mentions the id of an input that is not a record", () => {
  const check = (id: string | number) => () =>
    atLeastOnce([{ id }, { id: "b" }], [recordOf("out", 0, "b")], { id: (row) => row.id, outputId: ({ key }) => key });
  const events = [
    { ...INSERT, parameters: ["tea"], returned: ["7"], connection: 1, isInTransaction: true },
    { ...INSERT, sql: "COMMIT", result: "COMMIT", parameters: [], connection: 1 },
    { ...INSERT, parameters: ['{"orderId":7}'] },
    { ...INSERT, parameters: ['{"orderId":17,"paid":7}'], returned: ["17"] },
    { ...SEND, records: [{ key: "b", value: null }] },
  ];
  expect(told(check(7), events)).toEqual([
    "1.000 s  w-1  runs INSERT [tea]: 1 row",
    "2.000 s  w-1  runs COMMIT",
    '3.000 s  w-1  runs INSERT [{"orderId":7}]: 1 row',
    "No sent record mentions 7.",
  ]);
  expect(told(check("x"), events).at(-1)).toBe("No statement, HTTP request, store write or sent record mentions x.");
});

test("does not blame a process that has finished", () => {
  const exit = { kind: "exit", exit: { kind: "exited", code: 0 } };
  const seeder = [{ ...INSERT, parameters: [] }, { kind: "output", text: "done" }, exit].map((each) => ({
    ...each,
    process: "seed-1",
  }));
  const groups = [{ id: "g", partitions: [{ topic: "in", partition: 0, committed: 5, lag: 1 }] }];
  const contents = { topics: new Map(), groups };
  expect(told(lost, [FETCH, ...seeder], { contents }).join()).not.toContain("seed-1");
  expect(told(lost, [FETCH, COMMIT, exit]).join()).not.toContain("not restarted");
  expect(told(lost, [FETCH, COMMIT, exit], { contents }).at(-1)).toMatch(/not restarted\. Its group g has not caught/);
  const crash = [
    { kind: "output", text: "oops" },
    { kind: "exit", exit: { kind: "exited", code: 1 } },
  ];
  const outputFor = (message: string) =>
    told(custom, [...crash, ...seeder], { failure: new RunFailure("process", message) }).filter((line) =>
      line.startsWith("Last output"),
    );
  expect(outputFor("process w-1 keeps failing with exit code 1")).toEqual(["Last output of w-1:"]);
  expect(outputFor("process w has not listened on a port")).toEqual(["Last output of w-1:"]);
  expect(outputFor("the HTTP handler for https://pay.test threw")).toEqual([]);
});

test("names a late retry only if it came after the write of the later input", () => {
  const inputs = [5, 6].map((offset) => ({ ...recordOf("in", offset), value: `v-${offset}` }));
  const swapped = () => inOrderPerKey(inputs, inputs.toReversed(), { id: ({ value }) => value });
  const [earlier, later] = inputs.map(({ value }) => ({ ...INSERT, parameters: [value] }));
  const failed = { ...earlier, error: { code: "57014", message: "timeout" } };
  expect(told(swapped, [FETCH, failed, later!, earlier!]).at(-1)).toBe(
    "The first attempt for in-0@5 failed, and in-0@6 was processed before the retry.",
  );
  expect(told(swapped, [FETCH, failed, earlier!, later!]).join()).not.toMatch(/before the retry/);
});

test("does not report the migrations of each start as repeated writes", () => {
  const migration = { ...INSERT, sql: "CREATE TABLE IF NOT EXISTS t ()", parameters: [], result: "CREATE TABLE" };
  expect(told(custom, [FETCH, migration, FETCH, migration]).join()).not.toMatch(/sent again/);
});

test("tells a retry from a redelivery", () => {
  const duplicated = () => exactlyOnce([INPUT], [recordOf("out", 0), recordOf("out", 1)]);
  const again = { ...SEND, offset: 1 };
  expect(told(duplicated, [FETCH, { ...SEND, response: "lost" }, again]).slice(1)).toEqual([
    "2.000 s  w-1  sends a record with key order-1 to out-0@0, which succeeds, but the response is lost",
    "3.000 s  w-1  sends a record with key order-1 to out-0@1",
    "w-1 got no acknowledgment for its send at 2.000 s, and the same record was sent again at 3.000 s. " +
      "The producer is not idempotent.",
  ]);
  const lines = told(duplicated, [FETCH, SEND, { ...COMMIT, error: "ILLEGAL_GENERATION" }, FETCH, again]);
  expect(lines[2]).toBe("3.000 s  w-1  commits offset 6 of in-0, which fails with ILLEGAL_GENERATION");
  expect(lines.at(-1)).toMatch(/^in-0@5 was delivered twice\. No commit of it was acknowledged before/);
});

test("collapses the rounds of a handler that outlasts its session", () => {
  const group: GroupResult = { id: "g", partitions: [{ topic: "in", partition: 0, committed: 5, lag: 1 }] };
  const expelled = { kind: "expelled", group: "g", silence: { durationMs: 8000, sessionTimeoutMs: 6000 } };
  const contents = { topics: new Map([["in", [INPUT]]]), groups: [group] };
  expect(told(() => caughtUp(group), Array(15).fill([FETCH, expelled]).flat(), { contents })).toEqual([
    "1.000 s  w-1  fetches in-0@4..6 (15 times until 29.000 s)",
    "2.000 s  w-1  has been removed from group g: no heartbeat for 8 s (session timeout: 6 s) " +
      "(15 times until 30.000 s)",
    "in-0@5 was delivered 15 times, and no process tried to commit it.",
    "No fault held up the heartbeats.",
  ]);
});

test("shows the work around a fault for a custom check", () => {
  const stores = Array.from({ length: 20 }, (_, index) => ({ kind: "store", writes: [["n", `${index}`]] }));
  const lines = told(() => expect.fail(), [...stores.slice(0, 10), CRASH, ...stores.slice(10)]);
  expect(lines.map((line) => line.split("  ").at(-1))).toEqual([
    "stores n = 7",
    "stores n = 8",
    "stores n = 9",
    "crashes and is down for 1.5 s [fault 2]",
    "stores n = 10",
    "stores n = 11",
  ]);
});

test("names the root cause and the last output of a process that keeps failing or has exited", () => {
  const error = new AggregateError([new Error("retry", { cause: new TypeError("root") })], "gave up");
  const output = { kind: "output", text: '{"level":"ERROR","message":"Crash","error":"no leader"}' };
  expect(told(lost, [...Array(3).fill({ kind: "exit", exit: { kind: "threw", error } }), output]).slice(1)).toEqual([
    expect.stringMatching(
      /^w-1 failed 3 times, last at 3.000 s.*AggregateError: gave up, caused by TypeError: root \(.*story.test.ts:\d+\)/,
    ),
    "Last output of w-1:",
    "4.000 s  Crash: no leader",
  ]);
  expect(told(lost, [{ kind: "exit", exit: { kind: "exited", code: 0 } }])).toContain(
    "w-1 exited with code 0 at 1.000 s, so it was not restarted. It had not fetched, sent or written anything.",
  );
});

test("reports a failure despite a malformed frame, and escapes control characters", () => {
  const journal: Run["journal"] = [
    { atMs: 1, process: "w-1", kind: "request", node: 1, frame: new Uint8Array(3) },
    { atMs: 2, process: "w-1", kind: "store", writes: [["a\x1b[2J\nb", "1"]] },
  ];
  expect(activitiesOf(journal)[0]).toMatchObject({ kind: "undecodable" });
  const { message } = new Reporter(undefined).failure(
    runOf({ failure: new RunFailure("internal", "oops"), journal }),
    [],
  );
  expect(message).toMatch(/^Seed 7 failed: oops\nThis is a bug in Chronik/);
  expect(message).toContain("cannot decode");
  expect(message).toContain("stores a\\u001b[2J\\nb = 1");
});

const KAFKAJS = { ...SEND, version: 7, node: 1 };
const REJECTED = { ...KAFKAJS, offset: null, error: "NOT_LEADER_OR_FOLLOWER" };
const SIBLING = { ...KAFKAJS, partition: "out-1", records: [recordOf("in", 6, "order-10")], node: 2, atMs: 3000 };
const movedTo = (node: number) => ({ kind: "leaders", leaders: new Map([["out-0", node]]) });

test("names the bug of KafkaJS only if the partition moved to a broker that had responded", () => {
  const last = (send: object, leaders: object) => told(lost, [FETCH, SIBLING, send, leaders, COMMIT]).at(-1);
  expect(last(REJECTED, movedTo(2))).toMatch(/KafkaJS 2.2.4 loses a batch/);
  const withoutBackoff = { ...movedTo(2), atMs: 4999 };
  expect(last(REJECTED, withoutBackoff)).toMatch(/cannot see whether send\(\) resolved or rejected/);
  expect(last({ ...REJECTED, atMs: 3005 }, movedTo(2))).toMatch(/^in-0@5 was delivered once, and w-1 committed it/);
  expect(last(REJECTED, movedTo(3))).toMatch(/^in-0@5 was delivered once, and w-1 committed it/);
  expect(last({ ...REJECTED, version: 11 }, movedTo(2))).toMatch(/^in-0@5 was delivered once, and w-1 committed it/);
});

test("names the bug of KafkaJS if it reused a sequence number", () => {
  const other = recordOf("out", 0, "order-10");
  const sends = [
    { ...KAFKAJS, sequence: "1/0/0", records: [other], response: "lost" },
    { ...KAFKAJS, sequence: "1/0/0" },
  ];
  const contents = { topics: new Map([["out", [other]]]), groups: [] };
  expect(told(lost, [FETCH, ...sends, COMMIT], { contents }).at(-1)).toMatch(/Avoid duplicates with KafkaJS/);
});

test("names the endless loop of a KafkaJS consumer that stops", () => {
  const remarksFor = (...files: string[]) => {
    const stack = files.map((file) => `    at fetch (${file}:55:16)`).join("\n");
    return storyOf(runOf({ failure: new RunFailure("limit", "endless", { stack }) }), []).remarks.join();
  };
  const [runner, manager] = ["runner", "fetchManager"].map((name) => `node_modules/kafkajs/src/consumer/${name}.js`);
  expect(remarksFor(runner!, manager!)).toMatch(/a bug in the client/);
  expect(remarksFor(runner!)).toBe("");
  expect(remarksFor(manager!, "src/handler.js")).toBe("");
});

const INSERT = {
  kind: "query",
  sql: "INSERT",
  isWrite: true,
  returned: [],
  waitedMs: 0,
  error: null,
  response: "received",
  result: "INSERT 0 1",
};
const faultOf = (kind: string, durationMs = 0) => ({
  ...CRASH,
  fault: { ...CRASH.fault, kind, durationMs, effects: 1 },
});
const custom = () => expect.fail("wrong");

test("does not call a retry with another generated id a swallowed error", () => {
  const failed = { ...INSERT, parameters: ["order-1", "id-a"], error: { code: "57014", message: "timeout" } };
  const after = (...parameters: string[]) =>
    told(custom, [faultOf("databaseErrors"), failed, { ...INSERT, parameters }, COMMIT]).join();
  expect(after("order-2", "id-b")).toMatch(/never repeated/);
  expect(after("order-1", "id-b")).not.toMatch(/never repeated/);
});

test("shows a custom check each write that a redelivery or a retry has repeated", () => {
  const [upsert, add] = ["UPSERT", "ADD"].map((sql) => ({ ...INSERT, sql, parameters: ["a"] }));
  const ignored = { ...INSERT, parameters: [], result: "INSERT 0 0" };
  const writes = [upsert!, add!, ignored];
  expect(told(custom, [FETCH, ...writes, faultOf("processTerminations"), FETCH, ...writes]).at(-1)).toMatch(
    /^The writes at 2.000 s, 3.000 s took effect before the redelivery of in-0@4..6, and were sent again at 7.000 s, 8.000 s/,
  );
  const other = [FETCH, ...writes].map((each) => ({ ...each, process: "audit-1" }));
  expect(told(custom, [FETCH, ...writes, ...other]).join()).not.toMatch(/sent again/);
  expect(told(custom, [faultOf("databaseDelays"), { ...add, response: "lost" }, add!]).at(-1)).toMatch(
    /^The write at 2.000 s took effect although w-1 got an error, and was sent again at 3.000 s/,
  );
});

test("does not blame the commit of an offset for what a background task does later", () => {
  expect(told(lost, [FETCH, STORE, COMMIT]).at(-1)).toMatch(
    /committed it at 3.000 s.*write to the store .* at 2.000 s/,
  );
  const failed = { ...INSERT, parameters: [], error: { code: "57014", message: "timeout" } };
  const after = (...earlier: object[]) => told(custom, [...earlier, faultOf("databaseErrors"), failed, COMMIT]).at(-1);
  expect(after(FETCH)).toMatch(/never repeated .* committed an offset at 4.000 s/);
  expect(after(FETCH, { ...COMMIT, offset: 7 })).toMatch(
    /never repeated the statement that failed at 4.000 s with the same values\.$/,
  );
});

test("does not call the next poll of an outbox a retry", () => {
  const poll = { ...INSERT, parameters: [], result: "DELETE 1" };
  const polls = [
    { ...poll, digest: "a", response: "lost" },
    { ...poll, digest: "b" },
  ];
  expect(told(custom, [faultOf("databaseLostResponses"), ...polls]).join()).not.toMatch(/sent again/);
});

test("shows a failed statement that names no record, and the error that the process printed", () => {
  const error = { code: "42P01", message: "no table" };
  const failed = { ...INSERT, sql: "SELECT 1;", isWrite: false, parameters: [], error };
  const log = { kind: "output", atMs: 2010, text: "lookup failed" };
  for (const check of [lost, custom]) {
    const lines = told(check, [FETCH, failed, log, COMMIT]);
    expect(lines).toContain("2.000 s  w-1  runs SELECT 1, which fails with 42P01: no table");
    expect(lines.at(-1)).toBe("w-1 printed at 2.010 s: lookup failed");
  }
});

test("shows the statement with which a relay marks a record whose send got no response", () => {
  const send = { ...SEND, process: "relay-1", offset: null, response: "none" };
  const mark = {
    ...INSERT,
    process: "relay-1",
    sql: "UPDATE outbox",
    parameters: ["7"],
    result: "UPDATE 1",
    atMs: 3990,
  };
  expect(told(lost, [FETCH, STORE, COMMIT, send, mark]).join()).toMatch(/relay-1 {2}runs UPDATE outbox/);
});

test("does not take another record's amount for a numeric id", () => {
  const lostNumber = () => atLeastOnce([recordOf("in", 5, "4"), recordOf("in", 6, "5")], [recordOf("out", 0, "5")]);
  const failed = { ...INSERT, parameters: ["4", "5"], error: { code: "57014", message: "timeout" } };
  const [before, after] = [
    ["3", "4"],
    ["5", "6"],
  ].map((parameters) => ({ ...INSERT, parameters }));
  expect(told(lostNumber, [FETCH, before!, faultOf("databaseErrors"), failed, after!, COMMIT]).slice(-2)).toEqual([
    expect.stringMatching(/committed it at 6.000 s\. The check found no output for it in out\.$/),
    expect.stringMatching(/never repeated/),
  ]);
});

test("reports a run in which a transaction is rolled back 10,000 times", () => {
  const write = { ...INSERT, connection: 1, parameters: [], isInTransaction: true };
  const rollback = { ...write, sql: "ROLLBACK", result: "ROLLBACK", isWrite: false, isInTransaction: false };
  expect(told(custom, Array(10_000).fill([FETCH, write, rollback]).flat()).join()).not.toMatch(/sent again/);
});

test("reports a failed statement with 20,000 values", () => {
  const bulk = (batch: number) => ({
    ...INSERT,
    parameters: Array.from({ length: 20_000 }, (_, n) => `${batch}-${n}`),
  });
  const failed = { ...bulk(2), error: { code: "57014", message: "timeout" } };
  expect(told(custom, [bulk(1), faultOf("databaseErrors"), failed, bulk(3), COMMIT]).join()).toMatch(/never repeated/);
});

test("does not blame only the check if a statement of the service fails", () => {
  const failed = { ...INSERT, parameters: ["order-1"], error: { code: "42703", message: "no column" } };
  expect(told(() => atLeastOnce([INPUT], []), [FETCH, STORE, failed, COMMIT])).toContain(
    "3.000 s  w-1  runs INSERT [order-1], which fails with 42703: no column",
  );
});

test("calls a write stale only if the same group gave its partition to another process", () => {
  const assigned = (process: string, group: string) => ({ kind: "assignment", process, group, partitions: ["in-0"] });
  const story = (group: string) =>
    told(custom, [
      assigned("w-1", "g"),
      faultOf("processPauses", 3000),
      assigned("w-2", group),
      { ...STORE, process: "w-2" },
      STORE,
    ]).join();
  expect(story("g")).toMatch(/w-2 had taken over/);
  expect(story("audit")).not.toMatch(/taken over/);
});

test("does not show another order's INSERT for a numeric id", () => {
  const orders = [
    { id: 7, name: "ada" },
    { id: 8, name: "ben" },
  ];
  const insert = (columns: string, ...parameters: string[]) => {
    const sql = `INSERT INTO orders (${columns}) VALUES ($1, $2)`;
    return { kind: "query", sql, parameters, returned: [], isWrite: true, result: "INSERT 0 1", waitedMs: 0, ...OK };
  };
  const inserts = [
    insert("id, name", "7", "ada"),
    insert("id, quantity", "8", "7"),
    insert("shop_id, name", "7", "ben"),
  ];
  const lines = told(() => atLeastOnce(orders, [], { id: ({ id }) => id }), inserts);
  expect(lines.filter((line) => line.includes("INSERT"))).toEqual([expect.stringContaining("[7, ada]")]);
});

test.each([{ value: '{"order":7}' }, { value: "", headerValues: ["7"] }])("does not deny that %j has 7", (record) => {
  const check = () => atLeastOnce([{ id: 7 }], [], { id: ({ id }) => id });
  expect(told(check, [{ ...SEND, records: [{ key: null, ...record }] }]).join()).not.toContain("mentions 7");
});
