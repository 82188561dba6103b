/** Starts a cluster of a release, with traffic. */
import { appendFileSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Cluster } from "../../../packages/chaos-cli/src/index.ts";
import { Cluster as Client } from "../../../packages/client/src/index.ts";
import { freePorts } from "../../docs/examples/ports.ts";
import type { Build } from "./builds.ts";
import { during, expectSame } from "./expect.ts";
import { type Feature, PREVIOUS_RELEASE, type Release, supports } from "./releases.ts";
import { Traffic } from "./traffic.ts";
import type { Target } from "./workloads/workload.ts";

/** One check of the current build against a release. */
export interface Trial {
  readonly release: Release;
  readonly old: Build;
  /** The last release. */
  readonly previous: Build;
  readonly current: Build;
  /** For this check alone. */
  readonly directory: string;
  readonly signal: AbortSignal;
}

export interface ReleaseCluster {
  readonly cluster: Cluster;
  readonly traffic: Traffic;
  readonly target: Target;
  /** The URL of the backup. */
  readonly bucket: string;
  /** Runs a client command of a build against the cluster. */
  chronik(build: Build, ...args: string[]): Promise<string>;
}

/** The settings that each feature needs. */
export const FEATURE_SETTINGS = {
  "access control": {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
  },
  "consumer protocol": {
    "group.consumer.session.timeout.ms": 3_600_000,
    "group.consumer.max.session.timeout.ms": 3_600_000,
  },
} satisfies Partial<Record<Feature, object>>;

export function connect(brokers: readonly string[], registries: readonly string[], signal: AbortSignal): Target {
  const servers = brokers
    .map((broker) => broker.split(":"))
    .map(([host, port]) => ({ host: host!, port: Number(port) }));
  return { client: new Client(servers), brokers, registries, signal };
}

/** Has the release write and return every kind of state that it supports, then does the work, and kills the nodes. */
export async function withReleaseCluster(
  { release, old, directory, signal }: Trial,
  nodeCount: number,
  work: (started: ReleaseCluster) => Promise<void>,
): Promise<void> {
  const bucket = pathToFileURL(join(directory, "bucket")).href;
  const registries = (await freePorts(nodeCount)).map((port) => `127.0.0.1:${port}`);
  const overrides = (nodeId: number) => {
    const optional = {
      ...FEATURE_SETTINGS,
      schemas: { "chronik.schema.registry.listener": registries[nodeId - 1] },
      backup: { "remote.storage.url": bucket, "remote.backup.max.age.ms": 2000 },
    };
    const settings = {
      "default.replication.factor": nodeCount,
      "min.insync.replicas": Math.min(nodeCount, 2),
      "log.cleaner.backoff.ms": 500,
      "log.retention.check.interval.ms": 500,
    };
    const supported = Object.entries(optional).filter(([feature]) => supports(release, feature as Feature));
    return [settings, ...supported.map(([, own]) => own)].flatMap(Object.entries).map((entry) => entry.join("="));
  };
  const cluster = await Cluster.prepare({
    chronik: old.command,
    directory,
    nodeCount,
    basePort: undefined,
    overrides,
    signal,
  });
  const target = connect(
    cluster.bootstrapServers,
    registries.map((address) => `http://${address}`),
    signal,
  );
  const log = ({ message }: Error) =>
    appendFileSync(join(directory, "clients.log"), `${new Date().toISOString()} ${message}\n`);
  const chronik = (build: Build, ...args: string[]) =>
    build.run(...args, "--bootstrap-server", target.brokers.join(","));
  const traffic = new Traffic(signal);
  try {
    // If this fails, the fault is in the release or in the check, and not in the current build.
    await during("before the upgrade", async () => {
      await cluster.start();
      await traffic.start(release, { ...target, release: old, log });
      await traffic.write();
      await traffic.check(target);
    });
    await work({ cluster, traffic, target, bucket, chronik });
  } finally {
    await traffic.close().finally(() => cluster.killAll());
    target.client.close();
  }
}

/** @throws Error with what the node has logged since this start, which names the cause of an exit. */
export async function startNode({ directory }: Trial, cluster: Cluster, nodeId: number): Promise<void> {
  const logFile = join(directory, `node-${nodeId}.log`);
  const { size } = statSync(logFile);
  await cluster.start([nodeId]).catch((cause: Error) => {
    throw new Error(`${cause.message}\n${readFileSync(logFile).subarray(size)}`, { cause });
  });
}

export async function stopCleanly(cluster: Cluster, nodeIds?: readonly number[]): Promise<void> {
  expectSame("the nodes that did not shut down cleanly", await cluster.stop(nodeIds), []);
}

/** Finalizes the upgrade, and checks that the cluster could be rolled back to the previous release until then. */
export async function finalize({ current }: Trial, { chronik }: ReleaseCluster): Promise<void> {
  const describe = async () => JSON.parse(await chronik(current, "features", "describe", "--json"));
  expectSame("the feature level before finalizing", (await describe()).featureLevel, PREVIOUS_RELEASE.featureLevel);
  await chronik(current, "features", "finalize", "--yes");
  const { featureLevel, nodes } = await describe();
  expectSame("the feature level after finalizing", featureLevel, nodes[0].supportedLevel);
}
