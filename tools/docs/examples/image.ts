// Builds the image of deploy/Dockerfile and runs it as Docker, Kubernetes and OpenShift would, using only local
// directories, namespaces and users.
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { validate } from "dockerfile-utils";
import { parse } from "yaml";
import { buildImage, type Image } from "./image/build.ts";
import { Container } from "./image/container.ts";
import type { ExampleContext } from "./steps.ts";

const TOOLS = ["bwrap", "nsenter", "setpriv"];
/** OpenShift assigns each project its own user ids. */
const ANY_USER = "1000650000:0";

export async function tryImage({ steps, directory, root }: ExampleContext): Promise<void> {
  const dockerfile = join(root, "deploy/Dockerfile");
  await steps.try("image: deploy/Dockerfile is valid", () => {
    const problems = validate(readFileSync(dockerfile, "utf8"));
    if (problems.length > 0)
      throw new Error(problems.map(({ message, range }) => `${range.start.line + 1}: ${message}`).join("\n"));
  });
  const missing = whyNot();
  if (missing !== undefined) return steps.notTried("image: build it, run it", missing);
  let image: Image;
  const isBuilt = await steps.try("image: build", async () => {
    image = await buildImage({ dockerfile, context: root, directory: join(directory, "image") });
  });
  if (!isBuilt) return;
  await steps.try("image: serves clients, stops on SIGTERM, and keeps its data across a restart", () =>
    restart(image, directory),
  );
  await steps.try("image: runs as any user, with the variables of Kafka's image", () => runAsAnyUser(image, directory));
  await steps.try("image: replaces Kafka's in docs/operations/compose.md", () => replaceKafka(image, directory, root));
  await steps.try("image: runs the commands and health checks of files for Kafka", () => runScripts(image, directory));
}

/** @returns Why the image cannot be run on this host, if so. */
function whyNot(): string | undefined {
  if (process.getuid?.() !== 0) return "requires root to switch users";
  const absent = TOOLS.filter((tool) => spawnSync(tool, ["--version"]).error !== undefined);
  return absent.length === 0
    ? undefined
    : `this machine lacks ${absent.join(", ")} (packages bubblewrap and util-linux)`;
}

/** A new volume starts with the image's contents at its mount point. */
function makeVolume(image: Image, directory: string, name: string, mountPoint = image.volumes[0]!): string {
  const volume = join(directory, name);
  execFileSync("cp", ["--archive", join(image.root, mountPoint), volume]);
  return volume;
}

async function restart(image: Image, directory: string): Promise<void> {
  const volume = makeVolume(image, directory, "volume");
  await use(await Container.start(image, { volume }), async (container) => {
    await container.exec("sh", "-c", "echo hello | chronik produce greetings");
  });
  await use(await Container.start(image, { volume }), async (container) => {
    expectText(await container.exec("chronik", "consume", "greetings"), "hello\n");
  });
}

async function runAsAnyUser(image: Image, directory: string): Promise<void> {
  const volume = makeVolume(image, directory, "any-user-volume");
  const env = { KAFKA_NODE_ID: "7", KAFKA_NUM_PARTITIONS: "3", KAFKA_CHRONIK_ADMIN_PORT: "9393" };
  await use(await Container.start(image, { volume, env, user: ANY_USER }), async (container) => {
    await container.exec("sh", "-c", "echo hello | chronik produce greetings");
    const { partitions }: { partitions: { leader: number }[] } = JSON.parse(
      await container.exec("chronik", "topics", "describe", "greetings", "--json"),
    );
    expectText(partitions.map(({ leader }) => leader).join(), "7,7,7");
  });
}

/** Each container gets a new anonymous volume, as after `docker compose down`. */
async function replaceKafka(image: Image, directory: string, root: string): Promise<void> {
  const [, yaml] = /```yaml\n(.*?)```/s.exec(readFileSync(join(root, "docs/operations/compose.md"), "utf8"))!;
  const { environment: env, volumes, healthcheck } = parse(yaml!).services.kafka;
  const mountPoint = volumes[0].split(":")[1];
  const mounts = { [mountPoint]: makeVolume(image, directory, "kafka-data", mountPoint) };
  // Docker names such a volume with 64 hexadecimal digits.
  const anonymous = (digit: string) => makeVolume(image, directory, digit.repeat(64));
  const start = (name: string) => Container.start(image, { env, mounts, volume: anonymous(name) });
  await use(await start("1"), async (container) => {
    await container.exec("sh", "-c", "echo hello | chronik produce greetings");
  });
  await use(await start("2"), async (container) => {
    expectText(await container.exec("sh", "-c", healthcheck.test), "greetings\n");
    expectText(await container.exec("chronik", "consume", "greetings"), "hello\n");
  });
}

const AT = "--bootstrap-server localhost:9092";
/** Each must exit with code 0. */
const SCRIPTS = [
  `kafka-topics ${AT} --create --topic orders --partitions 2 --replication-factor 1 --config retention.ms=1000`,
  `kafka-topics.sh ${AT} --create --if-not-exists --topic orders`,
  `! kafka-topics.sh ${AT} --create --topic orders`,
  `kafka-topics ${AT} --create --topic orders 2>&1 | grep '^kafka-topics: topic orders exists'`,
  `/opt/bitnami/kafka/bin/kafka-topics.sh ${AT} --describe --topic orders | grep 'PartitionCount: 2'`,
  `! kafka-topics.sh ${AT} --describe --topic missing`,
  `/opt/kafka/bin/kafka-broker-api-versions.sh ${AT} | grep 'localhost:19092 (id: 1'`,
  `kafka-broker-api-versions --bootstrap-server :19092 | grep -q ApiVersions`,
  // It still waits for a broker when the timeout ends it.
  "timeout 5 kafka-broker-api-versions --bootstrap-server localhost:1; [ $? = 124 ]",
  `kafka-cluster cluster-id ${AT} | grep 'Cluster ID: .'`,
  `kafka-metadata-quorum ${AT} describe --status | grep 'LeaderId: 1'`,
  `kafka-consumer-groups ${AT} --list`,
  "cub kafka-ready -b localhost:19092 1 60",
  "! cub kafka-ready -b localhost:19092 2 0",
  "/opt/kafka/bin/nc -zv -w 5 localhost 9092",
  "! /opt/kafka/bin/nc -z localhost 1",
  `! kafka-acls ${AT} --list`,
];

async function runScripts(image: Image, directory: string): Promise<void> {
  const script = "export CLUSTER_ID=$(kafka-storage random-uuid) && exec /etc/confluent/docker/run";
  const env = { KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:19092" };
  const volume = makeVolume(image, directory, "scripts-volume");
  await use(await Container.start(image, { volume, env, command: ["sh", "-c", script] }), async (container) => {
    for (const each of SCRIPTS) await container.exec("sh", "-c", each);
  });
}

/** @throws Error if the work fails or the container does not exit cleanly. */
async function use(container: Container, work: (container: Container) => Promise<void>): Promise<void> {
  try {
    await container.healthy();
    await work(container);
  } catch (error) {
    await container.stop();
    throw error;
  }
  const code = await container.stop();
  if (code !== 0) throw new Error(`the container exited with code ${code}\n${container.output}`);
}

function expectText(actual: string, expected: string): void {
  if (actual !== expected) throw new Error(`expected ${JSON.stringify(expected)}, and got ${JSON.stringify(actual)}`);
}
