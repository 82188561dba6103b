/** Creates a queue's outcome topic, and sets its limits. */
import { ClientError, type Cluster, configItems, outcomeTopicOf } from "@chronik/client";
import { checkDuration, checkInteger } from "../arguments.ts";
import { checkOptionNames } from "../option-names.ts";
import type { OutcomeLimits } from "../outcomes/types.ts";
import { configure, readSettings, type Settings } from "./configs.ts";
import { inheritSettings } from "./inherited-settings.ts";
import { addIfMissing, notVisible } from "./topics.ts";

const MIB = 1024 * 1024;
const DEFAULT_LIMITS = { maxAge: 86_400_000, maxBytes: 64 * MIB } as const;
/** Retention deletes whole segments, so each one covers only this share of a limit. */
const SEGMENT_SHARE = 1 / 8;
const POLICY = { name: "cleanup.policy", value: "compact,delete" };

/** @throws TypeError */
export function checkOutcomeLimits(limits: OutcomeLimits): OutcomeLimits {
  checkOptionNames("outcomes", limits, ["maxAge", "maxBytes"]);
  const { maxAge, maxBytes } = limits;
  const bytesMin = MIB / SEGMENT_SHARE;
  return {
    ...(maxAge !== undefined && { maxAge: checkDuration("outcomes.maxAge", maxAge, 1000) }),
    ...(maxBytes !== undefined && { maxBytes: checkInteger("outcomes.maxBytes", maxBytes, bytesMin) }),
  };
}

/**
 * Creates the topic if it is missing. One whose settings the client may not read is presumably in place.
 *
 * @throws ClientError
 */
export async function prepareOutcomeTopic(cluster: Cluster, topic: string): Promise<void> {
  const settings = await readOutcomeSettings(cluster, topic);
  if (settings.status === "missing") await addOutcomeTopic(cluster, topic, {}, undefined);
  if (settings.status === "found") checkKind(topic, settings);
}

/** @throws ClientError if another kind of topic has the name. */
export async function checkOutcomeTopic(cluster: Cluster, topic: string): Promise<void> {
  const settings = await readOutcomeSettings(cluster, topic);
  if (settings.status === "found") checkKind(topic, settings);
}

/** Returns whether an existing topic with the name holds outcomes, or null if the client may not read its settings. */
export async function isOutcomeTopic(cluster: Cluster, topic: string): Promise<boolean | null> {
  const settings = await readOutcomeSettings(cluster, topic);
  if (settings.status === "missing") throw new ClientError("NOT_NOW", `a node does not know ${outcomeTopicOf(topic)}`);
  return settings.status === "denied" ? null : hasOutcomePolicy(settings);
}

/** Creates the topic, or changes its limits. @throws ClientError */
export async function setUpOutcomeTopic(
  cluster: Cluster,
  topic: string,
  limits: OutcomeLimits,
  replicationFactor: number | undefined,
): Promise<void> {
  if (await addOutcomeTopic(cluster, topic, limits, replicationFactor)) return;
  await configure(cluster, { type: "topic", name: outcomeTopicOf(topic) }, configsOf(limits));
}

/** Returns false if the outcome topic exists. */
async function addOutcomeTopic(
  cluster: Cluster,
  topic: string,
  limits: OutcomeLimits,
  replicationFactor: number | undefined,
): Promise<boolean> {
  const name = outcomeTopicOf(topic);
  const inherited = await inheritSettings(cluster, topic, replicationFactor);
  const own = Object.entries(configsOf({ ...DEFAULT_LIMITS, ...limits }));
  const configs = [POLICY, ...inherited.configs, ...own.map(([name, value]) => ({ name, value: String(value) }))];
  if (await addIfMissing(cluster, { name, partitions: 1, ...inherited, configs })) return true;
  const settings = await readOutcomeSettings(cluster, topic);
  if (settings.status === "missing") throw notVisible(name);
  if (settings.status === "denied") throw new ClientError("REFUSED", `checking topic ${name} needs DescribeConfigs`);
  checkKind(topic, settings);
  return false;
}

function configsOf({ maxAge, maxBytes }: OutcomeLimits): Record<string, number> {
  return {
    ...(maxAge !== undefined && {
      "retention.ms": maxAge,
      "segment.ms": Math.ceil(maxAge * SEGMENT_SHARE),
      // Compaction merges small segments, so that old outcomes would expire only with the newest one among them.
      "min.compaction.lag.ms": maxAge,
    }),
    ...(maxBytes !== undefined && {
      "retention.bytes": maxBytes,
      "segment.bytes": Math.ceil(maxBytes * SEGMENT_SHARE),
    }),
  };
}

async function readOutcomeSettings(cluster: Cluster, topic: string): Promise<Settings> {
  return (await readSettings(cluster, [{ type: "topic", name: outcomeTopicOf(topic) }]))[0]!;
}

function hasOutcomePolicy({ own }: Settings): boolean {
  const policies = configItems(own.get(POLICY.name) ?? null);
  return policies.includes("compact") && policies.includes("delete");
}

/** An application's own topic may have the name. It must get neither outcomes nor their retention. */
function checkKind(topic: string, settings: Settings): void {
  if (hasOutcomePolicy(settings)) return;
  const problem = `${outcomeTopicOf(topic)} is not an outcome topic, because its ${POLICY.name} is not ${POLICY.value}`;
  throw new ClientError("REFUSED", `${problem}; delete it if it is unused, or choose another name for the queue`);
}
