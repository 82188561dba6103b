import { addAcls, RecordSender } from "@chronik/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { addLetters, setUpQueue } from "../queues/queue-node.ts";
import { TestConsole } from "./running-console.ts";

const REDRIVE = "/api/queues/jobs/jobs/redrive";

async function openConsole(configs: Readonly<Record<string, string>> = {}) {
  const node = await TestConsole.start({ configs });
  onTestFinished(() => node.close());
  const client = node.client();
  await setUpQueue(client);
  await addLetters(client, ["a", "b", "c"]);
  const browser = node.browser();
  await browser.open();
  return { client, browser };
}

test("shows a queue, and sends its dead letters back within the viewer's ACLs", async () => {
  const { client, browser } = await openConsole({
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found": "true",
  });
  expect((await browser.get("/api/queues")).body).toEqual({ total: 1, queues: [{ topic: "jobs", group: "jobs" }] });
  expect((await browser.get("/api/topics/jobs/schedules")).body).toEqual({ total: 0, schedules: [] });
  for (const body of [{}, { id: "dead-0-0", limit: 1 }, { limit: 0 }]) {
    expect((await browser.send("POST", REDRIVE, body)).status).toBe(400);
  }
  expect((await browser.send("POST", REDRIVE, { id: "dead-0-1" })).body).toEqual({ sent: 1, skipped: 0 });
  expect((await browser.send("POST", REDRIVE, { id: "dead-0-1" })).status).toBe(409);
  expect((await browser.send("POST", REDRIVE, { limit: 1 })).body).toEqual({ sent: 1, skipped: 0 });

  const acl = { principal: "User:ANONYMOUS", host: "*", permission: "ALLOW", operation: "READ" } as const;
  await addAcls(client, [{ ...acl, resourceType: "TOPIC", resourceName: "jobs", patternType: "LITERAL" }]);
  expect(await browser.send("POST", REDRIVE, { limit: 1 })).toMatchObject({
    status: 403,
    body: { error: expect.stringContaining("may not write to topic jobs. Required permission") },
  });
  expect((await browser.get("/api/queues/jobs/jobs")).body).toEqual({ waiting: 2, active: 0, delayed: 0, dead: 1 });
  expect((await browser.get("/api/queues/jobs/jobs/dead-letters")).body).toMatchObject({
    total: 1,
    deadLetters: [{ id: "dead-0-2", error: "mailbox is full", attempts: 3, value: { text: "c" } }],
  });
});

test("lists the id and name of the job in a dead letter", async () => {
  const { client, browser } = await openConsole({});
  await addLetters(client, [{ value: "d", headers: { "chronik-original-id": "7", "chronik-job-name": "welcome" } }]);
  const { deadLetters } = (await browser.get("/api/queues/jobs/jobs/dead-letters")).body;
  expect(deadLetters.at(-1)).toMatchObject({ jobId: "7", name: "welcome" });
});

test("does not send back a dead letter other than the listed one", async () => {
  const { browser } = await openConsole({});
  const [{ id, timeMs }] = (await browser.get("/api/queues/jobs/jobs/dead-letters")).body.deadLetters;
  expect(await browser.send("POST", REDRIVE, { id, timeMs: timeMs - 1 })).toMatchObject({
    status: 409,
    body: { error: expect.stringContaining("another dead letter now has the id dead-0-0") },
  });
  expect((await browser.send("POST", REDRIVE, { id, timeMs })).body).toEqual({ sent: 1, skipped: 0 });
});

test("finishes the batch in flight if the browser disconnects, and sends no job twice", async () => {
  const { client, browser } = await openConsole();
  await addLetters(
    client,
    Array.from({ length: 600 }, (_, index) => `${index}`),
  );
  const { csrfToken } = await browser.open();
  const tab = new AbortController();
  let roundTrip: Promise<unknown> | undefined;
  const { send } = RecordSender.prototype;
  // The browser disconnects when the first job has been written, and before the progress is committed.
  const spy = vi.spyOn(RecordSender.prototype, "send").mockImplementation(async function (this: RecordSender, ...args) {
    const result = await send.apply(this, args);
    tab.abort();
    roundTrip ??= browser.get("/api/overview");
    await roundTrip;
    return result;
  });
  onTestFinished(() => spy.mockRestore());
  const request = { method: "POST", headers: { "x-chronik-console": csrfToken }, body: '{"limit": 603}' };
  await expect(browser.fetch(REDRIVE, { ...request, signal: tab.signal })).rejects.toThrow("aborted");
  spy.mockRestore();

  // This redrive waits for its turn after the first.
  expect((await browser.send("POST", REDRIVE, { limit: 603 })).body).toEqual({ sent: 103, skipped: 0 });
  expect((await browser.get("/api/queues/jobs/jobs")).body).toMatchObject({ waiting: 603, dead: 0 });
});

test("a read-only console sends nothing back", async () => {
  const { browser } = await openConsole({ "chronik.console.mode": "read-only" });
  expect((await browser.send("POST", REDRIVE, { limit: 3 })).status).toBe(403);
  expect((await browser.get("/api/queues/jobs/jobs")).body).toMatchObject({ waiting: 0, dead: 3 });
});
