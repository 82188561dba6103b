import {
  awaitConfigs,
  ClientError,
  type Cluster,
  type Config,
  type ConfigChange,
  type ConfigResource,
  changeConfigs,
  configResourceName,
  findPartitions,
  readConfigs,
} from "@chronik/client";
import { readPropertiesFile, UsageError } from "@chronik/common";
import type { ConfirmFlags } from "../confirm.ts";
import { DRY_RUN, previewAndApply } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { type Columns, printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

export interface ConfigFlags extends CommandFlags, ConfirmFlags {
  readonly broker?: number;
  readonly brokerLogger?: number;
  readonly cluster?: true;
  readonly topic?: string;
  readonly group?: string;
  readonly all?: true;
  readonly file?: string;
}

type Setting = Omit<Config, "documentation">;

/** Names that look like the log level. As a setting, a broker would store them like any unknown name, to no effect. */
const LOG_LEVEL_NAME = /^(root|log(ging)?[._-]?level|log4j2?\.root.*)$/i;

const COLUMNS: Columns<Setting> = {
  NAME: ({ name }) => name,
  SOURCE: ({ source }) => source,
  VALUE: ({ value, sensitive }) => (sensitive ? "(hidden)" : (value ?? "(not set)")),
};

/** `chronik configs describe`. */
export function describeConfigsCommand(parts: readonly string[], flags: ConfigFlags, output: Output): Promise<number> {
  return withResource(flags, async (cluster, resource) => {
    const shown = (await readSettings(cluster, resource)).filter(({ name, source }) =>
      parts.length > 0 ? parts.some((part) => name.includes(part)) : flags.all || source !== "default",
    );
    printTable(output, flags, shown, COLUMNS);
    return 0;
  });
}

/** `chronik configs set`. Prints no values, because they may be secrets. */
export async function setConfigsCommand(pairs: readonly string[], flags: ConfigFlags, output: Output): Promise<number> {
  const given = [...readFile(flags.file), ...pairs.map(parseSetting)];
  const changes = [...new Map(given.map((change) => [change.name, change])).values()];
  if (changes.length === 0) throw new UsageError("specify the settings as name=value, or with --file");
  const names = changes.map(({ name }) => name);
  const level = names.find((name) => LOG_LEVEL_NAME.test(name));
  if (level !== undefined && (flags.broker !== undefined || flags.cluster)) {
    const example = `chronik configs set --broker-logger ${flags.broker ?? "<node>"} root=DEBUG`;
    throw new UsageError(`${level} is not a broker setting; change a node's log level as in ${example}`);
  }
  return withResource(flags, async (cluster, resource) => {
    const what = `${names.join(", ")} of ${configResourceName(resource)}`;
    if (flags.dryRun) {
      await changeConfigs(cluster, resource, changes, { validateOnly: true });
      printOutcome(output, flags, [`would change ${what}`, DRY_RUN], { configs: names, result: "wouldSet" });
    } else {
      await applyChanges(cluster, resource, changes);
      printOutcome(output, flags, `changed ${what}`, { configs: names, result: "set" });
    }
    return 0;
  });
}

/** `chronik configs delete`. */
export function deleteConfigsCommand(names: readonly string[], flags: ConfigFlags, output: Output): Promise<number> {
  return withResource(flags, async (cluster, resource) => {
    const owner = configResourceName(resource);
    const settings = await readSettings(cluster, resource);
    const items = [...new Set(names)].map((name) => {
      const found = settings.find((each) => each.name === name);
      if (found?.source === resource.type) return found;
      const origin = found === undefined ? "" : ` (its source is ${found.source})`;
      // Only the name is repeated, in case the argument is name=value with a secret.
      const message = `${name.split("=")[0]} is not set dynamically on ${owner}${origin}; see chronik configs describe`;
      throw new ClientError("REFUSED", message);
    });
    const changes = items.map(({ name }) => ({ name, value: null }));
    if (flags.dryRun) await changeConfigs(cluster, resource, changes, { validateOnly: true });
    const what = `${items.map(({ name }) => name).join(", ")} of ${owner}`;
    const apply = () => applyChanges(cluster, resource, changes);
    return previewAndApply({ verb: "Delete", what, items, columns: COLUMNS, apply }, flags, output);
  });
}

async function withResource(
  flags: ConfigFlags,
  work: (cluster: Cluster, resource: ConfigResource) => Promise<number>,
): Promise<number> {
  const resource = resourceOf(flags);
  return withAdminCluster(flags, async (cluster) => {
    if (resource.type === "topic") await findPartitions(cluster, resource.name);
    if ("id" in resource) {
      const brokers = [...(await cluster.brokers())].sort((a, b) => a - b);
      const message = `broker ${resource.id} is down or does not exist; the live brokers are ${brokers.join(", ")}`;
      if (!brokers.includes(resource.id)) throw new ClientError("NOT_NOW", message);
    }
    return work(cluster, resource);
  });
}

function resourceOf({ broker, brokerLogger, cluster, topic, group }: ConfigFlags): ConfigResource {
  const given: ConfigResource[] = [];
  if (broker !== undefined) given.push({ type: "broker", id: broker });
  if (brokerLogger !== undefined) given.push({ type: "brokerLogger", id: brokerLogger });
  if (cluster) given.push({ type: "cluster" });
  if (topic !== undefined) given.push({ type: "topic", name: topic });
  if (group !== undefined) given.push({ type: "group", name: group });
  if (given.length === 1) return given[0]!;
  throw new UsageError(
    "specify exactly one of --broker <node>, --broker-logger <node>, --cluster, --topic <topic> and --group <group>",
  );
}

async function readSettings(cluster: Cluster, resource: ConfigResource): Promise<Setting[]> {
  return (await readConfigs(cluster, resource)).map(({ documentation: _, ...setting }) => setting);
}

async function applyChanges(
  cluster: Cluster,
  resource: ConfigResource,
  changes: readonly ConfigChange[],
): Promise<void> {
  await changeConfigs(cluster, resource, changes);
  await awaitConfigs(cluster, resource, changes);
}

/** The error names the position instead of the text, which may be a secret. */
function parseSetting(pair: string, index: number): ConfigChange {
  const equals = pair.indexOf("=");
  if (equals < 1) throw new UsageError(`setting ${index + 1} must be name=value, with no spaces around the =`);
  return { name: pair.slice(0, equals).trim(), value: pair.slice(equals + 1) };
}

function readFile(file: string | undefined): readonly ConfigChange[] {
  if (file === undefined) return [];
  const { settings, problems, warnings } = readPropertiesFile(file, process.cwd());
  // A new secret has no earlier reading to keep.
  if (problems.length + warnings.length > 0) throw new UsageError([...problems, ...warnings].join("; "));
  return settings;
}
