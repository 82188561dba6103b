/** The rule for share groups that cannot make progress. */
import { errorCodes } from "@chronik/kafka-protocol";
import { command, type Finding, problem, topicArgument } from "../finding.ts";

export interface StalledDeadLetters {
  readonly group: string;
  readonly deadLetterTopic: string;
  readonly error: number;
  readonly reason: string;
}

export function describeDeadLetters({ group, deadLetterTopic: topic, error, reason }: StalledDeadLetters): Finding {
  const enable = "errors.deadletterqueue.group.enable=true";
  const isMissing = error === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  return problem("stalledDeadLetters", {
    isLocal: true,
    topic,
    message: `share group ${group} cannot write dead letters to ${topic}, so its partitions will stall: ${reason}`,
    advice: "resolve that, and the records are written. Resetting or deleting the group would discard them",
    commands: isMissing ? [command("topics", "create", "--config", enable, ...topicArgument(topic))] : [],
  });
}
