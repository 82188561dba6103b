/** Reads and validates the YAML or JSON file that describes a running cluster. */

import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { parseServer, systemErrorCode, textOfFile } from "@chronik/common";
import { nearestName } from "@chronik/diagnostics";
import { parse } from "yaml";
import type { Command } from "../chronik-command.ts";
import type { NodeCommand } from "../scenario/scenario.ts";
import { expandCommand } from "./command-template.ts";

export type Commands = Readonly<Partial<Record<NodeCommand, Command>>>;

export interface ClusterFile {
  readonly path: string;
  /** The file's directory, in which the commands run. */
  readonly directory: string;
  readonly bootstrapServers: readonly string[];
  /** Absolute path of the client properties file. */
  readonly commandConfig: string | undefined;
  /** The commands by node id, in ascending order, with their placeholders replaced. */
  readonly nodes: ReadonlyMap<number, Commands>;
  readonly prefix: string;
  readonly topicConfig: Readonly<Record<string, string>>;
  readonly sessionTimeoutMs: number;
  readonly timeoutMs: number;
}

/** The command that undoes each fault. */
export const UNDO = { kill: "start", stop: "start", pause: "resume", disconnect: "reconnect" } as const;

const KEYS = [
  "bootstrapServers",
  "commandConfig",
  "nodes",
  "commands",
  "prefix",
  "topicConfig",
  "sessionTimeoutSeconds",
  "timeoutSeconds",
];
const COMMANDS = [...new Set(Object.entries(UNDO).flat())];
const NODES_MIN = 3;
const SECONDS_MAX = 3600;
/** The verdict needs every record as it was sent, whatever the cluster's defaults are. */
const FIXED_TOPIC_CONFIG: Readonly<Record<string, string>> = {
  "cleanup.policy": "delete",
  "compression.type": "producer",
  "retention.bytes": "-1",
  "retention.ms": String(7 * 24 * 3600 * 1000),
};

/** @throws Error that names the file and the invalid setting. */
export function readClusterFile(path: string): ClusterFile {
  try {
    const text = textOfFile(readFileSync(path), "it");
    // With this schema every value is text, so that arguments such as -9, 010 and no stay as they were written.
    const document: unknown = parse(text, { schema: "failsafe", merge: true, logLevel: "error" });
    return { path, ...settingsOf(document, dirname(resolve(path))) };
  } catch (cause) {
    const reason = systemErrorCode(cause) === "ENOENT" ? "it does not exist" : (cause as Error).message.trimEnd();
    throw new Error(`invalid cluster file ${path}: ${reason}`, { cause });
  }
}

function settingsOf(document: unknown, directory: string): Omit<ClusterFile, "path"> {
  const file = mapOf("it", document, KEYS);
  const { commandConfig, prefix = "chronik-chaos-", sessionTimeoutSeconds = "9", timeoutSeconds = "180" } = file;
  if (typeof prefix !== "string" || !/^[A-Za-z0-9][\w.-]{0,99}$/.test(prefix)) {
    throw new Error("prefix must be the start of a topic name, such as team-a-chaos-");
  }
  return {
    directory,
    bootstrapServers: serversOf(file.bootstrapServers),
    commandConfig: commandConfig === undefined ? undefined : resolve(directory, textOf("commandConfig", commandConfig)),
    nodes: nodesOf(file.nodes, templatesOf(file.commands)),
    prefix,
    topicConfig: topicConfigOf(file.topicConfig ?? {}),
    sessionTimeoutMs: 1000 * secondsOf("sessionTimeoutSeconds", sessionTimeoutSeconds),
    timeoutMs: 1000 * secondsOf("timeoutSeconds", timeoutSeconds),
  };
}

function serversOf(value: unknown): string[] {
  const items = Array.isArray(value) ? value : textOf("bootstrapServers", value).split(",");
  if (items.length === 0) throw new Error("bootstrapServers must list at least one host:port");
  return items.map((item) => {
    const server = textOf("each of bootstrapServers", item).trim();
    const parsed = parseServer(server);
    if (parsed.ok) return server;
    throw new Error(`bootstrapServers: ${parsed.problem}`);
  });
}

