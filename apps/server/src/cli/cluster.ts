import { resolve } from "node:path";
import { DescriptorSink, nonBlocking } from "../adapters/descriptor-sink.ts";
import { type ClusterLayout, findClusterId, nodeOverrides } from "../cluster/layout.ts";
import { checkNode, checkNoListenerIsWeakened, startCommand } from "../cluster/node-command.ts";
import { Supervisor } from "../cluster/supervisor.ts";
import { ServerError } from "../error.ts";
import type { CommonFlags } from "./flags.ts";
import { endWith, LAST_WORDS_MS_MAX } from "./last-words.ts";
import { runUntilSignal, STOP_MS_MAX } from "./run-until-signal.ts";

export interface ClusterFlags extends CommonFlags {
  readonly basePort: number;
}

/** `chronik cluster`: runs three nodes until told to stop. Ends the process. */
export async function cluster(flags: ClusterFlags): Promise<void> {
  const { basePort } = flags;
  const layout = { nodeIds: [1, 2, 3], basePort, dataFolder: resolve(flags.data ?? ".chronik") };
  const output = new DescriptorSink({ fd: nonBlocking(process.stdout) });
  const print = (line: string) => output.write(`${line}\n`);
  const overrides = await prepare(layout, flags);
  const supervisor = new Supervisor({
    commands: new Map([...overrides].map(([nodeId, own]) => [nodeId, startCommand(own, flags)])),
    readyLine: (bootstrapServers) => `bootstrap servers: ${bootstrapServers.join(",")}`,
    print,
    stopMsMax: STOP_MS_MAX,
  });
  const clean = await runUntilSignal(supervisor, print);
  output.flush(LAST_WORDS_MS_MAX);
  process.exit(clean ? 0 : 1);
}

/** The configuration that makes each node one of this cluster, as `name=value`. Ends the process where something is wrong with it, or a port is taken. */
async function prepare(layout: ClusterLayout, flags: ClusterFlags): Promise<ReadonlyMap<number, readonly string[]>> {
  try {
    checkNoListenerIsWeakened(flags.config, process.env);
    const clusterId = findClusterId(layout);
    // Flags come after what makes the node one of this cluster, so that they count more.
    const overrides = new Map(
      layout.nodeIds.map((nodeId) => [nodeId, [...nodeOverrides(layout, nodeId, clusterId), ...flags.override]]),
    );
    for (const [nodeId, own] of overrides) await checkNode(nodeId, own, { ...flags, setting: "--base-port" });
    return overrides;
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    return endWith(error.message);
  }
}
