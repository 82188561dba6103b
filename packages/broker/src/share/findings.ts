/** The rules for share groups that cannot make progress. */
import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import { ACCEPTS_DEAD_LETTERS } from "@chronik/kafka-protocol/internal";
import { command, createFinding, type Finding, topicArgument } from "../finding.ts";
import { isInternalTopic, type MetadataImage, SHARE_STATE_TOPIC, topicNamed } from "../metadata/index.ts";

export interface StalledDeadLetters {
  readonly group: string;
  readonly deadLetterTopic: string;
  readonly error: number;
  readonly reason: string;
}

export function describeDeadLetters({ group, deadLetterTopic: topic, error, reason }: StalledDeadLetters): Finding {
  const enable = `${ACCEPTS_DEAD_LETTERS}=true`;
  const isMissing = error === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  return createFinding("stalledDeadLetters", {
    isLocal: true,
    topic,
    message: `share group ${group} cannot write dead letters to ${topic}, so its partitions will stall: ${reason}`,
    advice:
      "resolve that, and the records are written. Resetting or deleting the group would discard them" +
      (isMissing ? ". Create the topic only if you will not restore it, because a restore needs its name" : ""),
    commands: isMissing ? [command("topics", "create", "--config", enable, ...topicArgument(topic))] : [],
  });
}

/** A share partition whose state cannot be loaded or stored. */
export interface StalledSharePartition {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
  readonly error: number;
  /** The partition of `__share_group_state` that has the state. Absent if it is unknown or not involved. */
  readonly statePartition?: number;
}

/** Reports one partition for each group and topic. */
export function checkSharePartitions(stalled: readonly StalledSharePartition[], image: MetadataImage): Finding[] {
  const findings = new Map<string, Finding>();
  for (const each of [...stalled].sort((a, b) => b.partition - a.partition)) {
    const topic = image.topics.get(each.topicId)?.name;
    if (topic === undefined) continue;
    const { reason, advice } = explainStall(each, image);
    const message = `share group ${each.groupId} cannot consume ${topic}-${each.partition}: ${reason}`;
    findings.set(
      `${topic} ${each.groupId}`,
      createFinding("stalledSharePartition", { isLocal: true, topic, message, advice }),
    );
  }
  return [...findings.values()];
}

function explainStall(
  { error, statePartition }: StalledSharePartition,
  image: MetadataImage,
): { readonly reason: string; readonly advice: string } {
  if (error === errorCodes.CORRUPT_MESSAGE) {
    return {
      reason: "a batch cannot be decoded during the search for its start offset",
      advice: "set the group's share.auto.offset.reset to earliest or latest, or reset its offsets",
    };
  }
  if (error === errorCodes.MESSAGE_TOO_LARGE) {
    return {
      reason: "its delivery state is too large to be stored",
      advice: `lower the group's limit of record locks, and check max.message.bytes of ${SHARE_STATE_TOPIC}`,
    };
  }
  const stateTopic = topicNamed(image, SHARE_STATE_TOPIC);
  if (stateTopic !== undefined && !isInternalTopic(stateTopic)) {
    return {
      reason: `a client has created a topic with the reserved name ${SHARE_STATE_TOPIC}`,
      advice: "copy any data that you need from that topic, and delete it",
    };
  }
  const stored = stateTopic?.partitions[statePartition ?? -1];
  if (stored === undefined) {
    return { reason: `${SHARE_STATE_TOPIC} has not been created`, advice: "see the reason in the logs of the nodes" };
  }
  const name = `${SHARE_STATE_TOPIC}-${stored.partition}`;
  return {
    reason: `its state in ${name} is unavailable (${errorInfo(error)?.name ?? error})`,
    advice: `check the log of node ${stored.leader}, which leads ${name}, and that the other nodes can reach it`,
  };
}
