import type { LogLevel } from "../adapters/log-sink.ts";
import type { LogFormat } from "../adapters/logging.ts";
import { probeAddress } from "../adapters/tcp-servers.ts";
import { declaredListeners } from "../config/declared-listeners.ts";
import type { Address } from "../config/endpoint.ts";
import { readEnvironment } from "../config/environment.ts";
import { loadConfig } from "../config/load.ts";
import { readPropertiesFile } from "../config/properties-file.ts";
import { ServerError } from "../error.ts";

/** What the nodes of one command share. */
export interface SharedFlags {
  readonly config?: string;
  readonly logFormat: LogFormat;
  readonly logLevel: LogLevel;
}

/**
 * Finds out whether a node can be configured so, and whether its ports are free: whoever is there would get the clients that are told of this node.
 *
 * @param overrides All of them, as `name=value`.
 * @param setting What to change where a port is taken. Default: the setting that it comes from.
 * @throws ServerError
 */
export async function checkNode(
  nodeId: number,
  overrides: readonly string[],
  { config: file, setting }: Pick<SharedFlags, "config"> & { readonly setting?: string },
): Promise<void> {
  const sources = { file, environment: process.env, overrides, flags: [], workingFolder: process.cwd() };
  const { clientListeners, raftListener, adminListener } = loadConfig(sources).config;
  const what = `node ${nodeId}`;
  const probe = (address: Address, own: string) => probeAddress(address, { what, setting: setting ?? own });
  for (const { bind } of clientListeners) await probe(bind, "listeners");
  await probe(raftListener, "listeners");
  if (adminListener !== null) await probe(adminListener, "chronik.admin.port");
}

/**
 * `chronik cluster` replaces `listeners` with its own, named PLAINTEXT and CONTROLLER.
 *
 * @throws ServerError if that would drop a listener of the file or the variables that uses TLS or SASL.
 */
export function checkNoListenerIsWeakened(file: string | undefined, environment: NodeJS.ProcessEnv): void {
  const fromFile = file === undefined ? [] : readPropertiesFile(file, process.cwd()).settings;
  const dropped = declaredListeners([...fromFile, ...readEnvironment(environment)]).clients.find(
    ({ name, protocol = "PLAINTEXT" }) => protocol !== "PLAINTEXT" && name.toUpperCase() !== "PLAINTEXT",
  );
  if (dropped === undefined) return;
  const { name, protocol } = dropped;
  throw new ServerError(
    "INVALID_CONFIGURATION",
    `listeners: chronik cluster would replace the ${protocol} listener ${name} with its own listener, named PLAINTEXT; ` +
      `remove listeners and map PLAINTEXT:${protocol} in listener.security.protocol.map, or run each node with chronik start`,
  );
}

/** Runs `chronik start` as a child process. Of `overrides` the last of a name counts. */
export function startCommand(
  overrides: readonly string[],
  { config, logFormat, logLevel }: SharedFlags,
  more: readonly string[] = [],
): [string, ...string[]] {
  const file = config === undefined ? [] : ["--config", config];
  const log = ["--log-format", logFormat, "--log-level", logLevel];
  const own = overrides.flatMap((override) => ["--override", override]);
  const self = [...process.execArgv, process.argv[1]!];
  return [process.execPath, ...self, "start", "--supervised", ...file, ...own, ...log, ...more];
}
