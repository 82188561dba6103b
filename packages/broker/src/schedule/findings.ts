/** The rules for schedule topics that do not deliver their jobs in time. */
import { QUEUE_ENABLE, SCHEDULE_SOURCE } from "@chronik/kafka-protocol/internal";
import { ownTopicConfig, SCHEDULE_JOBS_MAX } from "../config/index.ts";
import { command, createFinding, type Finding, topicArgument } from "../finding.ts";
import { type MetadataImage, scheduleSource, scheduleTarget, topicNamed } from "../metadata/index.ts";

/** The due jobs that one cause keeps from being delivered. */
export interface HeldJobsHealth {
  readonly reason: string;
  readonly count: number;
  /** The principal that lacks Write on the target, if that is the cause. */
  readonly deniedPrincipal?: string;
  /** The id of the first one, if it is a repeating job. */
  readonly scheduleId?: string | undefined;
}

/** The state of a schedule topic that this node leads. */
export interface ScheduleHealth {
  readonly topic: string;
  readonly target: string;
  readonly lateMs: number;
  readonly problem: string | null;
  readonly held?: readonly HeldJobsHealth[];
  readonly isFull?: boolean;
  readonly fromTheFuture?: readonly string[];
}

const LATE_MS_MAX = 30_000;

export function* checkSchedule(schedule: ScheduleHealth, image: MetadataImage): Iterable<Finding> {
  const { topic, target, lateMs, problem: reason, held = [], fromTheFuture = [] } = schedule;
  if (fromTheFuture.length > 0) {
    yield createFinding("lateSchedule", {
      isLocal: true,
      topic: target,
      message:
        `a clock that was ahead has computed the next due time of ${fromTheFuture.length} of the repeating jobs of ` +
        `${target}, such as ${JSON.stringify(fromTheFuture[0])}`,
      advice: "check the clock of this node; if it is correct, remove those jobs and add them again",
    });
  }
  if (schedule.isFull) {
    const message = `${topic} is full, so it rejects further delayed jobs and retries`;
    const advice = `raise its ${SCHEDULE_JOBS_MAX}, or cancel jobs`;
    yield createFinding("lateSchedule", { isLocal: true, topic: target, message, advice });
  }
  // The topic's own finding says that it is unavailable until its restore is complete.
  if (topicNamed(image, target)?.restore !== undefined) return;
  if (reason === null) yield* held.map((jobs) => describeHeld(jobs, target));
  if (reason === null && (lateMs <= LATE_MS_MAX || held.length > 0)) return;
  const late = `the scheduled jobs of ${target} are up to ${Math.round(lateMs / 1000)} s late`;
  // An interrupted restore of a queue leaves this state, and creating the target would take the name that it needs.
  if (reason !== null && topicNamed(image, target) === undefined && image.backupHead !== undefined) {
    yield createFinding("lateSchedule", {
      isLocal: true,
      topic: target,
      message: `${topic} cannot deliver its jobs: topic ${target} does not exist`,
      advice:
        "if it was deleted by mistake, or its restore was interrupted, restore it. Otherwise create it with " +
        `${SCHEDULE_SOURCE}=${topic}. Deleting the schedule topic would discard the jobs`,
      commands: [command("restore", "--topic", target)],
    });
    return;
  }
  yield createFinding("lateSchedule", {
    isLocal: true,
    topic: target,
    message: reason === null ? late : `${topic} cannot deliver its jobs: ${reason}`,
    advice:
      reason === null
        ? "this is normal after many jobs were due at once; if the delay does not shrink, check the node's disk and CPU"
        : "resolve that, and the jobs are delivered. Deleting the schedule topic would discard them",
    commands: commandsFor(schedule, image),
  });
}

function describeHeld({ reason, count, deniedPrincipal, scheduleId }: HeldJobsHealth, target: string): Finding {
  const example = scheduleId === undefined ? "" : ` (the first is the repeating job ${JSON.stringify(scheduleId)})`;
  const remedy = deniedPrincipal === undefined ? "resolve that" : "allow the write, or delete the ACL that denies it";
  return createFinding("lateSchedule", {
    isLocal: true,
    topic: target,
    message: `${count} scheduled ${count === 1 ? "job" : "jobs"} of ${target} cannot be delivered, because ${reason}${example}`,
    advice: `${remedy}. Otherwise cancel the jobs, or write them again as a user who may`,
  });
}

/** A producer can create an ordinary topic automatically before a target names it as its schedule topic. */
export function* checkScheduleSources(image: MetadataImage): Iterable<Finding> {
  for (const { name, configs } of image.topics.values()) {
    const sourceName = scheduleSource(configs);
    const source = sourceName === undefined ? undefined : topicNamed(image, sourceName);
    if (sourceName !== undefined && source === undefined && ownTopicConfig(QUEUE_ENABLE, configs)) {
      yield createFinding("lateSchedule", {
        topic: name,
        message: `the schedule topic of queue ${name} was deleted, and with it the delayed and repeating jobs`,
        advice:
          "restore it from the backup with chronik restore --topic; without a backup, start a worker or call " +
          "setup(), which creates it again, and add those jobs again",
      });
    }
    if (source === undefined || scheduleTarget(source.configs) === name) continue;
    const optOut = command("configs", "delete", "--topic", name, SCHEDULE_SOURCE);
    // The schedule topic of another target works, and must not be deleted.
    if (scheduleTarget(source.configs) !== undefined) {
      const message = `${SCHEDULE_SOURCE} of ${name} names the schedule topic of another topic`;
      yield createFinding("lateSchedule", { topic: name, message, advice: "delete the setting", commands: [optOut] });
      continue;
    }
    yield createFinding("lateSchedule", {
      topic: name,
      message: `${source.name} is not a schedule topic for ${name}, so the records in it are never delivered`,
      advice:
        "copy any records that you need from it, delete it, and create it as a schedule topic; if it has another " +
        `purpose, delete ${SCHEDULE_SOURCE} from ${name}`,
    });
  }
}

function commandsFor({ topic, target }: ScheduleHealth, image: MetadataImage): Finding["commands"] {
  const setting = `${SCHEDULE_SOURCE}=${topic}`;
  const configs = topicNamed(image, target)?.configs;
  if (configs === undefined) return [command("topics", "create", "--config", setting, ...topicArgument(target))];
  // Replacing another source would stall that one.
  return scheduleSource(configs) === undefined ? [command("configs", "set", "--topic", target, setting)] : [];
}
