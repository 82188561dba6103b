import { checkGroupExists, isQueuePaused, setQueuePaused } from "@chronik/client";
import { type Output, printOutcome } from "../output.ts";
import { withAdminCluster } from "../with-cluster.ts";
import { chooseQueue, nameOf, type QueueFlags, resumeCommandOf } from "./choose-queue.ts";

/** `chronik queues pause`. */
export function pauseQueue(topic: string, flags: QueueFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const queue = await chooseQueue(cluster, topic, flags);
    // `setQueuePaused` checks other groups, but accepts this one for a topic that is not a queue.
    if (queue.group === topic) await checkGroupExists(cluster, queue);
    await setQueuePaused(cluster, queue, true);
    const line = `paused ${nameOf(queue)}; resume it with ${resumeCommandOf(queue)}`;
    printOutcome(output, flags, line, { ...queue, result: "paused" });
    return 0;
  });
}

/** `chronik queues resume`. */
export function resumeQueue(topic: string, flags: QueueFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const queue = await chooseQueue(cluster, topic, flags);
    if (queue.group === topic) await checkGroupExists(cluster, queue);
    // It only words the result, because the node that responds may not have applied a recent pause yet.
    const wasPaused = await isQueuePaused(cluster, queue);
    await setQueuePaused(cluster, queue, false);
    const line = wasPaused ? `resumed ${nameOf(queue)}` : `${nameOf(queue)} was not paused`;
    printOutcome(output, flags, line, { ...queue, wasPaused, result: "resumed" });
    return 0;
  });
}
