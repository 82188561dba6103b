/** The client behind the queue, the CLI and the console, against faults of single nodes and of the whole cluster. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  type ClientError,
  type Cluster,
  changeConfigs,
  findOffsets,
  LATEST,
  PartitionReader,
  RecordSender,
  ShareConsumer,
} from "@chronik/client";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { FAULTS, type Fault, NODES } from "./testing/client-faults.ts";
import { type ClientRun, PARTITIONS, runClient, TOPIC } from "./testing/run-client.ts";

/** The cluster replaces a node within a few seconds, so this is far below the deadline of a call. */
const RECOVERY_MS = 12_000;
const READING = { isolation: "read_uncommitted", onNote: () => {} } as const;

const recordOf = (value: string) => ({ key: null, value: Buffer.from(value), headers: [] });
const textOf = ({ value }: { value: Uint8Array | null }) => Buffer.from(value!).toString();

async function readAll(cluster: Cluster): Promise<string[]> {
  const ends = await findOffsets(cluster, PARTITIONS, LATEST);
  const positions = PARTITIONS.map((each) => ({ ...each, offset: 0, end: ends.get(`${TOPIC}-${each.partition}`)! }));
  const reader = new PartitionReader(cluster, positions, READING);
  const values: string[] = [];
  while (!reader.isDone) values.push(...(await reader.next()).map(textOf));
  return values.sort();
}

/** Starts a reader and a share consumer that run until the simulation ends. Returns what each has received. */
async function startConsumers(client: () => Cluster): Promise<{ followed: string[]; delivered: Set<string> }> {
  const [followed, delivered] = [[] as string[], new Set<string>()];
  const positions = PARTITIONS.map((each) => ({ ...each, offset: 0, end: Number.POSITIVE_INFINITY }));
  const reader = new PartitionReader(client(), positions, READING);
  void (async () => {
    for (;;) followed.push(...(await reader.next()).map(textOf));
  })();
  await changeConfigs(client(), { type: "group", name: "workers" }, [
    { name: "share.auto.offset.reset", value: "earliest" },
  ]);
  new ShareConsumer(client(), {
    group: "workers",
    topics: [TOPIC],
    capacity: 30,
    onDelivery: ({ record, acknowledge }) => {
      delivered.add(textOf(record));
      // A record whose acknowledgement fails is delivered again.
      void Promise.allSettled([acknowledge("accept")]);
    },
    onError: () => {},
  });
  return { followed, delivered };
}

/** Sends a record every 400 ms. Returns the values, and how long the slowest call took. */
async function sendFor(durationMs: number, sender: RecordSender, prefix: string) {
  const calls: Promise<number>[] = [];
  const values: string[] = [];
  for (const endMs = Date.now() + durationMs; Date.now() < endMs; await sleep(400)) {
    const startMs = Date.now();
    values.push(`${prefix} ${values.length}`);
    calls.push(sender.send(recordOf(values.at(-1)!)).then(() => Date.now() - startMs));
  }
  return { values, slowestMs: Math.max(...(await Promise.all(calls))) };
}

async function until(holds: () => boolean, msMax: number): Promise<void> {
  for (const endMs = Date.now() + msMax; !holds() && Date.now() < endMs;) await sleep(250);
}

