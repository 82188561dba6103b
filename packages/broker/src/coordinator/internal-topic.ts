/** Connects a coordinator to its internal topic. */
import { isInternalTopic, topicNamed } from "../metadata/index.ts";
import type { PartitionServices } from "../partitions/index.ts";
import { ImageCoordinatorDirectory } from "./coordinator-directory.ts";
import { PartitionCoordinatorLog } from "./coordinator-log.ts";
import type { CoordinatorDirectory } from "./ports.ts";

interface Coordinator {
  becameLeader(partition: number, leaderEpoch: number): void;
  resigned(partition: number): void;
}

/** Returns the directory of the leaders of an internal topic. */
export function internalTopicDirectory(
  { image, topics, ports }: PartitionServices,
  topic: string,
): CoordinatorDirectory {
  return new ImageCoordinatorDirectory({ topic, image, topics, logger: ports.logger });
}

/** Notifies a coordinator when this node starts or stops leading a partition of its internal topic. */
export function followLeadership({ replicas, image }: PartitionServices, name: string, coordinator: Coordinator): void {
  replicas.addLeadershipListener({
    becameLeader(topic, partition, leaderEpoch) {
      // A client-created topic of the same name does not hold coordinator records.
      if (topic !== name || !isInternalTopic(topicNamed(image(), name) ?? { name })) return;
      coordinator.becameLeader(partition, leaderEpoch);
    },
    resigned(topic, partition) {
      if (topic === name) coordinator.resigned(partition);
    },
  });
}

/** Returns a coordinator's log on the local partitions of its internal topic. */
export function internalTopicLog(
  { ports, replicas, image }: PartitionServices,
  name: string,
  onDiskWait?: () => void,
): PartitionCoordinatorLog {
  return new PartitionCoordinatorLog({
    partition: (index) => {
      const topic = topicNamed(image(), name);
      return topic === undefined ? undefined : replicas.partition(topic.topicId, index);
    },
    nowMs: () => ports.clock.nowMs(),
    timers: ports.timers,
    ...(onDiskWait && { onDiskWait }),
  });
}
