import { errorCodes, fetch } from "@chronik/kafka-protocol";
import { Brokers, checkResponse } from "../brokers.ts";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
import { SetupError } from "../failure.ts";
import { committedFetchOf } from "../transactions/committed-fetch.ts";
import { waitFor } from "../wait-for.ts";

/**
 * The last version of Fetch that only a leader may serve. With a later one (KIP-392), Apache Kafka lets the fetch keep
 * waiting when the leader becomes a follower, and then closes the connection just as a crash does.
 */
const LEADER_ONLY_FETCH_VERSION = 10;
const POLL_MS = 50;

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
  cluster: Pick<ClusterUnderTest, "access" | "address" | "waitMsMax">,
  { topic, leader, offset }: LogEnd,
  signal: AbortSignal,
): Promise<() => Promise<void>> {
  const brokers = new Brokers(cluster.access);
  const fetchError = async (maxWaitMs: number) => {
    const options = { versionMax: LEADER_ONLY_FETCH_VERSION, timeoutMs: 2 * cluster.waitMsMax };
    const request = committedFetchOf(topic, 0, offset, maxWaitMs);
    const { responses } = await brokers.request(cluster.address(leader), fetch, request, options);
    return responses[0]!.partitions[0]!.errorCode;
  };
  // Opens the connection, so that the next request arrives before the kill. Apache Kafka names the leader of a new
  // topic before that broker has opened the log, and until then rejects a fetch with the error of a handover.
  const limits = { what: `node ${leader} to serve ${topic}`, timeoutMs: cluster.waitMsMax, pollMs: POLL_MS, signal };
  await waitFor(limits, async () => {
    checkResponse(`cannot read ${topic}`, { errorCode: await fetchError(0) });
    return true;
  }).catch((error: unknown) => {
    brokers.close();
    throw error;
  });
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
