/** Upgrades a cluster whose clients are secured but whose nodes do not authenticate each other, under traffic. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type RunContext, type RunResult, runScenario } from "../../../packages/chaos-cli/src/index.ts";
import { Traffic } from "../../../packages/chaos-cli/src/traffic.ts";
import { formatVerdict } from "../../../packages/chaos-cli/src/verdict.ts";
import type { Build } from "./builds.ts";
import { stopCleanly, type Trial } from "./release-cluster.ts";

/** The last release that starts such a cluster. */
export const OPEN_PEERS_COMMIT = "43594ae3b";

const TOPIC = "orders";
const PARTITION_COUNT = 6;
/** Replaces the certificates that the nodes of a secure chaos cluster have. */
const OPEN_PEERS = [
  "listener.security.protocol.map=CLIENTS:SASL_SSL,CONTROLLER:PLAINTEXT",
  "listener.name.controller.ssl.client.auth=none",
  "listener.name.controller.ssl.truststore.type=",
  "listener.name.controller.ssl.truststore.location=",
];
const SECRET = "chronik.cluster.secret=the-secret-of-this-check";
const PLAINTEXT = "chronik.cluster.plaintext=true";

export async function addPeerSecret(trial: Trial): Promise<void> {
  const run = (context: RunContext) => upgrade(trial, context);
  const scenario = { name: "secret", stepCount: 0, minutesMax: 10, measure: "longest gap", overrides: OPEN_PEERS, run };
  const { directory: data, signal, current } = trial;
  const report = await runScenario(scenario, { chronik: current.command[1], secure: true, data, signal, print() {} });
  assert.ok(report.passed, report.runs[0]?.summary);
}

async function upgrade({ old, current }: Trial, { cluster, client, run, signal }: RunContext): Promise<RunResult> {
  cluster.install(old.command);
  await cluster.start();
  await client.createTopic(TOPIC, PARTITION_COUNT);
  await cluster.waitForSync(TOPIC);
  const traffic = await Traffic.start(client, { topic: TOPIC, run, partitionCount: PARTITION_COUNT, signal });

  async function restart(nodeIds: readonly number[], build: Build, settings: readonly string[]): Promise<void> {
    cluster.install(build.command);
    cluster.configure(() => settings);
    for (const nodeId of nodeIds) {
      await stopCleanly(cluster, [nodeId]);
      // Each partition is written while the node is down, which needs the two others to replicate.
      await traffic.flows();
      await cluster.start([nodeId]);
      await cluster.waitForSync(TOPIC);
    }
  }

  try {
    await assert.rejects(restart([1], current, []));
    assert.match(readFileSync(join(cluster.directory, "node-1.log"), "utf8"), /chronik.cluster.secret: must be set/);
    await restart(cluster.nodeIds, current, [SECRET, PLAINTEXT]);
    await restart(cluster.nodeIds, current, [SECRET]);
    // The secret does not prevent a rollback.
    await restart([1], old, [SECRET]);
    await traffic.flows();
    const tookMs = traffic.takeLongestGapMs();
    const verdict = await traffic.close();
    return { passed: verdict.passed, summary: formatVerdict(verdict), tookMs, details: { verdict } };
  } finally {
    traffic.abandon();
  }
}
