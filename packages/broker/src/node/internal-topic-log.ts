import { PartitionCoordinatorLog } from "../coordinator/runtime/coordinator-log.ts";
import type { Services } from "../handlers/services.ts";
import { topicNamed } from "../metadata/image.ts";

/** Returns a coordinator's log on the local partitions of its internal topic. */
export function internalTopicLog(
  { ports, replicas, image }: Pick<Services, "ports" | "replicas" | "image">,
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
