import { errorCodes, fetch } from "@chronik/kafka-protocol";
import { Brokers } from "../brokers.ts";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
import { SetupError } from "../failure.ts";
import { committedFetchOf, FETCH_VERSION_MAX } from "../transactions/committed-fetch.ts";

/** The end of a partition's log on its leader. */
interface LogEnd {
  readonly topic: string;
  readonly leader: number;
  readonly offset: number;
}

/**
 * Tells a crash from a clean shutdown, whose failover is much faster. A fetch waits at the end of the leader's log: a
 * broker that hands over its leadership responds with an error, and one that is killed never responds.
 *
 * @returns A function that ends the watch, and rejects if the leader has handed over.
 */
export async function watchForHandover(
  cluster: ClusterUnderTest,
  { topic, leader, offset }: LogEnd,
): Promise<() => Promise<void>> {
  const brokers = new Brokers(cluster.access);
  const fetchError = async (maxWaitMs: number) => {
    const options = { versionMax: FETCH_VERSION_MAX, timeoutMs: 2 * cluster.waitMsMax };
    const request = committedFetchOf(topic, 0, offset, maxWaitMs);
    const { responses } = await brokers.request(cluster.address(leader), fetch, request, options);
    return responses[0]?.partitions[0]?.errorCode;
  };
  // Opens the connection, so that the next request arrives before the kill.
  await fetchError(0);
  const waiting = Promise.allSettled([fetchError(cluster.waitMsMax)]);
  return async () => {
    brokers.close();
    const [result] = await waiting;
    if (result.status === "rejected" || result.value !== errorCodes.NOT_LEADER_OR_FOLLOWER) return;
    throw new SetupError(
      `node ${leader} handed over its leadership before it exited; its kill command must use SIGKILL`,
    );
  };
}
