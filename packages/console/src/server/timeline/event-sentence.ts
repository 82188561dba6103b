import type { LogFields } from "@chronik/broker";
import { eventText } from "../../timeline/reported-events.ts";

/** @param node Such as `node 2`. */
type Describe = (node: string, fields: LogFields) => string;

/** By the beginning of the event's message. */
const SENTENCES: Readonly<Record<string, Describe>> = {
  "the process is starting": (node) => `${node} is starting`,
  "data directory": (node) => `${node} locked its data directory`,
  "journals recovered": (node) => `${node} opened its logs`,
  "raft message loop started": (node) => `${node} started its Raft message loop`,
  "peer receiver listens": (node) => `${node} is listening for other nodes`,
  "a controller is known": (node) => `${node} found the controller`,
  "node is registered": (node) => `${node} registered with the cluster`,
  "Kafka listener opened": (node) => `${node} started and is ready for clients`,
  "the node is stopping": (node) => `${node} is stopping`,
  "node registered after a restart": (node) => `${node} restarted`,
  "node removed from the cluster": (node) => `${node} was removed from the cluster`,
  "node fenced": (node) => `${node} went offline and was fenced`,
  "node unfenced": (node) => `${node} is online`,
  "is the controller": (node) => `${node} became the controller`,
  "no controller is known": (node) => `${node} is waiting for the election of a controller`,
  "leader changed": (node, fields) => `${node} became the leader of ${fields.topicPartition}${causeOf(fields)}`,
  "partition offline": (_, fields) => `partition ${fields.topicPartition} went offline${causeOf(fields)}`,
  "ISR shrunk": (node, fields) =>
    `${nodesOf(fields.removed, node)} left the in-sync replicas of ${fields.topicPartition}${causeOf(fields)}`,
  "ISR expanded": (node, fields) =>
    `${nodesOf(fields.added, node)} caught up and joined the in-sync replicas of ${fields.topicPartition}`,
  "replica offline": (node, fields) =>
    `the replica of ${fields.topicPartition} on ${node} went offline${causeOf(fields)}`,
  "replica online": (node, fields) => `the replica of ${fields.topicPartition} on ${node} is online again`,
  "disk full": (node) => `the disk of ${node} is full, so the node cannot accept records`,
  "the disk has free space again": (node) => `the disk of ${node} has free space again`,
  "slow disk sync": (node) => `a disk sync on ${node} was slow`,
  "the event loop stalled": (node) => `${node} paused because its event loop stalled`,
};

/** Describes an event for people. An unknown message is quoted as it is logged. */
export function eventSentence(nodeId: number | null, message: string, fields: LogFields = {}): string {
  const node = nameOf(nodeId);
  const describe = Object.entries(SENTENCES).find(([start]) => message.startsWith(start))?.[1];
  return asSentence(describe?.(node, fields) ?? `${node} reported: ${eventText(message, fields)}`);
}

/** Describes the events of a burst that were only counted. */
export function burstSentence(nodeId: number | null, message: string, count: number): string {
  const events = count === 1 ? "event" : "events";
  return asSentence(`${nameOf(nodeId)} had ${count.toLocaleString("en")} more "${message}" ${events}`);
}

function nameOf(nodeId: number | null): string {
  return nodeId === null ? "the cluster" : `node ${nodeId}`;
}

/** @param ids A comma-separated list. */
function nodesOf(ids: unknown, byDefault: string): string {
  const all = String(ids).split(",");
  return all.length === 1 ? byDefault : `nodes ${all.slice(0, -1).join(", ")} and ${all.at(-1)}`;
}

/** A reason is either a clause, or the name of an election type. */
function causeOf({ reason }: LogFields): string {
  if (typeof reason !== "string") return "";
  if (!reason.endsWith("election")) return ` because ${reason.replaceAll(", ", " and ")}`;
  return ` in ${reason.startsWith("unclean") ? "an" : "a"} ${reason}`;
}

function asSentence(text: string): string {
  return `${text[0]!.toUpperCase()}${text.slice(1)}.`;
}