/** The faulty node is the first bootstrap server, or the only one. The fault lasts until everything is checked. */
async function failOver(fault: Fault, { faults, random, client, inject }: ClientRun) {
  const node = 1 + random.below(NODES.length);
  const all = [node, ...NODES.filter((other) => other !== node)];
  const bootstrap = random.below(2) === 0 ? all : [node];
  const sender = new RecordSender(client(bootstrap), TOPIC, "none");
  const { followed, delivered } = await startConsumers(() => client(bootstrap));
  const sending = sendFor(8000, sender, "running");
  await sleep(1000 + random.below(3000));
  await inject(fault, node);
  await sleep(random.below(4000));
  // A new client has no cluster yet that it could tell from the other.
  const late = new RecordSender(client(fault === "another cluster" ? all.slice(1) : all), TOPIC, "none");
  const results = await Promise.all([sending, sendFor(2000, late, "late")]);
  const sent = results.flatMap(({ values }) => values).sort();
  await until(() => followed.length >= sent.length && delivered.size >= sent.length, RECOVERY_MS);
  return {
    sent,
    slowestMs: Math.max(...results.map(({ slowestMs }) => slowestMs)),
    followed: followed.toSorted(),
    delivered: [...delivered].sort(),
    stored: await readAll(client(all.slice(1))),
    strayTopics: faults.otherClusters.flatMap((other) => [
      ...other.inspect(node)!.log.metadata.image.topicIdByName.keys(),
    ]),
  };
}

describe.each(FAULTS)("with one node: %s", { tags: ["long"] }, (fault) => {
  it.each(seeds(3))("writes and reads every record once, without a long wait (seed %i)", async (seed) => {
    const { sent, slowestMs, ...found } = await runClient(seed * 100 + FAULTS.indexOf(fault), (run) =>
      failOver(fault, run),
    );
    expect(found).toEqual({ followed: sent, delivered: sent, stored: sent, strayTopics: [] });
    expect(slowestMs).toBeLessThan(RECOVERY_MS);
  });
});

describe.each(["killed", "frozen", "another service"] as const)("with all nodes: %s", { tags: ["long"] }, (fault) => {
  it.each(seeds(2))("fails a call at its deadline, and resumes after the outage (seed %i)", async (seed) => {
    const { early, late, followed, delivered, stored } = await runClient(seed, async ({ client, inject }) => {
      const sender = new RecordSender(client(), TOPIC, "none");
      const { followed, delivered } = await startConsumers(client);
      await sender.send(recordOf("before"));
      await until(() => delivered.size === 1, RECOVERY_MS);
      const ends = await Promise.all(NODES.map((node) => inject(fault, node)));
      const startMs = Date.now();
      const failing = sender
        .send(recordOf("early"))
        .catch(({ code }: ClientError) => ({ code, ms: Date.now() - startMs }));
      await sleep(40_000);
      const sending = sendFor(2000, sender, "late");
      await sleep(30_000);
      for (const end of ends) await end();
      const [early, late] = await Promise.all([failing, sending]);
      await until(() => late.values.every((each) => followed.includes(each) && delivered.has(each)), 2 * RECOVERY_MS);
      return { early, late: late.values, followed, delivered, stored: await readAll(client()) };
    });
    expect(early).toEqual({ code: "TIMED_OUT", ms: expect.closeTo(60_000, -1) });
    // A call that has timed out may have been written.
    expect(stored.filter((value) => value !== "early")).toEqual(["before", ...late]);
    expect(followed.sort()).toEqual(stored);
    expect([...delivered].sort()).toEqual(stored);
  });
});

it("rejects calls while every address belongs to another cluster, and resumes when its own is back", async () => {
  const { error, stored, strayTopics } = await runClient(1, async ({ faults, client, inject }) => {
    const sender = new RecordSender(client(), TOPIC, "none");
    await sender.send(recordOf("before"));
    const ends = await Promise.all(NODES.map((node) => inject("another cluster", node)));
    await sleep(3000);
    const error = await sender.send(recordOf("during")).catch((error) => error);
    for (const end of ends) await end();
    await sender.send(recordOf("after"));
    const strayTopics = faults.otherClusters.flatMap((other) => [
      ...other.inspect(other.ids[0]!)!.log.metadata.image.topicIdByName.keys(),
    ]);
    return { error, stored: await readAll(client()), strayTopics };
  });
  expect(error).toMatchObject({
    code: "REFUSED",
    message: expect.stringContaining("belongs to cluster other, but this client is using cluster simulated"),
  });
  expect(stored).toEqual(["after", "before"]);
  expect(strayTopics).toEqual([]);
});
