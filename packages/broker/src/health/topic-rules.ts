/** The rules that follow from a topic's metadata. Each reports at most one finding per topic. */
import { ownTopicConfig } from "../config/effective-topic-config.ts";
import { countMachines } from "../metadata/apply/machines.ts";
import { isCordoned } from "../metadata/cordoned-nodes.ts";
import { type MetadataImage, NO_LEADER, type PartitionImage, type TopicImage } from "../metadata/image.ts";
import { THROTTLE_MARKER } from "../partition/throttle/marker.ts";
import { configuredLimits } from "../partition/throttle/throttled-flows.ts";
import { command, type Finding, problem } from "./finding.ts";

const SIDES = ["leader", "follower"] as const;

/** Returns a function that checks one topic of the image. */
export function topicRules(image: MetadataImage): (topic: TopicImage) => Finding[] {
  const machines = countMachines([...image.nodes.values()].filter(({ nodeId }) => !isCordoned(image, nodeId)));
  const rates = configuredLimits(image);
  return (topic) =>
    [checkInSync(topic), checkReplicaCount(topic, machines), checkThrottles(topic, rates)].filter(
      (finding) => finding !== null,
    );
}

function checkInSync({ name, partitions }: TopicImage): Finding | null {
  if (partitions.every(({ leader, isr, replicas }) => leader !== NO_LEADER && isr.length === replicas.length)) {
    return null;
  }
  return problem("outOfSync", {
    topic: name,
    message: `topic ${name} has offline or under-replicated partitions`,
    advice: "start the nodes that are down, and wait for their replicas to catch up",
  });
}

/** Reports partitions that have not grown to their replication factor although there are machines for it. */
function checkReplicaCount({ name, partitions }: TopicImage, machines: number): Finding | null {
  const present = ({ replicas, reassignment }: PartitionImage) => replicas.length - (reassignment?.adding.length ?? 0);
  const short = partitions.find((each) => present(each) < Math.min(each.replicasWanted ?? 0, machines));
  if (short === undefined) return null;
  return problem("missingReplicas", {
    topic: name,
    message: `${name}-${short.partition} has ${present(short)} of its ${short.replicasWanted} replicas`,
    advice: "replicas are added automatically on nodes that are up and have free disk space; follow their progress",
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
  return problem("throttle", {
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
  return command("partitions", "cancel", ...(topic.startsWith("-") ? ["--"] : []), topic, ...partitions);
}
