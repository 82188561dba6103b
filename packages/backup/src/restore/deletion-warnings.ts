/** Describes what the restore of a cluster does with deleted topics, and what that means for scheduled jobs. */
import { scheduleTarget, type TopicImage, topicNamed } from "@chronik/broker/internal";
import { timeText } from "../bucket/catalog.ts";
import { describeTopic, type RestorePlan } from "./plan.ts";
import { isFinalPointOf } from "./revived-topics.ts";

/** Returns a warning for each topic that returns or is left out, and for the jobs that may be missing or repeated. */
export function deletionWarnings(plan: RestorePlan): string[] {
  const { point, image, topics, displaced, deleted, purged } = plan;
  const leftOut = (name: string, timeMs: number) =>
    topicNamed(image, name) === undefined
      ? `topic ${name} was deleted at ${timeText(timeMs)}, and is left out`
      : `another topic named ${name}, not the one that is restored, was deleted at ${timeText(timeMs)}, and is left out`;
  const advice = "to get it, restore another cluster with";
  return [
    ...topics.flatMap((topic) => {
      if (topic.deleted === undefined) return [];
      const state = isFinalPointOf(point, topic)
        ? "is restored as it was then"
        : "is restored, but may lack its last records, because this is not its final point";
      return `topic ${topic.name} was deleted at ${timeText(topic.deleted.timeMs)}, and ${state}`;
    }),
    ...displaced.map(
      (topic) =>
        `the later topic ${topic.name}, which was created after that deletion, is left out; ${advice} ` +
        optionsFor(plan, topic),
    ),
    ...deleted.map((topic) => `${leftOut(topic.name, topic.deleted!.timeMs)}; ${advice} ${optionsFor(plan, topic)}`),
    ...purged.map(
      ({ name, timeMs }) =>
        `${leftOut(name, timeMs)}, because its final point precedes this one; ${advice} --at ${timeText(timeMs)}`,
    ),
    ...topics.flatMap((topic) => scheduleWarnings(plan, topic)),
  ];
}

/** Returns the options that restore a topic which the point has, but the plan leaves out. */
function optionsFor({ name, point }: RestorePlan, topic: TopicImage): string {
  const isFinal = isFinalPointOf(point, topic);
  const at = `--at ${timeText(topic.deleted?.timeMs ?? name.timeMs)}`;
  if (topic.deleted !== undefined && !isFinal) return `${at}, if chronik backup list --deleted has that time`;
  return name.isComplete ? at : `${at} --allow-partial`;
}

/** A schedule topic is restored as of the point, even if its target is a topic that had been deleted by then. */
function scheduleWarnings(plan: RestorePlan, schedule: TopicImage): string[] {
  const { point } = plan;
  const target = topicNamed(plan.image, scheduleTarget(schedule.configs) ?? "");
  if (target === undefined) return [];
  const endMs = ({ deleted }: Pick<TopicImage, "deleted">) => deleted?.timeMs ?? Number.POSITIVE_INFINITY;
  const missing = (options: string) =>
    `jobs that ${schedule.name} has delivered to a later topic ${target.name} are in neither of the restored topics; ` +
    `to get them, restore another cluster with ${options}`;
  // A schedule topic that was deleted before its target cannot have delivered to a later one.
  const isLater = (name: string, timeMs: number) =>
    name === target.name && timeMs > endMs(target) && endMs(schedule) > endMs(target);
  const receivers = [...plan.displaced, ...plan.deleted].filter(
    (topic) => isLater(topic.name, endMs(topic)) && describeTopic(point, topic).offsets > 0,
  );
  const purged = plan.purged.filter(({ name, timeMs }) => isLater(name, timeMs));
  const mayBeOlder = schedule.deleted === undefined ? !plan.name.isComplete : !isFinalPointOf(point, schedule);
  return [
    ...receivers.map((topic) => missing(optionsFor(plan, topic))),
    ...purged.map(({ timeMs }) => missing(`--at ${timeText(timeMs)}`)),
    ...(mayBeOlder ? [`${schedule.name} may be older than its target ${target.name}, so jobs may run again`] : []),
  ];
}
