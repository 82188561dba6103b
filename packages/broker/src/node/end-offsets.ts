import type { ShareOffsetSources } from "../groups/index.ts";
import type { ReplicaServices } from "../partitions/index.ts";
import { RemotePartitions } from "./telemetry/remote-partitions.ts";

/** Returns a function that gets the high watermarks of partitions from their leaders, on this node or on others. */
export function endOffsetsReader({
  replicas,
  image,
  ports,
  addressOf,
}: ReplicaServices): ShareOffsetSources["endOffsets"] {
  return (keys, done) => {
    const remote = new RemotePartitions();
    const endOffsetOf = ({ topicId, partition }: (typeof keys)[number]) => {
      const replica = replicas.partition(topicId, partition);
      return (replica?.leadingEpoch === undefined ? remote.offsets(topicId, partition) : replica)?.highWatermark;
    };
    // The first lookup registers the partitions that other nodes lead.
    for (const key of keys) endOffsetOf(key);
    remote.ask({ image: image(), addressOf, network: ports.network }, () => done(endOffsetOf));
  };
}
