import { statSync } from "node:fs";
import type { Logger } from "@chronik/broker";
import { DescriptorSink, nonBlocking, ServerError } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";
import type { LoadedConfig } from "../../config/load.ts";
import { openDataDir } from "../../data-dir/data-dir.ts";
import { generatedSecretPath } from "../../node/generated-secrets.ts";
import { withInheritedAcls } from "../../node/inherited-acls.ts";
import { withRestrictedController } from "../../node/stored-peers.ts";
import { type StartFlags, settingsOf } from "../flags.ts";
import { EXIT_FLUSH_MS_MAX, exitOnServerError, exitWithError, loggerFor } from "../process-output.ts";
import {
  checkMachine,
  dataDirOf,
  type MachineLayout,
  machineNodeOverrides,
  nodeIdsOf,
} from "../supervisor/machine-nodes.ts";
import { checkNode, startCommand } from "../supervisor/node-command.ts";
import { nodeLine } from "../supervisor/node-line.ts";
import { RESTART_PAUSE } from "../supervisor/restart-pause.ts";
import { runUntilSignal, stopMsMaxOf } from "../supervisor/run-until-signal.ts";
import { sharedSecretOverrides } from "../supervisor/shared-secret.ts";
import { Supervisor } from "../supervisor/supervisor.ts";
import { BootstrapGuard } from "./bootstrap-guard.ts";

type Commands = ReadonlyMap<number, [string, ...string[]]>;

/** `chronik start --nodes`: runs several nodes on this host until a stop signal arrives, then exits the process. */
export async function startNodes(flags: StartFlags, loaded: LoadedConfig): Promise<void> {
  const output = new DescriptorSink({ fd: nonBlocking(process.stdout) });
  const logger = loggerFor(flags, output);
  const print = (line: string) => logger.info(line);
  const commands = await prepare(flags, loaded, logger).catch(exitOnServerError);
  const [first] = commands.keys();
  const supervisor = new Supervisor({
    commands,
    readyLine: (bootstrapServers) => `all nodes are ready; bootstrap servers: ${bootstrapServers.join(",")}`,
    print,
    printNodeLine: (nodeId, line) => output.write(`${nodeLine(nodeId, line, flags.logFormat)}\n`),
    stopMsMax: stopMsMaxOf(loaded.config),
    restarts: RESTART_PAUSE,
    // The first node is the only voter on this host, and possibly in the cluster.
    lastToStop: first!,
  });
  const clean = await runUntilSignal(supervisor, print);
  output.flush(EXIT_FLUSH_MS_MAX);
  const { misconfigured } = supervisor;
  if (misconfigured !== null) {
    const { nodeId, stderrTail } = misconfigured;
    exitWithError(stderrTail.map((line) => `node ${nodeId}: ${line.replace(/^chronik: /, "")}`).join("\n"));
  }
  process.exit(clean ? 0 : 1);
}

/** Returns each node's command. Throws if the configuration, a directory or a port is unusable. */
async function prepare(flags: StartFlags, loaded: LoadedConfig, logger: Logger): Promise<Commands> {
  const { config, setIn } = loaded;
  if (flags.print !== undefined) {
    throw new ServerError(
      "INVALID_CONFIGURATION",
      "--print works only with a single node; remove either it or --nodes (chronik.nodes)",
    );
  }
  if (flags.config !== undefined && !statSync(flags.config).isFile()) {
    throw new ServerError(
      "INVALID_CONFIGURATION",
      `${flags.config} must be a regular file, because each node reads it separately`,
    );
  }
  // The nodes receive explicit controller listeners, which they do not restrict.
  const first = await withRestrictedController(withInheritedAcls(config, nodeDisk), nodeDisk);
  const layout = { first, isLogDirSet: setIn.has("log.dirs") };
  checkMachine(layout);
  const secretPath = generatedSecretPath(first, nodeDisk);
  // The first node checks again, but by then the directories have been formatted.
  await new BootstrapGuard(loaded, flags, logger).check();
  const clusterId = await claimDataDirs(layout, logger);
  const secret = secretPath === null ? [] : sharedSecretOverrides(secretPath);
  const given = [...flags.override, ...settingsOf(flags).map(({ name, value }) => `${name}=${value}`)];
  const topics = (flags.topic ?? []).flatMap((topic) => ["--topic", topic]);
  const more = ["--machine", String(first.nodeId), ...topics, ...(flags.newCluster ? ["--new-cluster"] : [])];
  const commands = new Map<number, [string, ...string[]]>();
  for (const nodeId of nodeIdsOf(layout)) {
    const overrides = [...given, ...secret, ...machineNodeOverrides(layout, nodeId, clusterId)];
    await checkNode(nodeId, overrides, flags);
    commands.set(nodeId, startCommand(overrides, flags, more));
  }
  return commands;
}

/**
 * Initializes the nodes' data directories and returns their cluster id. The first node's comes first, because it
 * contains the others and must be empty when it is initialized.
 */
async function claimDataDirs(layout: MachineLayout, logger: Logger): Promise<string> {
  let { clusterId } = layout.first;
  for (const nodeId of nodeIdsOf(layout)) {
    const path = dataDirOf(layout, nodeId);
    const directory = await openDataDir({ path, nodeId, clusterId, onWait: (message) => logger.warn(message) });
    clusterId = directory.clusterId;
    await directory.release();
  }
  return clusterId!;
}
