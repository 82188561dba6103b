/**
 * The defaults of a node in Chronik's image, which `chronik.image.defaults` enables. They are those of the startup
 * scripts of Kafka's images, so that a Compose file works with only its image changed.
 */
import { existsSync, readdirSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { META_FILE } from "@chronik/broker/internal";
import { type PropertiesFile, readPropertiesFile, type Setting, systemErrorCode } from "@chronik/common";
import { readMounts } from "../../data-dir/mounts.ts";
import type { Environment } from "../environment.ts";
import type { NodeConfig } from "../node-config.ts";
import {
  type Container,
  dataDirFor,
  defaultDataDir,
  findKafkaData,
  findOwnData,
  findPendingImport,
  hasDataBesides,
  holdsNodeData,
  OWN_DATA_DIR,
  staleImportWarning,
} from "./volumes.ts";

export interface GivenSettings {
  readonly file: PropertiesFile;
  readonly variables: readonly Setting[];
  /** Includes the overrides. */
  readonly flags: readonly Setting[];
}

export interface ContainerSources {
  readonly file: string | undefined;
  readonly environment: Environment;
  readonly workingDir: string;
  /** Default: the mounts and the file system of this process. */
  readonly container?: Container;
}

export interface ContainerSettings {
  /** The node's file, followed by a `server.properties` that is mounted for Kafka's image. */
  readonly file: PropertiesFile;
  /** Takes precedence over the file and the variables. */
  readonly derived: readonly Setting[];
  /** The variables that `derived` stands for, and that would have no effect otherwise. */
  readonly replaced: readonly Setting[];
  /** Whether the only client listener also listens on port 9092. */
  readonly keepsDefaultPort: boolean;
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
}

const DEFAULT_PORT = 9092;
const ORIGIN = "chronik.image.defaults";
/** The id with which Apache Kafka's image formats a directory if `CLUSTER_ID` is not set. */
const DEFAULT_CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";
const BITNAMI_SCRIPTS = "/docker-entrypoint-initdb.d";
/** Kafka's images do not read these either, unless the command names them. */
const IGNORED_FILES = ["/opt/kafka/config/kraft/server.properties", "/etc/kafka/server.properties"];
/** A value above 1 shows that the node is meant to be one of several. */
const REPLICA_COUNTS = ["default.replication.factor", "offsets.topic.replication.factor"];

export function containerSettings(given: GivenSettings, sources: ContainerSources): ContainerSettings {
  const isEnabled = new Derivation(given).value(ORIGIN)?.toLowerCase() === "true";
  if (!isEnabled) {
    return { file: given.file, derived: [], replaced: [], keepsDefaultPort: false, problems: [], warnings: [] };
  }
  const container = sources.container ?? { mounts: readMounts(), root: "" };
  const file = withMountedFile(given.file, sources, container);
  const derivation = new Derivation({ ...given, file }, file.settings.slice(given.file.settings.length));
  const replaced = deriveFromAdvertisedHost(derivation);
  const keepsDefaultPort = deriveListeners(derivation, sources.environment);
  const dataDir = container.root + deriveDataDir(derivation, container, sources.workingDir);
  const isNew = !existsSync(resolve(dataDir, META_FILE)) && !holdsNodeData(dataDir);
  deriveClusterId(derivation, isNew);
  if (isNew) requireVoters(derivation);
  const { derived, problems, warnings } = derivation;
  if (existsSync(container.root + BITNAMI_SCRIPTS) && readdirSync(container.root + BITNAMI_SCRIPTS).length > 0) {
    warnings.push(`the scripts in ${BITNAMI_SCRIPTS} are not run; to create topics, set KAFKA_CREATE_TOPICS`);
  }
  const ignored = IGNORED_FILES.find((path) => existsSync(container.root + path) && path !== sources.file);
  if (ignored !== undefined) warnings.push(`${ignored} is not read; mount it at /mnt/shared/config/server.properties`);
  return { file, derived, replaced, keepsDefaultPort, problems, warnings };
}

/** Applies {@link ContainerSettings.keepsDefaultPort}, unless a flag has replaced the listener. */
export function withDefaultPort(config: NodeConfig, { keepsDefaultPort }: ContainerSettings): NodeConfig {
  const [listener] = config.clientListeners;
  const taken = [listener!.bind.port, config.raftListener.port, config.adminListener?.port];
  if (!keepsDefaultPort || listener!.bind.host === "localhost" || taken.includes(DEFAULT_PORT)) return config;
  return { ...config, clientListeners: [{ ...listener!, secondPort: DEFAULT_PORT }] };
}

class Derivation {
  readonly derived: Setting[] = [];
  readonly problems: string[] = [];
  readonly warnings: string[] = [];
  readonly given: GivenSettings;
  /** The settings that come from a file that is mounted for Kafka's image. */
  readonly mounted: readonly Setting[];

  constructor(given: GivenSettings, mounted: readonly Setting[] = []) {
    this.given = given;
    this.mounted = mounted;
  }

  /** Whether the settings were written for Kafka, which requires `process.roles`. Chronik does not. */
  get isForKafka(): boolean {
    return this.find("process.roles") !== undefined;
  }

  get hasPeers(): boolean {
    return ["voters", "bootstrap.servers"].some((name) => this.items(`controller.quorum.${name}`).length > 1);
  }

  /** Returns the effective setting of any of these names, unless it is empty. */
  find(...names: string[]): Setting | undefined {
    const { file, variables, flags } = this.given;
    for (const layer of [flags, this.derived, variables, file.settings]) {
      const setting = names.map((name) => layer.findLast((each) => each.name === name)).find(Boolean);
      if (setting !== undefined) return setting.value.trim() === "" ? undefined : setting;
    }
    return undefined;
  }

  value(name: string): string | undefined {
    return this.find(name)?.value.trim();
  }

  items(name: string): string[] {
    return (this.value(name) ?? "").split(",").flatMap((item) => item.trim() || []);
  }

  /** @param cause The setting from which the value follows, which errors then name. */
  set(name: string, value: string, cause?: Setting): void {
    this.derived.push({ ...(cause ?? { origin: ORIGIN }), name, value });
  }
}

/** Ignoring such a file would drop its listeners, and with them their authentication. */
function withMountedFile(file: PropertiesFile, sources: ContainerSources, { root }: Container): PropertiesFile {
  const bitnami = sources.environment.KAFKA_MOUNTED_CONF_DIR || "/bitnami/kafka/config";
  const path = ["/mnt/shared/config", bitnami, "/opt/bitnami/kafka/config", "/opt/kafka/config", "/etc/kafka/docker"]
    .map((directory) => resolve(root + directory, "server.properties"))
    .find((each) => !isAbsent(each));
  if (path === undefined || path === resolve(sources.workingDir, sources.file ?? "")) return file;
  const mounted = readPropertiesFile(path, sources.workingDir);
  return {
    settings: [...file.settings, ...mounted.settings],
    problems: [...file.problems, ...mounted.problems],
    warnings: [...file.warnings, ...mounted.warnings],
  };
}

/** A file in a directory that the node may not enter is not absent. Reading it then reports the problem. */
function isAbsent(path: string): boolean {
  try {
    return statSync(path, { throwIfNoEntry: false }) === undefined;
  } catch (error) {
    return systemErrorCode(error) === "ENOTDIR";
  }
}

/** Whether the node may be unable to bind the port, or needs it for another listener. */
function isReserved(port: string, derivation: Derivation): boolean {
  const others = ["controller.quorum.voters", "chronik.admin.port", "chronik.schema.registry.listener"];
  const numbers = others.flatMap((name) => derivation.value(name)?.match(/\d+/g) ?? []);
  return Number(port) < 1024 || ["9192", "9292", ...numbers].includes(port);
}

/** Applies the variables that preceded `advertised.listeners` in Kafka, and returns those that it used. */
function deriveFromAdvertisedHost(derivation: Derivation): Setting[] {
  const [host, port] = [derivation.find("advertised.host.name"), derivation.find("advertised.port")];
  const hasListeners = derivation.find("listeners") ?? derivation.find("advertised.listeners");
  if (!host?.isVariable || hasListeners) return [];
  const address = `${host.value.trim()}:${port?.value.trim() ?? DEFAULT_PORT}`;
  derivation.set("advertised.listeners", `PLAINTEXT://${address}`, host);
  return port === undefined ? [host] : [host, port];
}

/** Returns {@link ContainerSettings.keepsDefaultPort}. */
function deriveListeners(derivation: Derivation, environment: Environment): boolean {
  const nameOf = (item: string) => item.split("://")[0]!.toUpperCase();
  const controller = derivation.value("controller.listener.names")?.toUpperCase() ?? "CONTROLLER";
  const advertised = derivation.items("advertised.listeners").filter((item) => nameOf(item) !== controller);
  const hasListeners = derivation.find("listeners") !== undefined;
  // Chronik's and Bitnami's images have always served a single listener on port 9092, whichever port of the host is
  // mapped to it and advertised. The other images listen on the advertised port. A single node does both.
  const isSingle = advertised.length === 1 && nameOf(advertised[0]!) === "PLAINTEXT";
  const port = advertised[0]?.split(":").at(-1) ?? "";
  const staysOnDefault =
    isSingle && ((derivation.value("chronik.nodes") ?? "1") !== "1" || isReserved(port, derivation));
  if (!hasListeners && staysOnDefault && port !== String(DEFAULT_PORT)) {
    derivation.warnings.push(
      `the node listens on port ${DEFAULT_PORT}, but advertises ${port}; map ${port}:${DEFAULT_PORT}, or set KAFKA_LISTENERS`,
    );
  }
  if (!hasListeners && (advertised.length === 0 || staysOnDefault)) {
    derivation.set("listeners", `PLAINTEXT://:${DEFAULT_PORT}`);
  } else if (!hasListeners) {
    const onAllInterfaces = advertised.map((item) => item.replace(/:\/\/.*:/, "://:"));
    derivation.set("listeners", onAllInterfaces.join(","), derivation.find("advertised.listeners"));
  }
  const listeners = derivation.items("listeners");
  const names = listeners.map(nameOf);
  // Kafka advertises its listeners, with the container's host name, by which other containers can reach it.
  const advertisesHostName = !names.includes("PLAINTEXT") || (hasListeners && derivation.isForKafka);
  if (derivation.find("advertised.listeners") === undefined && !advertisesHostName) {
    derivation.set("advertised.listeners", `PLAINTEXT://localhost:${DEFAULT_PORT}`);
    // Bitnami's image advertises the host name here. Users of Chronik's image rely on localhost, so that stays.
    if (Object.keys(environment).some((variable) => /^(KAFKA_CFG_|ALLOW_PLAINTEXT_LISTENER$)/.test(variable))) {
      derivation.warnings.push(
        `the node advertises localhost:${DEFAULT_PORT}, which other containers cannot reach; for them, set ` +
          `KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://<service>:${DEFAULT_PORT}`,
      );
    }
  }
  // The default of confluentinc/confluent-local.
  if (names.includes("PLAINTEXT_HOST") && derivation.find("listener.security.protocol.map") === undefined) {
    derivation.set("listener.security.protocol.map", `PLAINTEXT_HOST:PLAINTEXT,${controller}:PLAINTEXT`);
  }
  // deploy/docker/healthy.mjs has the same rule.
  if (listeners.some((item) => item.endsWith(":9292")) && derivation.find("chronik.admin.port") === undefined) {
    derivation.set("chronik.admin.port", "19292");
  }
  return !hasListeners && isSingle && !staysOnDefault;
}

/** Returns the data directory. */
function deriveDataDir(derivation: Derivation, container: Container, workingDir: string): string {
  const setting = derivation.find("log.dirs", "log.dir");
  const logDir = setting && resolve(workingDir, setting.value.trim());
  if (logDir !== undefined && (derivation.given.flags.includes(setting!) || logDir.includes(","))) return logDir;
  const isMounted = derivation.mounted.includes(setting!);
  const chosen =
    logDir === undefined || (isMounted && hasDataBesides(logDir, container))
      ? defaultDataDir(container)
      : dataDirFor(logDir, container, derivation.isForKafka || isMounted);
  // An operator who names Chronik's own directory, or any in a file for Chronik, does not expect Kafka's records.
  const isDeliberate = logDir !== undefined && !isMounted && (logDir === OWN_DATA_DIR || !derivation.isForKafka);
  const nodeId = derivation.find("node.id", "broker.id")?.value.trim();
  const findProblem = (path: string) =>
    findOwnData(path, isDeliberate ? (nodeId ?? "1") : nodeId, container) ??
    (isDeliberate ? findPendingImport(path, container) : findKafkaData(path, nodeId, container));
  const choice = ("path" in chosen && findProblem(chosen.path)) || chosen;
  const prefix = `${setting?.origin ?? "data directory"}: `;
  if (!("path" in choice)) {
    const problem = "problem" in choice ? choice.problem : importAdvice(choice.kafkaData, derivation, setting);
    derivation.problems.push(prefix + problem);
    return OWN_DATA_DIR;
  }
  if (choice.warning !== undefined) derivation.warnings.push(prefix + choice.warning);
  const stale = staleImportWarning(choice.path, container);
  if (stale !== undefined) derivation.warnings.push(stale);
  if (choice.path !== logDir) derivation.set("log.dirs", choice.path, setting);
  return choice.path;
}

/** An import makes a cluster of one node, so importing each of several brokers would split the cluster. */
function importAdvice(path: string, derivation: Derivation, logDir: Setting | undefined): string {
  const removal = logDir === undefined ? "" : ` remove ${logDir.isVariable ? logDir.origin : logDir.name},`;
  const howToKeep = derivation.hasPeers
    ? 'import all brokers into one node, as in "Keep the records of several brokers" of docs/operations/compose.md'
    : `also mount a new volume at ${OWN_DATA_DIR},${removal} and run: docker compose run --rm <service> import ` +
      `${path} --data ${OWN_DATA_DIR} (docs/operations/compose.md shows how to keep the retention settings too)`;
  return (
    `${path} contains the data of Apache Kafka, which Chronik does not open in place. To keep the records, ` +
    `${howToKeep}. To start without them, mount an empty volume`
  );
}

/** Brokers that found each other through ZooKeeper have no setting that names the others. */
function requireVoters(derivation: Derivation): void {
  const hasQuorum = ["voters", "bootstrap.servers"].some((name) => derivation.find(`controller.quorum.${name}`));
  if (hasQuorum || (derivation.value("chronik.nodes") ?? "1") !== "1") return;
  const setting = REPLICA_COUNTS.map((name) => derivation.find(name)).find((each) => Number(each?.value) > 1);
  if (setting === undefined) return;
  derivation.problems.push(
    `${setting.origin}: ${setting.name}=${setting.value.trim()} needs several nodes, but this node would start a ` +
      "cluster of its own; give all nodes the same CLUSTER_ID and KAFKA_CONTROLLER_QUORUM_VOTERS, or remove this " +
      "setting for a single node",
  );
}

/** @param isNew Whether the data directory has yet to be formatted. */
function deriveClusterId(derivation: Derivation, isNew: boolean): void {
  const setting = derivation.find("cluster.id");
  // Kafka accepts Base64 with padding. In the list form of `environment`, Compose keeps the quotes around a value.
  const id = setting?.value
    .trim()
    .replace(/^(["'])(.*)\1$/, "$2")
    .replace(/=+$/, "");
  if (id !== undefined) derivation.set("cluster.id", id, setting);
  if (id !== undefined || !derivation.hasPeers || !derivation.isForKafka || !isNew) return;
  derivation.set("cluster.id", DEFAULT_CLUSTER_ID);
  derivation.warnings.push(`CLUSTER_ID is not set; using ${DEFAULT_CLUSTER_ID}, as Apache Kafka's image does`);
}
