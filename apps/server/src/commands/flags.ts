import { collecting, type DocumentedCommand } from "@chronik/cli";
import { LOG_LEVELS, type LogLevel, type Setting } from "@chronik/common";
import { InvalidArgumentError, Option } from "commander";
import { LOG_FORMATS, type LogFormat } from "../adapters/logging.ts";
import type { ConfigSources } from "../config/load.ts";
import { REGISTRY_SETTING } from "../config/schema-registry.ts";

/** Options that `start` and `cluster` share. */
export interface CommonFlags {
  readonly config?: string;
  readonly override: readonly string[];
  readonly data?: string;
  /** True for the flag without an address, false for `--no-schema-registry`. */
  readonly schemaRegistry?: string | boolean;
  readonly logFormat: LogFormat;
  readonly logLevel: LogLevel;
}

/** Options of `start`. */
export interface StartFlags extends CommonFlags {
  readonly nodeId?: string;
  readonly port?: string;
  readonly raftPort?: string;
  readonly adminPort?: string;
  readonly voters?: string;
  readonly join?: string;
  readonly clusterId?: string;
  readonly nodes?: string;
  readonly supervised?: true;
  /** Id of the first node on this host, if several nodes share it. */
  readonly machine?: string;
  readonly topic?: readonly string[];
  readonly ephemeral?: true;
  readonly newCluster?: true;
  readonly print?: "json";
}

export function addCommonFlags(command: DocumentedCommand, dataHelp: string): DocumentedCommand {
  return command
    .option("-c, --config <file>", "Read the configuration from a server.properties file")
    .option("-o, --override <name=value>", "Override one setting (repeatable)", collecting(String), [])
    .option("-d, --data <directory>", dataHelp)
    .addOption(new Option("--log-format <format>", "Set the log format").choices(LOG_FORMATS).default("text"))
    .addOption(new Option("--log-level <level>", "Set the minimum log level").choices(LOG_LEVELS).default("info"));
}

/** Returns the configuration sources for `start` with these flags. */
export function configSourcesOf(flags: StartFlags): ConfigSources {
  return {
    file: flags.config,
    environment: process.env,
    overrides: flags.override,
    flags: settingsOf(flags),
    ports: flags,
    workingDir: process.cwd(),
  };
}

/** Converts the flags that each correspond to one setting. */
export function settingsOf(flags: StartFlags): Setting[] {
  const settings: Setting[] = [];
  const add = (name: string, value: string | undefined, origin: string) => {
    if (value !== undefined) settings.push({ name, value, origin });
  };
  add("node.id", flags.nodeId, "--node-id");
  add("cluster.id", flags.clusterId, "--cluster-id");
  add("log.dirs", flags.data, "--data");
  add("controller.quorum.voters", flags.voters, "--voters");
  add("controller.quorum.bootstrap.servers", flags.join, "--join");
  add("chronik.admin.port", flags.adminPort, "--admin-port");
  add(REGISTRY_SETTING, registryListenerOf(flags), "--schema-registry");
  add("chronik.nodes", flags.nodes, "--nodes");
  add("chronik.test.controls", flags.ephemeral && "true", "--ephemeral");
  return settings;
}

/** Returns the value of `chronik.schema.registry.listener` that the flags ask for. */
export function registryListenerOf({ schemaRegistry }: CommonFlags): string | undefined {
  if (typeof schemaRegistry !== "boolean") return schemaRegistry;
  return schemaRegistry ? "auto" : "";
}

/** Parses `--base-port`, which must leave space for three nodes with three ports each. */
export function parseBasePort(text: string): number {
  const port = Number(text);
  if (/^\d+$/.test(text) && port >= 1 && port + 202 <= 65_535) return port;
  throw new InvalidArgumentError("It must be an integer from 1 to 65333.");
}
