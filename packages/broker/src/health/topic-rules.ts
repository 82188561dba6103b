/** The rules that follow from a topic's metadata. Each reports at most one finding per topic. */

import { THROTTLE_MARKER } from "@chronik/kafka-protocol/internal";
import { ownTopicConfig } from "../config/index.ts";
import { command, createFinding, type Finding, topicArgument } from "../finding.ts";
import {
  countMachines,
  isCordoned,
  type MetadataImage,
  NO_COMPLETE_DIRECTORY,
  NO_LEADER,
  type PartitionImage,
  type TopicImage,
} from "../metadata/index.ts";
import { configuredLimits } from "../partitions/index.ts";
import {
  type ConfiguredDurability,
  checkSingleCopy,
  checkStateMinIsr,
  checkUncleanElections,
} from "./durability-rules.ts";

const SIDES = ["leader", "follower"] as const;

/** Returns a function that checks one topic of the image. */
export function topicRules(image: MetadataImage, configured: ConfiguredDurability): (topic: TopicImage) => Finding[] {
  const machines = countMachines([...image.nodes.values()].filter(({ nodeId }) => !isCordoned(image, nodeId)));
  const rates = configuredLimits(image);
  return (topic) =>
    [
      checkInSync(topic, image),
      checkLostReplicas(topic),
      checkReplicaCount(topic, machines),
      checkThrottles(topic, rates),
      checkSingleCopy(topic, image, configured, machines),
      checkStateMinIsr(topic, configured),
      checkUncleanElections(topic, image, configured),
    ].filter((finding) => finding !== null);
}

/**
 * A replica that a move is still copying takes no redundancy away. It counts only if its node is down, because that is
 * how a client learns that a down node may have a replica of a hidden topic.
 */
function checkInSync({ name, partitions }: TopicImage, { nodes }: MetadataImage): Finding | null {
  const isInSync = ({ leader, isr, replicas, reassignment }: PartitionImage) => {
    const isCopying = (node: number) => reassignment?.adding.includes(node) && nodes.get(node)?.fenced === false;
    return leader !== NO_LEADER && replicas.every((node) => isr.includes(node) || isCopying(node));
  };
  if (partitions.every(isInSync)) return null;
  return createFinding("outOfSync", {
    topic: name,
    message: `topic ${name} has offline or under-replicated partitions`,
    advice: "start the nodes that are down, and wait for their replicas to catch up",
  });
}

/** Reports partitions that stay offline until the operator restores a data directory or accepts the loss. */
function checkLostReplicas({ name, partitions }: TopicImage): Finding | null {
  const lost = partitions.filter(
    ({ awaitsDirectoryId: id, unclean }) => id !== undefined && !(id === NO_COMPLETE_DIRECTORY && unclean?.requested),
  );
  if (lost.length === 0) return null;
  const { partition, isr, awaitsDirectoryId } = lost[0]!;
  const others = lost.length > 1 ? ` (the first of ${lost.length} such partitions of the topic)` : "";
  const commands = [command("partitions", "elect", "--unclean", ...topicArgument(name), partition)];
  if (awaitsDirectoryId === NO_COMPLETE_DIRECTORY) {
    const message = `${name}-${partition} is offline because an unclean election has not found a leader${others}`;
    const advice = "start all of its replicas, repair one if all are quarantined, and repeat the election";
    return createFinding("lostReplica", { topic: name, message, advice, commands });
  }
  return createFinding("lostReplica", {
    topic: name,
    message:
      `${name}-${partition} is offline because its only in-sync replica, on node ${isr[0]}, returned without some ` +
      `or all of its data${others}`,
    advice:
      "if the node started on a wrong or unmounted disk, restart it on its original data directory. Otherwise run " +
      "an unclean election. It continues with the longest remaining log, which may lack records or be empty. That " +
      "includes a log which the node has rebuilt after a corrupt journal",
    commands,
  });
}

/** Reports partitions that have not grown to their replication factor although there are machines for it. */
function checkReplicaCount({ name, partitions }: TopicImage, machines: number): Finding | null {
  const present = ({ replicas, reassignment }: PartitionImage) => replicas.length - (reassignment?.adding.length ?? 0);
  const short = partitions.find((each) => present(each) < Math.min(each.replicasWanted ?? 0, machines));
  if (short === undefined) return null;
  return createFinding("missingReplicas", {
    topic: name,
    message: `${name}-${short.partition} has ${present(short)} of its ${short.replicasWanted} replicas`,
    advice: short.reassignment?.adding.length
      ? "a move is adding replicas, which count once it is complete; follow its progress"
      : "replicas are added automatically on nodes that are up and have free disk space; follow their progress",
    commands: [command("partitions", "moves")],
  });
}

/** A throttle without a move slows down only the replicas that catch up after a failure. */
function checkThrottles(topic: TopicImage, rates: ReturnType<typeof configuredLimits>): Finding | null {
  const { name, configs, partitions } = topic;
  if (rates.leader.size + rates.follower.size === 0) return null;
  if (partitions.some(({ reassignment }) => reassignment !== undefined)) return null;
  const lists = SIDES.flatMap((side) => {
    const config = `${side}.replication.throttled.replicas` as const;
    const entries = ownTopicConfig(config, configs) ?? [];
    const pairs = entries.map((entry) => entry.split(":").map(Number) as [partition: number, node: number]);
    const isForAll = entries.includes("*");
    const applies = isForAll
      ? rates[side].size > 0
      : pairs.some(([partition, node]) => partitions[partition]?.replicas.includes(node) && rates[side].has(node));
    return applies ? [{ config, isForAll, isMarked: pairs.some(([partition]) => partition >= THROTTLE_MARKER) }] : [];
  });
  if (lists.length === 0) return null;
  // No tool writes `*` for a move, so it is the operator's policy.
  const leftover = lists.filter(({ isForAll }) => !isForAll);
  const isProblem = leftover.length > 0;
  const names = (isProblem ? leftover : lists).map(({ config }) => config);
  return createFinding("throttle", {
    isProblem,
    topic: name,
    message: `topic ${name} has a ${isProblem ? "leftover" : "permanent"} replication throttle, which slows recovery`,
    advice: isProblem ? "no move of the topic is in progress, so remove the throttle" : "remove it if it is unintended",
    commands: [
      // Unlike deleting the lists, this also removes the rates that the move had set on the nodes.
      lists.some(({ isMarked }) => isMarked)
        ? cancelCommand(name)
        : command("configs", "delete", "--topic", name, ...names),
    ],
  });
}

export function cancelCommand(topic: string, ...partitions: readonly number[]): ReturnType<typeof command> {
  return command("partitions", "cancel", ...topicArgument(topic), ...partitions);
}
