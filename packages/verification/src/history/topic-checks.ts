import type { Anomaly, Evidence } from "./evidence.ts";
import type { AdminValue, OperationOf } from "./operation.ts";

/**
 * Checks the final set of topics.
 *
 * - lost-topic: a created topic is missing, although there was no attempt to delete it.
 * - undeleted-topic: a deleted topic still exists, although its creation was not retried. A retried creation may have
 *   reached two nodes, one of which executes it late.
 * - lost-partitions: a topic has fewer partitions than it was given, although there was no attempt to delete it.
 */
export function topics({ history, topicsAtEnd }: Evidence): Anomaly[] {
  if (topicsAtEnd === undefined) return [];
  const created = history.of("create-topic");
  const deleted = history.of("delete-topic");
  const mustExist = ({ type, topic }: OperationOf<AdminValue>) =>
    type === "ok" && !deleted.some((deletion) => deletion.topic === topic);
  const lost = created.filter((creation) => mustExist(creation) && !topicsAtEnd.has(creation.topic));
  const undeleted = deleted.filter(
    ({ type, topic, invoked }) =>
      type === "ok" &&
      topicsAtEnd.has(topic) &&
      !created.some(
        (creation) => creation.topic === topic && (creation.completed > invoked || (creation.attempts ?? 1) > 1),
      ),
  );
  const shrunk = history
    .of("grow-topic")
    .filter((growth) => mustExist(growth) && (topicsAtEnd.get(growth.topic) ?? growth.partitions) < growth.partitions);
  const anomaly = (name: string, operation: OperationOf<AdminValue>, what: string): Anomaly => ({
    name,
    detail: `${operation.topic} ${what}`,
    operations: [operation],
  });
  return [
    ...shrunk.map((each) =>
      anomaly(
        "lost-partitions",
        each,
        `was given ${each.partitions} partitions and has ${topicsAtEnd.get(each.topic)}`,
      ),
    ),
    ...lost.map((each) => anomaly("lost-topic", each, "was created but does not exist")),
    ...undeleted.map((each) => anomaly("undeleted-topic", each, "was deleted but still exists")),
  ];
}

/** lost-config: a topic ends with neither a value that was set nor any value that may have replaced it. */
export function topicConfigs({ history, configsAtEnd }: Evidence): Anomaly[] {
  if (configsAtEnd === undefined) return [];
  // A deleted topic may have been recreated by a delayed creation.
  const deleted = new Set(history.of("delete-topic").map(({ topic }) => topic));
  const alterations = history.of("alter-topic").filter(({ topic }) => !deleted.has(topic));
  const anomalies: Anomaly[] = [];
  for (const altered of alterations) {
    const { topic, config, value, type } = altered;
    const configs = configsAtEnd.get(topic);
    if (configs === undefined || type !== "ok") continue;
    const atEnd = configs.get(config);
    const mayBeLast = alterations.some(
      (other) =>
        other.topic === topic &&
        other.config === config &&
        other.value === atEnd &&
        other.type !== "fail" &&
        lastEffect(other) >= altered.invoked,
    );
    if (mayBeLast) continue;
    const detail = `${topic} was given ${config}=${value}, and has ${atEnd ?? "none"}`;
    anomalies.push({ name: "lost-config", detail, operations: [altered] });
  }
  return anomalies;
}

/** A retried request may have reached two nodes, one of which executes it late. */
function lastEffect({ completed, attempts }: OperationOf<AdminValue>): number {
  return (attempts ?? 1) > 1 ? Number.POSITIVE_INFINITY : completed;
}
