import { isSecurityConfig } from "@chronik/broker/internal";
import type { Setting } from "@chronik/common";
import type { DeclaredListeners } from "./declared-listeners.ts";
import { isImageVariable } from "./images/image-variables.ts";
import { unescapeVariable } from "./variable-escapes.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads `KAFKA_*` variables as Apache Kafka's container image does: strips `KAFKA_`, maps `___` to `-`, `__` to `_` and
 * `_` to `.`, and converts to lowercase. Bitnami's prefix `KAFKA_CFG_` also works. Values are unescaped like those in
 * a properties file.
 */
export function readEnvironment(
  environment: Environment,
  warn: (message: string) => void = () => {},
): readonly Setting[] {
  const { STORAGE_FORMAT_ARGS: formatArguments = "" } = environment;
  const settings: Setting[] = [...initialVoters(formatArguments, environment), ...bootstrapUsers(formatArguments)];
  for (const [variable, value] of Object.entries(environment).sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (value === undefined || isUnrelated(variable, value) || isImageVariable(variable)) continue;
    const name = CLUSTER_ID.has(variable) ? "cluster.id" : configName(variable);
    if (name === undefined) continue;
    const unescaped = unescapeVariable(name, value);
    if (unescaped.warning !== undefined) warn(`${variable}: ${unescaped.warning}`);
    const earlier = settings.findLast((setting) => setting.name === name);
    if (earlier !== undefined && earlier.value.trim() !== unescaped.value.trim()) {
      warn(`${earlier.origin}: has no effect, because ${variable} sets ${name} to another value; remove one of them`);
    }
    settings.push({ name, value: unescaped.value, origin: variable, isVariable: true });
  }
  return settings;
}

/**
 * Returns a problem for each variable like `CHRONIK_CLUSTER_SECRET` whose security setting is not set in another way.
 */
export function unprefixedVariables(environment: Environment, settings: ReadonlyMap<string, Setting>): string[] {
  return Object.entries(environment).flatMap(([variable, value]) => {
    const name = value && variable.startsWith("CHRONIK_") ? configName(`KAFKA_${variable}`)! : "";
    // Scripts and Kubernetes services use these two for the address of a node.
    if (!isSecurityConfig(name) || /\.(host|port)$/.test(name)) return [];
    const base = name.replace(/\.file$/, "");
    if (settings.has(base) || settings.has(`${base}.file`)) return [];
    return [`${variable}: the node reads only variables that start with KAFKA_; rename it to ${variableOf(name)}`];
  });
}

/** Returns the environment variable that {@link readEnvironment} maps to this setting. */
export function variableOf(name: string): string {
  return `KAFKA_${name.replace(/[-_.]/g, (mark) => VARIABLE_MARKS[mark]!).toUpperCase()}`;
}

/**
 * Returns whether a variable for this setting may be meant for another program, such as a client in the same container.
 * If so, a value that the node cannot use is a warning and not an error. A TLS or SASL setting qualifies only if the
 * node would not use it, because ignoring it could otherwise weaken a listener.
 */
export function isSharedName(name: string, { usesTls, usesSasl }: DeclaredListeners): boolean {
  if (SHARED_NAMES.some((pattern) => pattern.test(name))) return true;
  if (name.startsWith("ssl.")) return !usesTls;
  if (name.startsWith("sasl.")) return !usesSasl;
  return name === "security.providers" && !usesTls && !usesSasl;
}

const SHARED_NAMES: readonly RegExp[] = [
  /^(compression|metrics?|socket\.connection|telemetry)(\.|$)/,
  /^(connections\.max\.idle\.ms|fetch\.max\.bytes|host\.name|port|request\.timeout\.ms)$/,
  /^(transaction\.timeout\.ms|transactional\.id|zookeeper\.(?!connect$).*)$/,
  // These control how a client obtains its credentials.
  /^sasl\.(client|login|oauthbearer\.(assertion|jwt\.retriever))\./,
];

