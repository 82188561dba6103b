import { ClientError } from "./client-error.ts";
import { type Cluster, withRetries } from "./cluster.ts";
import { within } from "./within.ts";

const TIMEOUT_MS = 3000;

/**
 * Waits until a committed metadata change is visible on all live brokers, so that the caller's next request sees it.
 * The change has already succeeded, so a broker that is slow, fails or denies the check is not an error.
 */
export async function awaitPropagation(
  cluster: Cluster,
  isVisibleOn: (broker: number) => Promise<boolean>,
): Promise<void> {
  const check = async (broker: number): Promise<void> => {
    if (!(await isVisibleOn(broker))) throw new ClientError("NOT_NOW", `node ${broker} has not applied the change`);
  };
  const tolerate = (error: unknown): void => {
    if (!(error instanceof ClientError)) throw error;
  };
  const waitFor = (broker: number) => withRetries(() => check(broker), { timeoutMs: TIMEOUT_MS }).catch(tolerate);
  const waitForAll = async () => Promise.all((await cluster.brokers()).map(waitFor));
  await within(TIMEOUT_MS, waitForAll()).catch(tolerate);
}
