// Follows the backup guide: its exercise on one node with a directory as the store, and then two drills against each of
// two S3 servers. A topic is deleted, re-created by a producer and restored, and a three-node cluster is destroyed
// under transactional load, restored and expanded. The tiered topic of the other page is part of both drills. The guide
// for queues is followed on one node, with a queue that a producer has re-created and that has a retry.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { hasMinio, NO_MINIO, startMinio } from "../../minio.ts";
import { hasRclone, NO_RCLONE, startRclone } from "../../rclone.ts";
import type { S3Server } from "../../s3-server.ts";
import { Cluster, INITIAL_VOTERS } from "./cluster.ts";
import { installCommand } from "./command.ts";
import { type FollowOptions, followPage } from "./follow.ts";
import { pack, withTarballs } from "./pack.ts";
import type { ExampleContext, Steps } from "./steps.ts";
import { Terminal } from "./terminal.ts";
import { RECORDS_PER_TRANSACTION, TransactionalLoad } from "./transactional-load.ts";

const AGE_MS_MAX = 6000;
const CLICKS = 20_000;
/** The page's `chronik start` commands take the address of node 1. */
const LISTENERS = "--override listeners=PLAINTEXT://host1:9092,CONTROLLER://host1:9192";
const TIME_OF_PAGE = "2026-01-31T12:00:00.000Z";
/** The time that the page shows for points after the deletion of the topic. */
const LATER_TIME_OF_PAGE = "2026-01-31T12:10:00.000Z";
const TIMES = /\d{4}-\d\d-\d\dT[\d:.]+Z/g;

interface Server {
  readonly name: string;
  readonly isInstalled: () => boolean;
  readonly advice: string;
  readonly start: (directory: string) => Promise<S3Server>;
  /** How the nodes must find that they can verify uploads. rclone ignores their CRC-32C. */
  readonly proof: string;
}

interface Setup {
  readonly directory: string;
  readonly root: string;
  /** The environment in which `chronik` is installed. */
  readonly installed: NodeJS.ProcessEnv;
}

interface Drill {
  readonly cluster: Cluster;
  readonly project: string;
  follow(name: string, sections?: string[], options?: Partial<FollowOptions>): Promise<void>;
  adapt(code: string): string;
}

const SERVERS: readonly Server[] = [
  { name: "MinIO", isInstalled: hasMinio, advice: NO_MINIO, start: startMinio, proof: "verifies uploads with CRC-32C" },
  { name: "rclone", isInstalled: hasRclone, advice: NO_RCLONE, start: startRclone, proof: "verified with MD5" },
];