/** The names of `cluster.id` in the images of Apache Kafka and Confluent, and of Bitnami. */
const CLUSTER_ID: ReadonlySet<string> = new Set(["CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"]);

const VARIABLE_MARKS: Readonly<Record<string, string>> = { "-": "___", _: "__", ".": "_" };
const CONFIG_MARKS: Readonly<Record<string, string>> = { ___: "-", __: "_", _: "." };

/** Bitnami's image keeps the single underscore in the listener names SASL_SSL and SASL_PLAINTEXT. */
const BITNAMI_SASL_LISTENER =
  /^KAFKA_CFG_LISTENER_NAME_SASL(?=_(?:SSL|PLAINTEXT)_(?:SSL|SASL|PLAIN|SCRAM|OAUTHBEARER|CONNECTIONS|MAX)_)/;

function configName(variable: string): string | undefined {
  const name = /^KAFKA_(?:CFG_)?(.+)$/.exec(variable.replace(BITNAMI_SASL_LISTENER, "$&_"))?.[1];
  return name?.toLowerCase().replace(/___|__|_/g, (underscores) => CONFIG_MARKS[underscores]!);
}

/**
 * With `controller.quorum.bootstrap.servers`, Apache Kafka's image takes the initial voters from its storage format
 * arguments: `--initial-controllers id@host:port:directory,…`. The directory ids are dropped because Chronik generates
 * its own. Bitnami's image has a variable for the same list.
 */
function initialVoters(formatArguments: string, { KAFKA_INITIAL_CONTROLLERS: bitnami }: Environment): Setting[] {
  const controllers = bitnami || /--initial-controllers[= ]\s*["']?([^\s"']+)/.exec(formatArguments)?.[1];
  if (controllers === undefined) return [];
  const origin = bitnami ? "KAFKA_INITIAL_CONTROLLERS" : "STORAGE_FORMAT_ARGS";
  const value = controllers.replace(/:[\w-]{22}(?=,|$)/g, "");
  return [{ name: "controller.quorum.voters", value, origin, isVariable: true }];
}

/**
 * Reads the bootstrap users from the same arguments: one `--add-scram 'SCRAM-SHA-256=[name=…,password=…]'` per user.
 */
function bootstrapUsers(formatArguments: string): Setting[] {
  const users = formatArguments.matchAll(
    /(?:^|\s)(?:--add-scram|-S)[= ]\s*["']?([\w-]+=\[.*?\](?=["']?(?:\s|$))|[^\s"']+)/g,
  );
  const value = Array.from(users, ([, user]) => user).join(",");
  if (value === "") return [];
  return [{ name: "chronik.bootstrap.users", value, origin: "STORAGE_FORMAT_ARGS", isVariable: true }];
}

/**
 * Variables that are not settings: the topics to create, JVM options of Kafka's scripts and images, and those that
 * Kubernetes sets for services named kafka, kafka-ui and so on.
 */
const UNRELATED: readonly RegExp[] = [
  /^KAFKA_(CREATE_TOPICS|INITIAL_CONTROLLERS|ENABLE_KRAFT)$/,
  /^KAFKA_(HEAP_OPTS|JVM_PERFORMANCE_OPTS|GC_LOG_OPTS|GC_LOG_ENABLED|CLASSPATH|DEBUG)$/,
  /^KAFKA_(JMX_\w+|LOG4J\w*|TOOLS_LOG4J\w*|HOME|VERSION|SCALA_VERSION)$/,
  /^KAFKA_(\w+_)?SERVICE_(HOST|PORT(_\w+)?)$/,
  /^KAFKA_(\w+_)?PORT_\d+_(TCP|UDP|SCTP)(_\w+)?$/,
];

function isUnrelated(variable: string, value: string): boolean {
  const isServicePort = /^KAFKA_(\w+_)?PORT$/.test(variable) && value.includes("://");
  return isServicePort || UNRELATED.some((pattern) => pattern.test(variable));
}
