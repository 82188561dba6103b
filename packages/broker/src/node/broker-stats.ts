import { TopicTraffics } from "../metrics/index.ts";
import type { ReplicaStats, RequestCounts } from "../partitions/index.ts";
import { WindowedRate } from "../requests/index.ts";

/** Kafka's default for the replication byte rates. */
const REPLICATION_WINDOWS = { count: 11, sizeMs: 1000 };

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
  /** Failed SASL authentications, by listener name. */
  readonly failedAuthentications = new Map<string, number>();
  readonly topics = new TopicTraffics();
  readonly throttled = {
    leader: new WindowedRate(REPLICATION_WINDOWS),
    follower: new WindowedRate(REPLICATION_WINDOWS),
  };
}
