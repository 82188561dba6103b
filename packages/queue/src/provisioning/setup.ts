/** Applies the options of `setup`. Unlike a first use, it fails if the cluster rejects one of them. */
import { ClientError, type Cluster, checkShareSupport, OFFSET_RESET } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { ACCEPTS_DEAD_LETTERS, DEAD_LETTER_TOPIC, defaultDeadLetterTopic } from "@chronik/kafka-protocol/internal";
import { checkInteger, checkText, INT32_MAX, invalid } from "../arguments.ts";
import { checkOptionNames, SETUP_OPTIONS } from "../option-names.ts";
import type { BackoffOptions, SetupOptions } from "../types.ts";
import { warn } from "../warnings.ts";
import { checkCompaction, checkDeadLetterCompaction } from "./compaction.ts";
import { configure, isInvalidConfig, readGroupConfigs, rejectionOf } from "./configs.ts";
import { COPY_HEADERS, COPY_RECORD, copyHeaders, declareGroup, queuesOf, skipAbortedJobs } from "./group.ts";
import { inheritSettings } from "./inherited-settings.ts";
import { adoptLayout } from "./layout.ts";
import { checkOutcomeLimits, setUpOutcomeTopic } from "./outcome-topic.ts";
import { RETENTION_RISK, type Readiness } from "./readiness.ts";
import {
  addDeadLetterTopic,
  addQueueTopic,
  addScheduleTopic,
  checkPrefix,
  declareTopic,
  enableScheduling,
  lacksDeadLetters,
} from "./topics.ts";

type GroupConfigs = ReadonlyMap<string, string | null>;

/** Selects the cluster's default for `partitions` and `replicationFactor`. */
const CLUSTER_DEFAULT = -1;
const BACKOFF_MODE = "share.release.backoff.mode";
const BACKOFF_DELAY = "share.release.backoff.ms";
const BACKOFF_MAX = "share.release.backoff.max.ms";

const NO_DEAD_LETTERS_ADVICE =
  "the cluster does not support dead letters; to discard failed jobs, pass deadLetterTopic: false to setup()";
const LIMIT_ADVICE: readonly (readonly [brokerMessage: RegExp, advice: string])[] = [
  [/unknown.*backoff/i, "Apache Kafka does not support backoff"],
  [
    /backoff\.(max\.)?ms=\d+ must be/,
    "for a longer backoff, use new Queue(topic, { brokers, defaultJobOptions: { backoff } })",
  ],
  [
    /delivery\.count\.limit/,
    "by default, brokers allow 2 to 10; " +
      "for other limits, use new Queue(topic, { brokers, defaultJobOptions: { attempts } })",
  ],
];

export interface CheckedSetupOptions extends SetupOptions {
  readonly group: string;
  readonly backoff: BackoffOptions | false | undefined;
}

/**
 * The broker checks the group's settings. It receives them as text, so numeric strings work, and null resets one.
 *
 * @throws TypeError
 */
export function checkSetupOptions(options: SetupOptions, topic: string, usualGroup: string): CheckedSetupOptions {
  checkOptionNames("setup(options)", options, SETUP_OPTIONS);
  const { group = usualGroup, attempts, lockDuration, deadLetterTopic } = options;
  if (deadLetterTopic) checkText("deadLetterTopic", deadLetterTopic);
  if (deadLetterTopic === topic) throw invalid("deadLetterTopic", "another topic than the queue's own", topic);
  return {
    group: checkText("group", group),
    partitions: checkCount("partitions", options.partitions, INT32_MAX),
    replicationFactor: checkCount("replicationFactor", options.replicationFactor, 2 ** 15 - 1),
    attempts,
    lockDuration,
    deadLetterTopic,
    backoff: checkBackoff(options.backoff),
    outcomes: options.outcomes === undefined ? undefined : checkOutcomeLimits(options.outcomes),
  };
}

/** Returns undefined for the cluster's default. */
function checkCount(what: string, value: unknown, max: number): number | undefined {
  const count = typeof value === "string" && /^-?\d+$/.test(value) ? Number(value) : (value ?? CLUSTER_DEFAULT);
  return count === CLUSTER_DEFAULT ? undefined : checkInteger(what, count, 1, max);
}

/** Unlike the backoff of a job, that of a group may omit `delay` to keep its current value. */
function checkBackoff(backoff: SetupOptions["backoff"]): CheckedSetupOptions["backoff"] {
  if (backoff === undefined || backoff === false) return backoff;
  if (typeof backoff === "number") return { type: "fixed", delay: backoff };
  checkOptionNames("backoff", backoff, ["type", "delay", "maxDelay", "jitter"]);
  if ((backoff.jitter ?? 0) !== 0) {
    const advice = "use new Queue(topic, { brokers, defaultJobOptions: { backoff } })";
    throw new TypeError(`the backoff of setup() has no jitter, because the broker applies it; ${advice}`);
  }
  if (backoff.type === undefined) throw invalid("backoff.type", '"fixed" or "exponential"', backoff.type);
  return { type: backoff.type, delay: backoff.delay, maxDelay: backoff.maxDelay };
}

