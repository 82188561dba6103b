/** The options and environment variables that select a cluster and secure the connection to it. */

import { type BootstrapServer, type ConnectionOverrides, parseBootstrapServers } from "@chronik/client";
import { UsageError } from "@chronik/common";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { DocumentedCommand } from "./documented-command.ts";

export interface ClusterFlags extends ConnectionOverrides {
  /** Path of a Kafka client properties file. An empty string means none. */
  readonly commandConfig?: string;
}

export interface RegistryFlags extends ClusterFlags {
  /** The URL of a schema registry. */
  readonly schemaRegistry?: string;
}

const REGISTRY_VARIABLE = "CHRONIK_SCHEMA_REGISTRY";

const SECURITY_OPTIONS_TITLE = "Authentication and TLS options:";

const VARIABLES = {
  bootstrapServer: "CHRONIK_BOOTSTRAP_SERVER",
  commandConfig: "CHRONIK_COMMAND_CONFIG",
  saslUsername: "CHRONIK_SASL_USERNAME",
  saslPassword: "CHRONIK_SASL_PASSWORD",
  saslMechanism: "CHRONIK_SASL_MECHANISM",
  tls: "CHRONIK_TLS",
  tlsCa: "CHRONIK_TLS_CA",
  tlsCert: "CHRONIK_TLS_CERT",
  tlsKey: "CHRONIK_TLS_KEY",
} as const satisfies Record<keyof ClusterFlags, string>;

/** Adds the options that select a cluster. `applyConventions` later adds those of {@link addSecurityOptions}. */
export function addClientOptions(command: DocumentedCommand): DocumentedCommand {
  return command
    .addOption(
      option("-b, --bootstrap-server <host:port,…>", "Connect to these brokers, by default localhost:9092").argParser(
        toServers,
      ),
    )
    .addOption(option("--command-config <file>", "Read connection settings from a Kafka client properties file"));
}

/** Whether an option is one of those that every client command has. */
export function isConnectionOption(option: Option): boolean {
  return Object.hasOwn(VARIABLES, option.attributeName());
}

/** Adds the option that selects a schema registry. */
export function addRegistryOption(command: DocumentedCommand): DocumentedCommand {
  const description = `Use this schema registry, by default the cluster's own (env: ${REGISTRY_VARIABLE})`;
  return command.option("--schema-registry <url>", description);
}

/** Returns the registry's URL from the option or its variable. An empty variable counts as unset. */
export function registryUrlOf(flags: RegistryFlags, environment: NodeJS.ProcessEnv): string | undefined {
  return flags.schemaRegistry ?? (environment[REGISTRY_VARIABLE] || undefined);
}

/** Adds the SASL and TLS options. Call it after the command's own options have been added. */
export function addSecurityOptions(command: Command): void {
  // On commands that manage users, quotas or ACLs, these words have another meaning or would be mistaken for a filter.
  const isTaken = command.options.some(({ flags }) => /--user|--password|<principal>/.test(flags));
  const [user, password] = isTaken ? ["", ""] : ["--user, ", "--password, "];
  for (const each of [
    option(`${user}--sasl-username <name>`, "Authenticate as this user"),
    option(`${password}--sasl-password <text>`, "Use this password; prefer the variable, which ps does not show"),
    option("--sasl-mechanism <mechanism>", "Use SCRAM-SHA-256 (default), SCRAM-SHA-512 or PLAIN"),
    option("--tls", "Connect with TLS; implied by the other TLS options and by an SSL:// or SASL_SSL:// address"),
    option("--tls-ca <file>", "Trust the CA certificates in this PEM file"),
    option("--tls-cert <file>", "Present the client certificate in this PEM file"),
    option("--tls-key <file>", "Read the certificate's private key from this PEM file"),
  ]) {
    command.addOption(each.helpGroup(SECURITY_OPTIONS_TITLE));
  }
}

/** Commander's own support for variables would treat an empty one as a value, and `CHRONIK_TLS=false` as true. */
function option(flags: string, description: string): Option {
  const made = new Option(flags);
  made.description = `${description} (env: ${VARIABLES[made.attributeName() as keyof ClusterFlags]})`;
  return made;
}

function toServers(text: string): readonly BootstrapServer[] {
  const parsed = parseBootstrapServers(text);
  if (parsed.ok) return parsed.value;
  throw new InvalidArgumentError(`${parsed.problem}.`);
}

/**
 * Fills in the options that were not given from their environment variables. An empty variable counts as unset.
 *
 * @throws UsageError if a variable is invalid.
 */
export function withVariables(flags: ClusterFlags, environment: NodeJS.ProcessEnv): ClusterFlags {
  const entries = (Object.keys(VARIABLES) as (keyof ClusterFlags)[]).flatMap((name) => {
    const text = environment[VARIABLES[name]];
    const value = flags[name] ?? (text ? parseVariable(name, text) : undefined);
    return value === undefined ? [] : [[name, value]];
  });
  return Object.fromEntries(entries);
}

function parseVariable(name: keyof ClusterFlags, text: string): ClusterFlags[keyof ClusterFlags] {
  if (name === "tls") {
    if (/^(true|false|1|0)$/i.test(text)) return /^(true|1)$/i.test(text);
    throw new UsageError(`${VARIABLES.tls}: must be true or false`);
  }
  if (name !== "bootstrapServer") return text;
  const parsed = parseBootstrapServers(text);
  if (parsed.ok) return parsed.value;
  throw new UsageError(`${VARIABLES.bootstrapServer}: ${parsed.problem}`);
}
