/** The steps of the migration, as an operator takes them, and what must hold after each. */
import assert from "node:assert/strict";
import { addTopic } from "../../servers/client.ts";
import { matches, same } from "../clients/checks.ts";
import { addAclsAndQuota, addUsers, MIRROR, USERS } from "./access.ts";
import { Applications, CONSUMERS, COUNTERS, EVENTS, PARTITIONS, receivedBy } from "./applications.ts";
import {
  awaitEvents,
  awaitProgress,
  checkDenial,
  chronik,
  consume,
  endsOfEvents,
  type Migration,
  until,
  WAIT_S,
} from "./observations.ts";
import type { Site } from "./site.ts";
import { changeTopics, FINAL_COUNTS, fillTopics, RECREATED, replaceRecords, TRUNCATED, truncateLog } from "./topics.ts";

/** What the applications have done on Kafka. */
interface Handover {
  /** The producer has committed the numbers below this. */
  readonly produced: number;
  /** By consumer, the number of lines in its file. */
  readonly lineCounts: ReadonlyMap<string, number>;
}

export async function migrate(migration: Migration): Promise<void> {
  const { source, destination, step } = migration;
  const handover = await runOnKafka(migration);
  await step("chronik compare finds no difference", async () => {
    await chronik(migration, `mirror status --wait ${WAIT_S}`);
    const other = `${source.site.servers} --other-command-config ${source.site.configFile(MIRROR)}`;
    await chronik(migration, `compare ${other}`);
  });
  await step("the planned promotion succeeds", async () => {
    await chronik(migration, `mirror promote --all --yes --timeout ${WAIT_S}`);
  });
  await step("large, trimmed and LogAppendTime records are those of Kafka", async () => {
    const topics = Object.keys(FINAL_COUNTS).join(" ");
    const read = async (site: Site) => (await consume(migration, site, `${topics} --json`)).sort();
    const records = await read(destination.site);
    same("records", records, await read(source.site));
    const byTopic = Object.groupBy(records, (line) => JSON.parse(line).topic);
    for (const [topic, count] of Object.entries(FINAL_COUNTS)) same(topic, byTopic[topic]?.length, count);
  });
  await source.kill();
  await step("the denied user is still denied", () => checkDenial(migration, destination.site));
  await runOnChronik(migration, handover);
}

async function runOnKafka(migration: Migration): Promise<Handover> {
  const { source, destination, host, step } = migration;
  await using applications = new Applications(host, source.site);
  await step("the applications run on Kafka, with SASL and ACLs", async () => {
    await addUsers(source.client, [...USERS, destination.admin]);
    await addAclsAndQuota(source.client);
    for (const topic of [EVENTS, ...COUNTERS]) await addTopic(source.client, topic, PARTITIONS);
    await fillTopics(source);
    applications.startProducer(0);
    await applications.startReaders("streams");
    await until(migration, "the sink connector", () => applications.addSink());
    await awaitProgress(migration, source.client);
  });
  await step("the mirror starts, and follows records, offsets, new topics and ACLs", async () => {
    matches("the plan", await chronik(migration, "mirror start --yes"), /missing here: application, intern, mirror/);
    await chronik(migration, `mirror import-users ${source.dataDirectory} --yes`);
    await changeTopics(source);
    await chronik(migration, `mirror status --wait ${WAIT_S}`);
    for (const { site } of [source, destination]) await checkDenial(migration, site);
  });
  await survive(migration);
  await step("a promotion is rejected while the applications run", async () => {
    const command = destination.site.command(destination.admin, "mirror promote --all --yes --timeout 5");
    const { code, stdout, stderr } = await migration.run(command, { anyExit: true });
    same("exit code", code, 1);
    matches("the reason", stdout + stderr, /producers still write at the source/);
  });
  let produced = 0;
  await step("the applications stop, with unread records and an aborted transaction at the end", async () => {
    await awaitProgress(migration, source.client);
    await applications.stopReaders();
    produced = await applications.stopProducer();
    for (const consumer of CONSUMERS) {
      assert(new Set(receivedBy(host, consumer)).size < produced, `${consumer} has no unread records`);
    }
  });
  return { produced, lineCounts: new Map(CONSUMERS.map((name) => [name, receivedBy(host, name).length])) };
}

