import { resolve } from "node:path";
import type { NodeConfigValues } from "@chronik/broker/internal";
import { type BootstrapServer, parseBootstrapServers } from "@chronik/client";
import type { SettingsParser } from "./parse-settings.ts";

const SERVERS = "chronik.mirror.bootstrap.servers";
const FILE = "chronik.mirror.command.config";

/** How a node reaches the cluster that it may mirror. */
export interface MirrorConfig {
  readonly servers: readonly BootstrapServer[];
  /** The path of a Kafka client properties file, or null for a connection without TLS and SASL. */
  readonly commandConfig: string | null;
}

/** Returns null if the node has no source, or if its settings are invalid, which the parser then reports. */
export function resolveMirror(
  values: NodeConfigValues,
  parser: SettingsParser,
  workingDir: string,
): MirrorConfig | null {
  const [text, file] = [values[SERVERS]?.trim(), values[FILE]?.trim()];
  if (!text) {
    if (file) parser.problem(FILE, `needs ${SERVERS}`);
    return null;
  }
  const servers = parseBootstrapServers(text);
  if (servers.ok) return { servers: servers.value, commandConfig: file ? resolve(workingDir, file) : null };
  parser.problem(SERVERS, text.includes("@") ? `cannot contain credentials; put them into ${FILE}` : servers.problem);
  return null;
}