function templatesOf(value: unknown): [NodeCommand, Command][] {
  const commands = mapOf("commands", value, COMMANDS);
  for (const [fault, undo] of Object.entries(UNDO)) {
    if (fault in commands && !(undo in commands)) throw new Error(`commands has ${fault}, so it also needs ${undo}`);
  }
  return Object.entries(commands).map(([name, words]) => {
    if (!Array.isArray(words) || !words[0] || words.some((word) => typeof word !== "string")) {
      throw new Error(
        `commands.${name} must be a list of a program and its arguments, with quotes around each placeholder, ` +
          `such as [docker, ${name}, "kafka-{id}"]. It is not run in a shell`,
      );
    }
    return [name as NodeCommand, words as unknown as Command];
  });
}

function nodesOf(value: unknown, templates: readonly [NodeCommand, Command][]): Map<number, Commands> {
  const entries: [string, unknown][] = Array.isArray(value)
    ? value.map((id) => [textOf("each node id in the list nodes", id), {}])
    : Object.entries(mapOf("nodes", value));
  const nodes = entries.map(([id, given]): [number, Commands] => {
    if (!/^(0|[1-9]\d{0,9})$/.test(id)) throw new Error(`nodes: "${id}" is not a node id; use the broker's node.id`);
    const variables = { ...textsOf(`nodes.${id}`, given || {}), id };
    const commands = templates.map(([name, words]) => [name, expandCommand(`commands.${name}`, words, variables)]);
    return [Number(id), Object.fromEntries(commands)];
  });
  const result = new Map(nodes.sort(([a], [b]) => a - b));
  if (result.size < NODES_MIN) throw new Error("nodes must list at least three brokers, for three replicas");
  const repeated = nodes.find(([id], index) => id === nodes[index + 1]?.[0]);
  if (repeated !== undefined) throw new Error(`nodes lists node ${repeated[0]} twice`);
  for (const [name] of templates) {
    if (new Set([...result.values()].map((commands) => JSON.stringify(commands[name]))).size === result.size) continue;
    throw new Error(`commands.${name} is the same for two nodes; use a placeholder such as {id} to select the node`);
  }
  return result;
}

function topicConfigOf(value: unknown): Record<string, string> {
  const config = textsOf("topicConfig", value || {});
  const fixed = Object.keys(config).find((name) => Object.hasOwn(FIXED_TOPIC_CONFIG, name));
  if (fixed === undefined) return { ...FIXED_TOPIC_CONFIG, ...config };
  throw new Error(`topicConfig cannot set ${fixed}, because the verdict needs every record as it was sent`);
}

function mapOf(name: string, value: unknown, keys?: readonly string[]): Record<string, unknown> {
  if (value === undefined) throw new Error(`${name} is missing`);
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new Error(`${name} must be a map of names to values`);
  }
  const unknown = keys && Object.keys(value).find((key) => !keys.includes(key));
  if (keys === undefined || unknown === undefined) return value as Record<string, unknown>;
  const nearest = nearestName(unknown, keys);
  const advice = nearest === undefined ? `the keys are ${keys.join(", ")}` : `did you mean ${nearest}?`;
  throw new Error(`${name} has the unknown key ${unknown}; ${advice}`);
}

function textsOf(name: string, value: unknown): Record<string, string> {
  const entries = Object.entries(mapOf(name, value));
  return Object.fromEntries(entries.map(([key, text]) => [key, textOf(`${name}.${key}`, text)]));
}

function textOf(name: string, value: unknown): string {
  if (typeof value === "string" && value !== "") return value;
  throw new Error(value === undefined || value === "" ? `${name} is missing` : `${name} must be a single value`);
}

function secondsOf(name: string, value: unknown): number {
  const seconds = Number(textOf(name, value));
  if (seconds >= 1 && seconds <= SECONDS_MAX) return seconds;
  throw new Error(`${name} must be a number of seconds from 1 to ${SECONDS_MAX}`);
}
