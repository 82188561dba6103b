// Node.js clients that this repository does not depend on. They are loaded from a project in which they are installed.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { Cluster } from "../../../packages/chaos-cli/src/cluster.ts";
import type { Checks } from "./checks.ts";
import type { LocalTarget } from "./target.ts";

export const KAFKA_CORE = "@cookiemonsterdev/kafka-core";
const CONFLUENT = "@confluentinc/kafka-javascript";
const PROGRAM = join(import.meta.dirname, "with-node-client.mjs");
const PROGRAM_MS_MAX = 300_000;
const KILLS = 6;
/** Lets the producer find the new leaders, so that requests are in flight at the next kill. */
const PAUSE_MS = 2000;

/** Returns the version and the entry point of a package, or `undefined` if the project has not installed it. */
export function findPackage(project: string | undefined, name: string): { version: string; url: string } | undefined {
  if (project === undefined) return undefined;
  const manifest = resolve(project, "node_modules", name, "package.json");
  if (!existsSync(manifest)) return undefined;
  const { version } = JSON.parse(readFileSync(manifest, "utf8"));
  return { version, url: pathToFileURL(createRequire(resolve(project, "package.json")).resolve(name)).href };
}

export const checkConfluentJavaScript = (checks: Checks, target: LocalTarget): Promise<void> =>
  checkClient(checks, target, CONFLUENT);

export const checkKafkaCore = (checks: Checks, target: LocalTarget): Promise<void> =>
  checkClient(checks, target, KAFKA_CORE);

async function checkClient(checks: Checks, { cluster, directory, project }: LocalTarget, name: string): Promise<void> {
  const client = findPackage(project, name);
  if (client === undefined)
    return checks.notInstalled(name, "install it in a directory, and pass --node-project <dir>");
  const topic = name.split("/")[1]!;
  const stopFile = join(directory, `${topic}.stop`);
  const options = JSON.stringify({ url: client.url, brokers: cluster.bootstrapServers, topic, stopFile });
  await checks.check(
    `${name} ${client.version}`,
    `writes each record once through ${KILLS} leader kills`,
    async (run) => {
      const sending = Promise.withResolvers<void>();
      const program = run([process.execPath, PROGRAM, options], {
        timeoutMs: PROGRAM_MS_MAX,
        onOutput: (output) => output.includes("sending\n") && sending.resolve(),
      });
      await Promise.race([sending.promise, program]);
      const kills = killLeaders(cluster, topic).finally(() => writeFileSync(stopFile, ""));
      // Even if the program fails, the next check needs all nodes.
      await Promise.allSettled([program, kills]);
      await kills;
      return (await program).stdout.trim().split("\n").at(-1);
    },
  );
}

/** Kills the leader of each partition in turn, and restarts it once other nodes have taken over. */
async function killLeaders(cluster: Cluster, topic: string): Promise<void> {
  for (let kill = 0; kill < KILLS; kill++) {
    await cluster.waitForSync(topic);
    await sleep(PAUSE_MS);
    const partitions = await cluster.waitForSync(topic);
    const victim = partitions[kill % partitions.length]!.leader;
    await cluster.kill([victim]);
    await cluster.waitForPartitions(topic, {
      what: `new leaders for the partitions of node ${victim}`,
      timeoutMs: cluster.waitMsMax,
      is: (view) => view.every(({ leader }) => leader >= 0 && leader !== victim),
    });
    await cluster.start([victim]);
  }
  await cluster.waitForSync(topic);
}
