import { awaitsVerification, type Reassignment } from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";

const POLL_MS = 10;
const WAIT_MS_MAX = 2000;

/**
 * Calls `done` once no change awaits verification, or after a short wait within half of the timeout. Kafka removes
 * replicas before it responds, and programs with small logs, such as tests, can rely on that here too.
 */
export function awaitRemovals(
  services: Services,
  changes: readonly Reassignment[],
  timeoutMs: number,
  done: () => void,
): void {
  const { clock, timers } = services.ports;
  const deadlineMs = clock.monotonicMs() + Math.min(WAIT_MS_MAX, timeoutMs / 2);
  const isPending = ({ topicId, partition }: Reassignment): boolean => {
    const image = services.image().topics.get(topicId)?.partitions[partition];
    return image !== undefined && awaitsVerification(image);
  };
  const poll = (): void => {
    if (clock.monotonicMs() < deadlineMs && changes.some(isPending)) timers.set(POLL_MS, poll);
    else done();
  };
  poll();
}