/** Kills processes of both clusters during the copy. */
async function survive(migration: Migration): Promise<void> {
  const { source, destination, step } = migration;
  const { nodes, client } = destination;
  await step("the copy continues after Chronik's controller is killed", async () => {
    const controller = await client.controller();
    await nodes.kill([controller]);
    await awaitProgress(migration, source.client, client);
    await nodes.start([controller]);
  });
  await step("the copy continues after Kafka and another node are killed", async () => {
    await until(migration, "all replicas to be in sync", () => chronik(migration, "status"));
    const controller = await client.controller();
    const other = nodes.nodeIds.find((nodeId) => nodeId !== controller)!;
    await Promise.all([source.kill(), nodes.kill([other])]);
    truncateLog(source);
    await Promise.all([source.restart(), nodes.start([other])]);
    await awaitProgress(migration, source.client, client);
  });
  await step("a truncated log and a re-created topic stop only their own mirrors", async () => {
    await replaceRecords(source);
    const stopped = await until(migration, "two topics to stop", async () => {
      const command = destination.site.command(destination.admin, "mirror status --json");
      const { stdout } = await migration.run(command, { anyExit: true });
      const topics: { name: string; state: string; reason: string }[] = JSON.parse(stdout).topics;
      const others = topics.filter(({ state }) => state !== "following");
      const states = others.map(({ name, state }) => `${name} ${state}`);
      same("topics", states, [`${RECREATED} stopped`, `${TRUNCATED} stopped`]);
      return others;
    });
    matches(RECREATED, stopped[0]!.reason, /deleted/);
    matches(TRUNCATED, stopped[1]!.reason, /lost or replaced records/);
    same(
      "the records that were kept",
      (await consume(migration, destination.site, `${RECREATED} ${TRUNCATED}`)).length,
      30,
    );
    await awaitProgress(migration, source.client, client);
    // The mirror then copies them afresh.
    await chronik(migration, `topics delete ${RECREATED} ${TRUNCATED} --yes`);
  });
}

async function runOnChronik(migration: Migration, handover: Handover): Promise<void> {
  const { destination, host, step } = migration;
  await using applications = new Applications(host, destination.site);
  await step("the applications resume on Chronik, and KafkaJS gets past the aborted transaction", async () => {
    // Chronik has no streams groups. The sink connector comes from the mirrored topics of Kafka Connect.
    await applications.startReaders("classic");
    await awaitEvents(migration, handover.produced);
    const ends = await endsOfEvents(destination.client);
    await until(migration, "KafkaJS to reach the end", async () => {
      same(
        "positions",
        ends.map((_, partition) => applications.kafkaJsPositions.get(partition)),
        ends,
      );
      return true;
    });
  });
  let produced = 0;
  await step("the producer resumes on Chronik", async () => {
    applications.startProducer(handover.produced);
    await awaitProgress(migration, destination.client);
    produced = await applications.stopProducer();
    await awaitEvents(migration, produced);
    await applications.stopReaders();
  });
  const numbers = Array.from({ length: produced }, (_, number) => number);
  for (const consumer of CONSUMERS) {
    await step(`${consumer} has received each of the ${produced} events once`, async () => {
      const values = receivedBy(host, consumer).map(Number);
      const [before, after] = [
        values.slice(0, handover.lineCounts.get(consumer)),
        values.slice(handover.lineCounts.get(consumer)),
      ];
      // A consumer may read records again when Kafka is killed, but not because it moves.
      const distinct = new Set(before);
      same(
        "events",
        [...distinct, ...after].sort((a, b) => a - b),
        numbers,
      );
      const repeated = before.length - distinct.size;
      return `${distinct.size} from Kafka, which repeated ${repeated}, and ${after.length} from Chronik`;
    });
  }
  for (const counter of COUNTERS) {
    await step(`${counter} of Kafka Streams has counted each event once`, async () => {
      const counts = await consume(migration, destination.site, counter);
      const expected = numbers.map((number) => `${number % 10} ${Math.floor(number / 10) + 1}`);
      // The sort is stable, so the counts of each digit stay in their order.
      const byDigit = (lines: string[]) => lines.toSorted((a, b) => Number(a[0]) - Number(b[0]));
      same("counts", byDigit(counts), byDigit(expected));
    });
  }
}
