/** Runs a scenario on a new cluster of Chronik processes, which are all killed however the run ends. */

import { type Command, findChronik } from "./chronik-command.ts";
import { Cluster } from "./cluster.ts";
import { KafkaClient } from "./kafka-client.ts";
import { reportLostTopics } from "./lost-topics.ts";
import { attempt, type OneRun, type RunEnd, type RunOnce } from "./one-run.ts";
import { Steps } from "./report.ts";
import type { RunnerOptions } from "./runner-options.ts";
import type { Scenario } from "./scenario/scenario.ts";

/** @throws Error if `chronik` is not found. */
export function prepareLocalRuns(scenario: Scenario, options: RunnerOptions): RunOnce {
  const chronik = findChronik(options.chronik);
  return (run) => runOnce(scenario, chronik, run);
}

async function runOnce(scenario: Scenario, chronik: Command, options: OneRun): Promise<RunEnd> {
  const { directory, basePort, verbose, secure, acks, print, recorder } = options;
  const { nodeCount, overrides = [] } = scenario;
  const end = new AbortController();
  const signal = AbortSignal.any([options.signal, end.signal]);
  const { onNodeAction, onAcked, onRead } = recorder ?? {};
  const setup = { chronik, directory, basePort, nodeCount, overrides: () => overrides, secure, onNodeAction, signal };
  const cluster = await Cluster.prepare(setup);
  const client = new KafkaClient({ ...cluster.access, verbose, acks, onAcked, onRead, signal });
  const steps = new Steps({ count: scenario.stepCount, print });
  try {
    const ended = await attempt({ scenario, client, end, signal }, async () => {
      const result = await scenario.run({ cluster, client, steps, run: `${process.pid}-${options.index}`, signal });
      await client.close();
      cluster.close();
      const unclean = await cluster.stop();
      if (unclean.length === 0) return result;
      const summary = `${result.summary}; did not stop cleanly at the end: ${unclean.join(", ")}`;
      return { ...result, passed: false, summary };
    });
    return await reportLostTopics(ended, { cluster, client });
  } finally {
    await cluster.killAll();
    cluster.close();
    await client.close();
  }
}
