import { join, resolve } from "node:path";
import { DescriptorSink, nonBlocking } from "@chronik/common";
import { createDurableDirectory } from "@chronik/wal/node";
import { authenticatesPeers, needsPeerAuthentication } from "../config/client-protection.ts";
import { registryOverride } from "../config/schema-registry.ts";
import { asServerError } from "../data-dir/data-dir.ts";
import { CLUSTER_SECRET_FILE } from "../data-dir/secret-files.ts";
import type { CommonFlags } from "./flags.ts";
import { EXIT_FLUSH_MS_MAX, exitOnServerError } from "./process-output.ts";
import { chooseRegistry } from "./supervisor/cluster-registry.ts";
import { type ClusterLayout, findClusterId, nodeOverrides } from "./supervisor/layout.ts";
import { checkNode, checkNoListenerIsWeakened, startCommand } from "./supervisor/node-command.ts";
import { runUntilSignal, stopMsMaxOf } from "./supervisor/run-until-signal.ts";
import { sharedSecretOverrides } from "./supervisor/shared-secret.ts";
import { Supervisor } from "./supervisor/supervisor.ts";

export interface ClusterFlags extends CommonFlags {
  readonly basePort: number;
}

/** `chronik cluster`: runs three nodes until a stop signal arrives, then exits the process. */
export async function cluster(flags: ClusterFlags): Promise<void> {
  const { basePort } = flags;
  const layout = { nodeIds: [1, 2, 3], basePort, dataDir: resolve(flags.data ?? ".chronik") };
  const output = new DescriptorSink({ fd: nonBlocking(process.stdout) });
  const print = (line: string) => output.write(`${line}\n`);
  const { overrides, stopMsMax } = await prepare(layout, flags, print).catch(exitOnServerError);
  const supervisor = new Supervisor({
    commands: new Map([...overrides].map(([nodeId, own]) => [nodeId, startCommand(own, flags)])),
    readyLine: (bootstrapServers) => `bootstrap servers: ${bootstrapServers.join(",")}`,
    print,
    stopMsMax,
  });
  const clean = await runUntilSignal(supervisor, print);
  output.flush(EXIT_FLUSH_MS_MAX);
  process.exit(clean ? 0 : 1);
}

/**
 * Returns each node's `name=value` overrides, and how long the nodes may take to stop. Throws if the configuration is
 * invalid or a port is in use.
 */
async function prepare(
  layout: ClusterLayout,
  flags: ClusterFlags,
  print: (line: string) => void,
): Promise<{ overrides: ReadonlyMap<number, readonly string[]>; stopMsMax: number }> {
  checkNoListenerIsWeakened(flags.config, process.env);
  const clusterId = findClusterId(layout);
  // The user's overrides come last so that they take precedence.
  const overrides = new Map(
    layout.nodeIds.map((nodeId) => [nodeId, [...nodeOverrides(layout, nodeId, clusterId), ...flags.override]]),
  );
  const registry = chooseRegistry(layout, flags, overrides.get(layout.nodeIds[0]!)!);
  let stopMsMax = 0;
  let needsSecret = false;
  for (const [nodeId, own] of overrides) {
    own.push(registryOverride(registry.first, layout.nodeIds.indexOf(nodeId)));
    const config = await checkNode(nodeId, own, { ...flags, setting: "--base-port" });
    stopMsMax = Math.max(stopMsMax, stopMsMaxOf(config));
    needsSecret ||= !authenticatesPeers(config) && needsPeerAuthentication(config, config.raftListener.host);
  }
  if (needsSecret) {
    const secret = shareSecret(layout);
    for (const own of overrides.values()) own.push(...secret);
  }
  registry.commit(print);
  return { overrides, stopMsMax };
}

/** The secret is beside the nodes' directories, so that it outlasts the loss of one. */
function shareSecret({ dataDir }: ClusterLayout): string[] {
  try {
    createDurableDirectory(dataDir, { isPrivate: true });
  } catch (error) {
    throw asServerError(error, dataDir);
  }
  return sharedSecretOverrides(join(dataDir, CLUSTER_SECRET_FILE));
}