export async function drillBackup({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const installed = await installCommand({ directory, tarball });
  await steps.try("backup: the exercise for a laptop", () => tryOnLaptop({ directory, root, installed }));
  await steps.try("backup: a deleted queue is restored", () => restoreQueue({ directory, root, installed }));
  for (const server of SERVERS) {
    if (server.isInstalled()) await drillAgainst(server, { steps, directory, root, installed });
    else steps.notTried(`backup: the drills against ${server.name}`, server.advice);
  }
}

async function drillAgainst(
  server: Server,
  { steps, directory, root, installed }: Setup & { steps: Steps },
): Promise<void> {
  const project = join(directory, `backup-${server.name}`);
  mkdirSync(project);
  const store = await server.start(join(project, "store"));
  const cluster = await Cluster.prepare(project, {
    ...installed,
    ...store.environment,
    KAFKA_REMOTE_STORAGE_URL: store.url,
    KAFKA_REMOTE_BACKUP_MAX_AGE_MS: String(AGE_MS_MAX),
    KAFKA_LOG_RETENTION_CHECK_INTERVAL_MS: "500",
  });
  const adapt = (code: string) => cluster.toOwn(withListeners(code.replace("s3://backups/chronik", `'${store.url}'`)));
  const asOnPage = (output: string) =>
    withTimeOfPage(output).replaceAll(cluster.toOwn("/var/lib/chronik"), "/var/lib/chronik");
  const follow: Drill["follow"] = (name, sections, options) => {
    const page = join(root, `docs/operations/${name}.md`);
    return followPage({
      page,
      sections,
      project,
      environment: cluster.environment,
      toOwn: adapt,
      asOnPage,
      ...options,
    });
  };
  const drill = { cluster, project, follow, adapt };
  try {
    await cluster.start();
    await steps.try(`backup to ${server.name}: records are read from tiered storage`, () => tier(drill));
    await steps.try(`backup to ${server.name}: uploads are verified`, () => requireLogged(cluster, server.proof));
    await steps.try(`backup to ${server.name}: a deleted topic is restored`, () => restoreTopic(drill));
    await steps.try(`backup to ${server.name}: a destroyed cluster is restored`, () => restoreCluster(drill));
  } finally {
    await cluster.stop();
    await store.stop();
  }
}

async function tryOnLaptop({ directory, root, installed }: Setup): Promise<void> {
  const project = join(directory, "backup-laptop");
  mkdirSync(project);
  // The cluster only provides the ports. The page starts its own node.
  const cluster = await Cluster.prepare(project, installed);
  await followPage({
    page: join(root, "docs/operations/backup-and-restore.md"),
    sections: ["Try it on your laptop"],
    project,
    environment: cluster.environment,
    toOwn: (code) => cluster.toOwn(withListeners(code)),
    asOnPage: withTimeOfPage,
  });
}

async function restoreQueue({ directory, root, installed }: Setup): Promise<void> {
  const project = join(directory, "backup-queue");
  mkdirSync(project);
  const cluster = await Cluster.prepare(project, installed);
  const queue = pack("packages/queue", join(directory, "backup-queue.tgz"));
  const page = join(root, "docs/operations/job-queue.md");
  const { environment } = cluster;
  const toOwn = (code: string) => cluster.toOwn(withListeners(withTarballs(code, { queue })));
  const run = (command: string) => new Terminal(toOwn(command), project, environment).ended();
  const runProgram = (file: string) => {
    writeFileSync(join(project, file), toOwn(readFileSync(join(root, "tools/docs/examples", file), "utf8")));
    return run(`node ${file}`);
  };
  const withNode = async (action: () => Promise<void>) => {
    const start = 'chronik start --data data --override "remote.storage.url=file://$PWD/backup"';
    const node = new Terminal(toOwn(start), project, environment);
    try {
      await node.prints("…node is ready…");
      await action();
    } finally {
      await node.interrupt();
    }
  };

  await run("npm init --yes");
  await run("node /path/to/chronik/scripts/install.mjs @chronik/queue");
  await withNode(async () => {
    await runProgram("queue-before-deletion.mjs");
    await run("chronik topics delete emails emails.scheduled dlq.emails emails.outcomes --yes");
    await runProgram("queue-after-deletion.mjs");
  });
  await withNode(async () => {
    const sections = ["Restore a deleted queue"];
    await followPage({ page, sections, project, environment, toOwn, asOnPage: withTimeOfPage });
    await requireJobs(cluster, "waiting", ["alan@example.com", "donald@example.com", "edsger@example.com"]);
    await requireJobs(cluster, "delayed", ["barbara@example.com", "bob@down.example"]);
    await requireJobs(cluster, "dead", ["bob@down.example", "not-an-address"]);
    const list = new Terminal(toOwn("chronik queues list"), project, environment);
    await list.prints("TOPIC   GROUP   WAITING  ACTIVE  DELAYED  DEAD\nemails  emails  3        0       2        2");
  });
}

/**
 * Checks the jobs of the restored queue in one state.
 *
 * @param addresses In alphabetical order.
 */
async function requireJobs(cluster: Cluster, state: string, addresses: string[]): Promise<void> {
  const command = cluster.toOwn(`chronik queues jobs emails --state ${state} --json`);
  const terminal = new Terminal(command, cluster.project, cluster.environment);
  await terminal.ended();
  const jobs = terminal.output.trim().split("\n");
  assert.deepEqual(jobs.map((line) => JSON.parse(JSON.parse(line).value).to).sort(), addresses);
}

function withListeners(code: string): string {
  return code.replace(/chronik start .*/, `$& ${LISTENERS}`);
}

function withTimeOfPage(output: string): string {
  return output.replaceAll(TIMES, TIME_OF_PAGE);
}

async function tier({ cluster, follow }: Drill): Promise<void> {
  await follow("tiered-storage");
  await cluster.run("chronik topics alter clicks --config local.retention.ms=1 --yes");
  await cluster.run(`seq ${CLICKS} | chronik produce clicks`);
  const isMoved = () => INITIAL_VOTERS.some((node) => cluster.log(node).includes("records moved to remote storage"));
  await until("records are moved", isMoved);
  await requireClicks(cluster);
}

function requireLogged(cluster: Cluster, text: string): Promise<void> {
  return until(`a node logs "${text}"`, () => INITIAL_VOTERS.some((node) => cluster.log(node).includes(text)));
}

function requireClicks(cluster: Cluster): Promise<string> {
  return cluster.run(`seq ${CLICKS} > clicks.txt && chronik consume clicks | sort -n | cmp clicks.txt`);
}

async function restoreTopic({ cluster, follow, adapt }: Drill): Promise<void> {
  const dump = (file: string) => cluster.run(`chronik consume orders --json | sort > ${file}`);
  await cluster.run("chronik topics create orders --partitions 12 && seq 1000 | chronik produce orders");
  await cluster.run("chronik consume orders --group billing > /dev/null");
  await dump("before.txt");
  await follow("backup-and-restore", ["Check the backup"]);
  await cluster.run("chronik topics delete orders --yes");
  await cluster.run("printf 'a:new-1\\nb:new-2\\nc:new-3\\n' | chronik produce orders --key-separator :");
  // Like the reader, take the time for --at from the warning that the page shows.
  let time: string | undefined;
  const asOnPage = (output: string) => {
    time = /specify --at (\S+Z)/.exec(output)?.[1] ?? time;
    return output
      .replaceAll(TIMES, (each) => (each === time ? TIME_OF_PAGE : LATER_TIME_OF_PAGE))
      .replace(/\d( +)\d,\d,\d( +)\d,\d,\d/, (_, first, second) => `1${first}1,2,3${second}1,2,3`);
  };
  const toOwn = (code: string) => adapt(code.replace(TIME_OF_PAGE, time!));
  await follow("backup-and-restore", ["Restore a topic"], { toOwn, asOnPage });
  await dump("after.txt");
  await cluster.run("test $(wc -l < before.txt) = 1000 && grep -v new- after.txt | cmp before.txt");
  const unread = await cluster.run("chronik consume orders --group billing | sort");
  assert.equal(unread.trim(), "new-1\nnew-2\nnew-3");
  const replayed = await cluster.run("chronik consume orders --key-separator : | grep new- | sort");
  assert.equal(replayed.trim(), "a:new-1\nb:new-2\nc:new-3");
}

async function restoreCluster({ cluster, project, follow, adapt }: Drill): Promise<void> {
  await cluster.run(`chronik topics create payments --partitions ${RECORDS_PER_TRANSACTION}`);
  const brokers = INITIAL_VOTERS.map((node) => `localhost:${cluster.port(node, 9092)}`);
  const load = new TransactionalLoad(brokers, "payments");
  let destroyedMs: number;
  try {
    for (const node of INITIAL_VOTERS) {
      const count = load.committed.size;
      await until("transactions are committed", () => load.committed.size > count + 20);
      await cluster.kill([node]);
      await cluster.start();
    }
    await sleep(2 * AGE_MS_MAX);
    destroyedMs = Date.now();
    await cluster.kill();
  } finally {
    await load.stop();
  }
  for (const node of INITIAL_VOTERS) rmSync(join(project, `data${node}`), { recursive: true });
  await follow("backup-and-restore", ["Restore a cluster"]);
  const node = new Terminal(adapt("chronik start --node-id 1 --data /var/lib/chronik"), project, cluster.environment);
  try {
    await node.prints("…node is ready…");
    await requireClicks(cluster);
    const values = await cluster.run("chronik consume payments --isolation-level read_committed 2> /dev/null");
    checkTransactions(values.trim().split("\n"), load, destroyedMs - AGE_MS_MAX);
    await growBack(cluster);
  } finally {
    await node.interrupt();
  }
}

async function growBack(cluster: Cluster): Promise<void> {
  const [, clusterId] = /^cluster\.id=(.+)$/m.exec(
    readFileSync(cluster.toOwn("/var/lib/chronik/meta.properties"), "utf8"),
  )!;
  const flags = `--cluster-id=${clusterId} --join host1:9192`;
  const added = INITIAL_VOTERS.slice(1);
  try {
    await Promise.all(added.map((node) => cluster.startWithFlags(node, `${flags} --data data${node}`)));
    await until("all partitions have three in-sync replicas", async () => {
      const lines = (await cluster.run("chronik partitions list --internal --json")).trim().split("\n");
      return lines.every((line) => JSON.parse(line).inSync.length === INITIAL_VOTERS.length);
    });
    await requireClicks(cluster);
  } finally {
    await cluster.stop(added);
  }
}

function checkTransactions(values: string[], { committed, aborted }: TransactionalLoad, boundMs: number): void {
  assert.equal(new Set(values).size, values.length, "records are duplicated");
  const counts = new Map<number, number>();
  for (const id of values.map((value) => Number.parseInt(value, 10))) counts.set(id, (counts.get(id) ?? 0) + 1);
  for (const [id, count] of counts) {
    assert.equal(count, RECORDS_PER_TRANSACTION, `transaction ${id} is incomplete`);
    assert(!aborted.has(id), `transaction ${id} was aborted`);
  }
  const due = [...committed].filter(([, timeMs]) => timeMs <= boundMs).map(([id]) => id);
  assert(due.length > 60, "too few transactions were committed");
  assert.deepEqual(
    due.filter((id) => !counts.has(id)),
    [],
    "acknowledged transactions are missing",
  );
}

async function until(what: string, isTrue: () => boolean | Promise<boolean>): Promise<void> {
  for (const startMs = Date.now(); !(await isTrue()); await sleep(200)) {
    assert(Date.now() - startMs < 120_000, `timed out waiting until ${what}`);
  }
}
