/** The rule for job queues whose jobs are not being finished. */
import { QUEUE_ENABLE, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { command, createFinding, type Finding, topicArgument } from "../finding.ts";

/** The unfinished jobs of one group, in the partitions of a queue that this node leads. */
export interface QueueBacklog {
  readonly topic: string;
  readonly groupId: string;
  readonly count: number;
  /** This node, if others lead partitions of the queue too and report their own counts. */
  readonly partialOn: number | null;
  readonly state: "unattended" | "paused" | "working";
  /** Whether retention would have deleted one of them. */
  readonly isRetained: boolean;
}

const STATES = { unattended: "and no workers", paused: "and is paused", working: "and its workers are behind" };

/**
 * A backlog is only a note at first, because workers may run now and then. Past its retention, it can fill the disk.
 */
export function describeBacklog({ topic, groupId, count, partialOn, state, isRetained }: QueueBacklog): Finding {
  const where = partialOn === null ? "" : ` in the partitions that node ${partialOn} leads,`;
  const jobs = `${count} unfinished ${count === 1 ? "job" : "jobs"}${where}`;
  const retention = isRetained ? "; they are kept beyond the topic's retention, and use disk space" : "";
  const advice = {
    unattended:
      `start a worker, and check the names of its queue and group. If the group is no longer used, set its ` +
      `${QUEUE_TOPICS} to its other queues, or to nothing; if the topic is not a queue, set its ${QUEUE_ENABLE}=false`,
    paused: "resume the queue",
    working: "add workers, or check whether a job is stuck",
  }[state];
  return createFinding("unattendedQueue", {
    isProblem: isRetained,
    isLocal: true,
    topic,
    message: `group ${groupId} of queue ${topic} has ${jobs} ${STATES[state]}${retention}`,
    advice,
    commands: state === "paused" ? [command("queues", "resume", `--group=${groupId}`, ...topicArgument(topic))] : [],
  });
}

/** The dead letters of one group of a queue, which retention would have deleted. */
export interface KeptDeadLetters {
  /** The dead-letter topic. */
  readonly topic: string;
  readonly queue: string;
  readonly groupId: string;
}

export function describeKeptDeadLetters({ topic, queue, groupId }: KeptDeadLetters): Finding {
  return createFinding("unattendedQueue", {
    isProblem: false,
    isLocal: true,
    topic,
    message: `${topic} keeps records beyond its retention, until group ${groupId} of queue ${queue} has handled its dead letters`,
    advice: `send them back or discard them; to let them expire instead, set ${QUEUE_ENABLE}=false on ${topic}`,
    commands: [command("queues", "dead-letters", `--group=${groupId}`, ...topicArgument(queue))],
  });
}