/** Can be repeated, and can run concurrently in several processes. */
export async function setUp(cluster: Cluster, topic: string, options: CheckedSetupOptions): Promise<Readiness> {
  const { group } = options;
  const resource = { type: "group", name: group } as const;
  await checkShareSupport(cluster);
  const current = await readGroupConfigs(cluster, group);
  // The empty value is the choice to discard failed jobs.
  const deadLetterTopic =
    (options.deadLetterTopic ?? current.get(DEAD_LETTER_TOPIC) ?? defaultDeadLetterTopic(topic)) || "";
  const settings = groupSettings(options, current);
  const others = queuesOf(current).filter((name) => name !== topic);
  if (others.length > 0) checkSharedDeadLetters(options, deadLetterTopic, current, others);
  // First, because a worker that is already waiting for the topic fixes the group's start offsets when it appears.
  if (!current.has(OFFSET_RESET)) await configure(cluster, resource, { [OFFSET_RESET]: "earliest" });
  if (deadLetterTopic && deadLetterTopic !== current.get(DEAD_LETTER_TOPIC))
    await checkPrefix(cluster, deadLetterTopic);

  const inherited = await inheritSettings(cluster, topic, options.replicationFactor);
  let scheduleProblem = await rejectionOf(cluster, addScheduleTopic(cluster, topic, inherited));
  const outcome = await addQueueTopic(cluster, topic, options, scheduleProblem === null);
  if (outcome === "existing") await adoptLayout(cluster, topic, options);
  if (deadLetterTopic) {
    await addDeadLetterTopic(cluster, deadLetterTopic, inherited);
    const accepting = configure(cluster, { type: "topic", name: deadLetterTopic }, { [ACCEPTS_DEAD_LETTERS]: true });
    await accepting.catch((error) => Promise.reject(withAdvice(error)));
    await checkDeadLetterCompaction(cluster, deadLetterTopic);
  }

  await configure(cluster, resource, settings).catch((error) => Promise.reject(withAdvice(error)));
  const changed = Object.keys(settings).filter((name) => differs(settings[name], current.get(name)));
  if (others.length > 0 && changed.length > 0)
    warn(
      `setup() of ${topic} has changed ${changed.join(", ")} of group ${group}, and so for ${others.join(", ")} too`,
    );
  // Without a name, each queue of a shared group has its own default, which a name would replace.
  const keepsDefaults = others.length > 0 && !current.has(DEAD_LETTER_TOPIC);
  if (!keepsDefaults) await setDeadLetterTopic(cluster, group, deadLetterTopic, current);

  scheduleProblem ??= await rejectionOf(cluster, enableScheduling(cluster, topic));
  await checkCompaction(cluster, topic);
  if (options.outcomes) await setUpOutcomeTopic(cluster, topic, options.outcomes, options.replicationFactor);
  const hasQueues = outcome === "existing" ? await declareTopic(cluster, topic) : outcome === "declared";
  if (!hasQueues) {
    await skipAbortedJobs(cluster, group);
    return { scheduleProblem, risks: [RETENTION_RISK] };
  }
  // Declaring the default group would keep all records for it, even if the workers use another group.
  const isDeclared = queuesOf(current).includes(topic) || (group === topic && others.length === 0);
  if (!isDeclared) await declareGroup(cluster, { topic, group });
  return { scheduleProblem, risks: [] };
}

/** Returns the values to set, null for those to delete, and undefined for those to keep. */
function groupSettings(options: CheckedSetupOptions, current: GroupConfigs): Record<string, unknown> {
  const backoff = options.backoff || undefined;
  // The maximum of an earlier delay could cap or contradict a new one.
  const replacesMax =
    backoff?.delay !== undefined &&
    backoff.maxDelay === undefined &&
    String(backoff.delay) !== current.get(BACKOFF_DELAY);
  // Only an existing value is deleted, because a broker without the feature rejects the name.
  const unset = (name: string) => (current.has(name) ? null : undefined);
  return {
    "share.delivery.count.limit": options.attempts,
    "share.record.lock.duration.ms": options.lockDuration,
    [BACKOFF_MODE]: options.backoff === false ? unset(BACKOFF_MODE) : backoff?.type,
    [BACKOFF_DELAY]: backoff?.delay,
    [BACKOFF_MAX]: replacesMax ? unset(BACKOFF_MAX) : backoff?.maxDelay,
  };
}

function differs(value: unknown, current: string | null | undefined): boolean {
  return value !== undefined && (value === null ? null : String(value)) !== (current ?? null);
}

/** Only a group's current dead-letter topic is read, so a change would hide the dead letters of its other queues. */
function checkSharedDeadLetters(
  { group, deadLetterTopic: chosen }: CheckedSetupOptions,
  wanted: string,
  current: GroupConfigs,
  others: readonly string[],
): void {
  if ((chosen ?? null) === null || wanted === current.get(DEAD_LETTER_TOPIC)) return;
  const problem = `group ${group} also serves ${others.join(", ")}, whose dead-letter topic setup() would change`;
  const advice = `use a group for each queue, or chronik configs set --group ${group} ${DEAD_LETTER_TOPIC}=${wanted}`;
  throw new ClientError("REFUSED", `${problem}; ${advice}`);
}

async function setDeadLetterTopic(cluster: Cluster, group: string, name: string, current: GroupConfigs): Promise<void> {
  const values = { [DEAD_LETTER_TOPIC]: name, [COPY_RECORD]: name === "" ? undefined : true };
  await configure(cluster, { type: "group", name: group }, values).catch((error) => {
    // Apache Kafka 4.2 does not know the setting, and discards failed jobs anyway.
    if (name !== "" || current.has(DEAD_LETTER_TOPIC) || !isInvalidConfig(error)) throw error;
  });
  if (name !== "" && !current.has(COPY_HEADERS)) await copyHeaders(cluster, group);
}

/** Names the alternative to a setting that the broker has rejected. */
function withAdvice(error: unknown): unknown {
  if (!isInvalidConfig(error)) return error;
  const advice = lacksDeadLetters(error.message)
    ? NO_DEAD_LETTERS_ADVICE
    : LIMIT_ADVICE.find(([pattern]) => pattern.test(error.message))?.[1];
  if (advice === undefined) return error;
  return new ClientError("REFUSED", `${error.message}; ${advice}`, { kafkaCode: errorCodes.INVALID_CONFIG });
}
