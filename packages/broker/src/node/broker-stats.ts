import type { RequestCounts } from "../handlers/services.ts";
import { TopicTraffics } from "../metrics/topic-traffic.ts";
import type { ReplicaStats } from "../partition/replica-manager-options.ts";

/** Broker counters, which only increase while the process runs. Plain numbers, because they are on the hot path. */
export class BrokerStats implements RequestCounts, ReplicaStats {
  /** Records that producers appended. */
  recordsIn = 0;
  /** Bytes of the batches that producers appended. */
  bytesIn = 0;
  /** Bytes of the batches sent to consumers. */
  bytesOut = 0;
  produceRequests = 0;
  fetchRequests = 0;
  isrShrinks = 0;
  isrExpansions = 0;
  readonly topics = new TopicTraffics();
}
