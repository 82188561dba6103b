/**
 * Deletion protection. A protected topic cannot be deleted, truncated or given more partitions, and its configuration
 * cannot be changed so that it retains less.
 *
 * The defaults of a node can change at a restart, which no check can reject. A protected topic therefore inherits no
 * retention: the topics that are protected by default have built-in values (`internal-topics.ts`), and any other topic
 * gets a copy of the defaults when its protection is enabled.
 *
 * The checks run when a command is applied, so that they cannot race with a change of the protection.
 */

import { errorCodes } from "@chronik/kafka-protocol";
import { DELETION_PROTECTION, howToUnprotect } from "@chronik/kafka-protocol/internal";
import { ownTopicConfig, type TopicConfig } from "../config/index.ts";
import type { CommandResult, CreateTopic } from "./command.ts";
import type { TopicImage } from "./image.ts";
import { builtInRetention, isInternalTopic, isProtectedByDefault } from "./internal-topics.ts";

type Topic = Pick<TopicImage, "name" | "internal" | "configs">;
type Configs = TopicImage["configs"];
type ConfigList = CreateTopic["configs"];

export function isProtected(topic: Topic): boolean {
  return ownTopicConfig(DELETION_PROTECTION, topic.configs) ?? isProtectedByDefault(topic);
}

/** Returns the error for deleting a topic or adding partitions to it, or null if the topic is not protected. */
export function checkProtection(topic: Topic, action: "delete" | "grow"): CommandResult | null {
  if (!isProtected(topic)) return null;
  const what = action === "delete" ? "it cannot be deleted" : "its partition count cannot be changed";
  // Clients already know this code for the topics of the coordinators.
  const error = isInternalTopic(topic) ? errorCodes.INVALID_REQUEST : errorCodes.POLICY_VIOLATION;
  return { error, message: explain(topic, what) };
}

/**
 * Returns the error for giving a topic the configuration `after`, or null if that is allowed. Only the protection
 * before the change counts, so that one request cannot both disable it and shorten the retention.
 *
 * @param inherited The result of {@link inheritedRetention} on the proposer.
 */
export function checkRetention(topic: Topic, after: Configs, inherited: ConfigList): CommandResult | null {
  if (!isProtected(topic)) return null;
  const builtIn = builtInRetention(topic);
  const defaults = new Map([...inherited.map(({ name, value }) => [name, value] as const), ...builtIn]);
  const present = new Map([...defaults, ...topic.configs]);
  const wanted = new Map([...defaults, ...after]);
  const reject = (name: string): CommandResult => {
    const setting = after.has(name) ? `${name}=${after.get(name)}` : `the default of ${name}`;
    return { error: errorCodes.POLICY_VIOLATION, message: explain(topic, `${setting} could delete records`) };
  };
  const policies = ownTopicConfig("cleanup.policy", present);
  // The owners of these topics expect compaction.
  const isHarmless = (policy: string) => policy === (builtIn.get("cleanup.policy") ?? "compact") && builtIn.size > 0;
  for (const policy of ownTopicConfig("cleanup.policy", wanted) ?? (["delete"] as const)) {
    if (!policies?.has(policy) && !isHarmless(policy)) return reject("cleanup.policy");
  }
  for (const name of ["retention.ms", "retention.bytes"] as const) {
    if (limitOf(ownTopicConfig(name, wanted) ?? 0) < limitOf(ownTopicConfig(name, present) ?? 0)) return reject(name);
  }
  return null;
}

/** Returns the retention that a topic without overrides has on a node. */
export function inheritedRetention({ cleanupPolicy, retentionMs, retentionBytes }: TopicConfig): ConfigList {
  return [
    { name: "cleanup.policy", value: [...cleanupPolicy].join(",") },
    { name: "retention.ms", value: String(retentionMs) },
    { name: "retention.bytes", value: String(retentionBytes) },
  ];
}

/** Returns the inherited values that the topic must store as its own because it is protected. */
export function retentionToPin(topic: Topic, inherited: ConfigList): ConfigList {
  const isEnabled = topic.configs.get(DELETION_PROTECTION)?.trim().toLowerCase() === "true";
  return isEnabled && !isProtectedByDefault(topic) ? inherited.filter(({ name }) => !topic.configs.has(name)) : [];
}

function limitOf(value: number): number {
  return value < 0 ? Number.POSITIVE_INFINITY : value;
}

function explain(topic: Topic, consequence: string): string {
  const state = isProtectedByDefault(topic) ? "is internal and protected" : "is protected";
  return `${topic.name} ${state}, and ${consequence}; ${howToUnprotect(topic.name)}`;
}
