import { resolve } from "node:path";
import type { NodeConfigName, NodeConfigValues } from "@chronik/broker/internal";
import { decodeText, type Setting } from "@chronik/common";
import { placeholderProblem } from "@chronik/credentials";
import { type ListenerSecurity, listenerSecurity } from "@chronik/security";
import type { ListenerAddresses } from "./listener-addresses.ts";
import type { SettingsParser } from "./parse-settings.ts";

/** Access control for the controller and admin listeners. Contains secrets. */
export interface Access {
  /** A node without a certificate uses the first secret for outgoing connections. May be empty. */
  readonly clusterSecrets: readonly string[];
  /** Also accept peers that have neither a secret nor a certificate. */
  readonly plaintextPeers: boolean;
  /** Whether the controller listener accepts no peers, because the node has no secret to share. Default: false. */
  readonly rejectsPeers?: boolean;
  /** The configured token. */
  readonly adminToken: string | null;
  /** The token of a secured node that has no configured one. See `withAdminToken`. */
  readonly generatedToken?: string;
  /** Opens only the console. Null unless there is also an admin token. */
  readonly consoleToken: string | null;
  readonly consoleMode: NodeConfigValues["chronik.console.mode"];
  /** Null if the admin listener uses plain HTTP. */
  readonly adminSecurity: ListenerSecurity | null;
}

/** The listener name in `listener.name.admin.ssl.…`. */
export const ADMIN_LISTENER = "ADMIN";

type SecretName = "chronik.cluster.secret" | "chronik.admin.token" | "chronik.console.token";

interface Context {
  readonly parser: SettingsParser;
  readonly workingDir: string;
  readonly listeners: ListenerAddresses | undefined;
  /** All explicit settings, by name. */
  readonly settings: ReadonlyMap<string, Setting>;
}

const LENGTH_MIN = 16;

export function resolveAccess(values: NodeConfigValues, context: Context): Access {
  const { parser, listeners } = context;
  const clusterSecrets = secretsOf("chronik.cluster.secret", values, context);
  const adminToken = readToken("chronik.admin.token", values, context);
  const consoleToken = readToken("chronik.console.token", values, context);
  if (consoleToken !== null && (adminToken === null || adminToken === consoleToken)) {
    parser.problem(
      values["chronik.console.token"] === null ? "chronik.console.token.file" : "chronik.console.token",
      "requires chronik.admin.token with a different value; otherwise console users can read /metrics and /status",
    );
  }
  const isEncrypted = listeners?.raftSecurity.protocol !== "PLAINTEXT";
  const plaintextPeers = values["chronik.cluster.plaintext"];
  if (plaintextPeers && !isEncrypted && clusterSecrets.length === 0) {
    parser.warning("chronik.cluster.plaintext", "has no effect without chronik.cluster.secret");
  }
  const adminSecurity = values["chronik.admin.ssl"] ? listenerSecurity(ADMIN_LISTENER, "SSL", context.settings) : null;
  const consoleMode = values["chronik.console.mode"];
  return { clusterSecrets, plaintextPeers, adminToken, consoleToken, consoleMode, adminSecurity };
}

function readToken(name: SecretName, values: NodeConfigValues, context: Context): string | null {
  const [token = null, ...others] = secretsOf(name, values, context);
  if (others.length > 0) context.parser.problem(name, "must have no spaces");
  return token;
}

/** Reads the secrets from the setting or from its `.file` variant. Returns none if they are invalid. */
function secretsOf(name: SecretName, values: NodeConfigValues, { parser, workingDir }: Context): readonly string[] {
  const fileName: NodeConfigName = `${name}.file`;
  const given = values[name];
  const file = values[fileName];
  if (given !== null && file !== null) {
    parser.problem(fileName, `${name} is also set; remove one of them`);
    return [];
  }
  const text = given ?? (file === null ? null : readSecretFile(fileName, resolve(workingDir, file), parser));
  if (text === null) return [];
  const placeholder = placeholderProblem(name, text);
  if (placeholder !== undefined) {
    // The parser has already reported a placeholder in the setting itself.
    if (given === null) parser.problem(fileName, `the file ${placeholder}`);
    return [];
  }
  const secrets = partsOf(text);
  if (areLongEnough(secrets)) return secrets;
  const each = secrets.length > 1 ? " in each part between spaces" : "";
  parser.problem(
    file === null ? name : fileName,
    `must have at least ${LENGTH_MIN} characters${each}; generate one with openssl rand -base64 32`,
  );
  return [];
}

/** Returns null if it has recorded a problem. */
function readSecretFile(name: NodeConfigName, path: string, parser: SettingsParser): string | null {
  const bytes = parser.readFile(name, path);
  if (bytes === null) return null;
  const decoded = decodeText(bytes);
  if ("text" in decoded && decoded.encoding === "utf-8") return decoded.text;
  // No person or client types a cluster secret, so any bytes work if all nodes read them alike. Nodes of every release
  // read them as UTF-8 with U+FFFD for invalid bytes. Another reading would split the cluster in a rolling upgrade.
  const asBytes = bytes.toString();
  const isPlaceholder = "text" in decoded && placeholderProblem(name, decoded.text) !== undefined;
  if (name === "chronik.cluster.secret.file" && !isPlaceholder && areLongEnough(partsOf(asBytes))) {
    const kind = "text" in decoded ? decoded.encoding.toUpperCase() : "binary, or in an encoding such as Windows-1252";
    const advice = "give every node an exact copy, and rotate the secret instead of converting the file to UTF-8";
    parser.warning(name, `is ${kind}, so its bytes are the secret; ${advice}`);
    return asBytes;
  }
  if ("text" in decoded) return decoded.text;
  parser.problem(name, `the file ${decoded.problem}`);
  return null;
}

function partsOf(text: string): string[] {
  return text.split(/\s+/).filter((part) => part !== "");
}

function areLongEnough(secrets: readonly string[]): boolean {
  return secrets.length > 0 && secrets.every(({ length }) => length >= LENGTH_MIN);
}
