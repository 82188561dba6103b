/** The rule for records that may have been lost. Its finding stays until an operator acknowledges the loss (ADR 51). */
import { command, createFinding, type Finding, topicArgument } from "../finding.ts";
import { isInternalTopic, type TopicImage, type UnacknowledgedLoss, unacknowledgedLoss } from "../metadata/index.ts";

/** Maximum number of partitions that a finding lists. */
const PARTITIONS_MAX = 5;

const ACKNOWLEDGE = ["partitions", "acknowledge-loss"] as const;

const KEPT_RECORDS =
  "records that other replicas or a repair still had are kept in the directories <topic>-<partition>.*-stray, " +
  "*-retained and damaged/ of the nodes, and chronik log dump --records reads them";

const GAPS = "consumers skip the gaps, and chronik backup repair has logged their offsets on the leaders";

/** The remedy for the topics that a report has no space for. */
export const FURTHER_LOSSES: Pick<Finding, "advice" | "commands"> = {
  advice: "list all partitions, and repeat the command without --dry-run to acknowledge their losses",
  commands: [command(...ACKNOWLEDGE, "--all", "--dry-run")],
};

export function hasUnacknowledgedLoss({ partitions }: TopicImage): boolean {
  return partitions.some((partition) => unacknowledgedLoss(partition) !== null);
}

/**
 * Returns one finding per topic, with the internal topics last. Several topics share one remedy, which is shown once.
 *
 * @param topics All topics for which {@link hasUnacknowledgedLoss} holds.
 */
export function describeLosses(topics: readonly TopicImage[]): Finding[] {
  const isOnlyTopic = topics.length === 1;
  const scope = isOnlyTopic ? "the loss" : "the losses, topic by topic or all at once";
  const isInternal = (topic: TopicImage) => Number(isInternalTopic(topic));
  return topics
    .toSorted((a, b) => isInternal(a) - isInternal(b) || (a.name < b.name ? -1 : 1))
    .map(({ name, partitions }) => {
      const losses = partitions.flatMap((partition) => unacknowledgedLoss(partition) ?? []);
      const areGaps = losses.every(({ isGap }) => isGap);
      const what = areGaps ? "has gaps in place of lost tiered records" : "may have lost records";
      const first = areGaps
        ? `${GAPS}. Send the records again if you can`
        : `${KEPT_RECORDS}. Save those that you need`;
      return createFinding("lostRecords", {
        // A loss from before the upgrade must not block the rolling restart, which waits for a healthy cluster.
        isProblem: losses.some(({ isOpen }) => isOpen),
        topic: name,
        message: `topic ${name} ${what} in ${listPartitions(losses)}`,
        advice: `${first}. Then acknowledge ${scope}`,
        commands: [command(...ACKNOWLEDGE, ...(isOnlyTopic ? topicArgument(name) : ["--all"]))],
      });
    });
}

function listPartitions(losses: readonly UnacknowledgedLoss[]): string {
  // Open losses come first, and then those of logs that are not empty, which most of an internal topic's are.
  const rank = ({ isOpen, firstOffset }: UnacknowledgedLoss) => (isOpen ? 0 : 2) + (firstOffset > 0 ? 0 : 1);
  const listed = losses
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, PARTITIONS_MAX)
    .sort((a, b) => a.partition - b.partition)
    .map(({ partition, firstOffset }) => `${partition} from offset ${firstOffset}`);
  const others = losses.length > listed.length ? ` and ${losses.length - listed.length} more` : "";
  return `partition${losses.length > 1 ? "s" : ""} ${listed.join(", ")}${others}`;
}
