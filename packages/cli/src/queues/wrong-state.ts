/** Errors for a job that exists, but is in a state for which there is another command. */
import { ClientError, type Cluster, findJob, type QueueName } from "@chronik/client";
import { nameOf } from "./choose-queue.ts";

const ADVICE = {
  delayed: "is delayed or waits for a retry, so it is not a dead letter; to run it now, use chronik queues promote",
  dead: "has failed for good, so it is not delayed; to run it again, use chronik queues redrive",
} as const;

/** Returns an error that names the right command if the job is in this state, and otherwise null. */
export async function wrongStateError(
  cluster: Cluster,
  queue: QueueName,
  id: string,
  state: keyof typeof ADVICE,
): Promise<ClientError | null> {
  // The search needs more permissions than the command, and its failure must not hide the command's own error.
  const job = await findJob(cluster, queue, id, { states: [state] }).catch(() => null);
  return job === null ? null : new ClientError("REFUSED", `job ${id} of ${nameOf(queue)} ${ADVICE[state]}`);
}
