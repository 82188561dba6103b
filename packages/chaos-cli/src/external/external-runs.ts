/** Runs a scenario against a cluster that is already running, and leaves the cluster as it was found. */

import { randomBytes } from "node:crypto";
import { formatAddress } from "@chronik/common";
import { KafkaClient } from "../kafka-client.ts";
import { reportLostTopics } from "../lost-topics.ts";
import { attempt, type OneRun, type RunOnce } from "../one-run.ts";
import { type RunResult, Steps } from "../report.ts";
import type { RunnerOptions } from "../runner-options.ts";
import { isPortable, needsChronik, type PortableScenario, type Scenario } from "../scenario/scenario.ts";
import { loadCommandConfig } from "../security/client-settings.ts";
import { watchPartitions } from "../timeline/partition-events.ts";
import { type ClusterFile, readClusterFile } from "./cluster-file.ts";
import { faultsToTry, tryCommands } from "./command-trial.ts";
import { type DiscoveredCluster, discover } from "./discovery.ts";
import { ExternalCluster } from "./external-cluster.ts";
import { checkPermissions } from "./permissions.ts";
import { formatPlan, selectCommands } from "./plan.ts";

/** A scenario's time limit assumes nodes that recover within this time. It grows with the file's timeout. */
const RECOVERY_MS = 30_000;
const LOCAL_OPTIONS = { basePort: "--base-port", chronik: "--chronik", secure: "--secure" } as const;

/**
 * Checks the file and the cluster, prints the plan, and asks for confirmation. It changes nothing.
 *
 * @throws Error if the scenario cannot run safely, or is not confirmed.
 */
export async function prepareExternalRuns(scenario: Scenario, options: RunnerOptions): Promise<RunOnce> {
  if (!isPortable(scenario)) throw new Error(needsChronik(scenario.name));
  for (const [option, flag] of Object.entries(LOCAL_OPTIONS)) {
    if (!options[option as keyof typeof LOCAL_OPTIONS]) continue;
    throw new Error(`${flag} applies only to nodes that the tool starts itself; remove it or --cluster`);
  }
  const { confirm, runs, print } = options;
  if (confirm === undefined) throw new Error("the option cluster requires the option confirm");
  const file = selectCommands(scenario, readClusterFile(options.cluster!));
  if (file.commandConfig !== undefined) {
    for (const warning of await loadCommandConfig(file.commandConfig)) print(`warning: ${warning}`);
  }
  const discovered = await discover(file);
  await checkPermissions(scenario, { file, bootstrapServers: [...discovered.addresses.values()].map(formatAddress) });
  const plan = formatPlan(scenario, { file, cluster: discovered, runs });
  print(plan);
  if ((await confirm(plan)) !== true) throw new Error("canceled; the cluster was not changed");
  return (run) => runOnce(scenario, { file, discovered }, run);
}

async function runOnce(
  scenario: PortableScenario,
  { file, discovered }: { file: ClusterFile; discovered: DiscoveredCluster },
  options: OneRun,
): ReturnType<RunOnce> {
  const { directory, recorder, verbose, acks } = options;
  const end = new AbortController();
  const printErrors: unknown[] = [];
  // A caller's `print` that throws must not keep the nodes from being restored.
  const print = (line: string) => {
    try {
      options.print(line);
    } catch (error) {
      printErrors.push(error);
      end.abort(error);
    }
  };
  const signal = AbortSignal.any([options.signal, end.signal]);
  const { onNodeAction, onAcked, onRead } = recorder ?? {};
  const onFailure = (error: Error) => end.abort(error);
  const { addresses } = discovered;
  const cluster = new ExternalCluster({ file, addresses, directory, onNodeAction, onFailure, print, signal });
  const { topicConfig, prefix } = file;
  const client = new KafkaClient({
    ...cluster.access,
    isShared: true,
    topicConfig,
    verbose,
    acks,
    onAcked,
    onRead,
    signal,
  });
  const watching = recorder && watchPartitions({ cluster, client, recorder, signal });
  const steps = new Steps({ count: scenario.stepCount, print });
  // Random, because other people may test the same cluster.
  const run = `${randomBytes(4).toString("hex")}-${options.index}`;
  const limits = { scenario, client, end, signal, timeFactor: Math.ceil(file.timeoutMs / RECOVERY_MS) };
  const ended = await attempt(limits, async () => {
    await cluster.waitForHealth();
    const context = { cluster, client, steps, run, prefix, signal };
    if (options.index === 1) await tryCommands(context, faultsToTry(scenario, file));
    const outcome = await scenario.run(context);
    // The last kill command may still fail.
    await cluster.idle();
    return outcome;
  });
  const disconnected = client.disconnect();
  const { notRestored, unhealthy } = await cluster.restore();
  await Promise.all([disconnected, watching]);
  const { result, isInterrupted } = await reportLostTopics(ended, { cluster, client });
  for (const [nodeId, reason] of notRestored) print(`NOT RESTORED: node ${nodeId}: ${reason}`);
  if (notRestored.size === 0) print(`all ${cluster.nodeIds.length} nodes serve clients`);
  // The topics of a failed run are the evidence, unless its setup was at fault. Its groups are of no use without them.
  const hasEvidence = !result.passed && !isInterrupted && result.failure !== "setup" && client.own.topics.length > 0;
  const removes = !options.keep && notRestored.size === 0 && !unhealthy && !hasEvidence;
  if (removes && client.own.topics.length > 0) print("removing the topics and groups of this run");
  const notRemoved = removes ? await client.removeOwn() : [];
  const kept = client.own;
  for (const [kind, names] of Object.entries(kept)) if (names.length > 0) print(`kept the ${kind} ${names.join(", ")}`);
  cluster.close();
  await client.close();
  if (printErrors.length > 0) throw printErrors[0];
  const nodeIds = [...notRestored.keys()];
  const problems = [
    ...(nodeIds.length > 0 ? [`could not restore node ${nodeIds.join(", ")}`] : []),
    ...(unhealthy ? [`at the end, ${unhealthy}`] : []),
    ...notRemoved,
  ];
  const hasNoVerdict = result.failure === "other" && result.tookMs === null && !result.summary.startsWith("no verdict");
  const total: RunResult = {
    ...result,
    passed: result.passed && problems.length === 0,
    summary: [`${hasNoVerdict ? "no verdict: " : ""}${result.summary}`, ...problems].join("; "),
    details: { ...result.details, notRestored: nodeIds, kept },
  };
  // After a failed command or a lost record, the operator should look at a shared cluster before it gets more faults.
  return { result: total, isInterrupted: isInterrupted && problems.length === 0, isLast: !total.passed };
}
