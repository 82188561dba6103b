import { PartitionCoordinatorLog } from "../coordinator/index.ts";
import { topicNamed } from "../metadata/index.ts";
import type { NodeServices } from "./services.ts";

/** Returns a coordinator's log on the local partitions of its internal topic. */
export function internalTopicLog(
  { ports, replicas, image }: Pick<NodeServices, "ports" | "replicas" | "image">,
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
