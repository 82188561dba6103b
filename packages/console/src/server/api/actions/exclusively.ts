import { RequestError } from "../api-request.ts";

const busy = new Set<string>();

/**
 * Runs an action that checks a precondition before it changes something, which Kafka cannot do in one step. It excludes
 * only the other actions on this node.
 *
 * @param subject What the action changes, such as "user alice".
 * @throws RequestError if another action on the subject is in progress.
 */
export async function exclusively(subject: string, action: () => Promise<void>): Promise<void> {
  if (busy.has(subject)) throw new RequestError(409, `another request is changing ${subject}; check the result first`);
  busy.add(subject);
  try {
    await action();
  } finally {
    busy.delete(subject);
  }
}
