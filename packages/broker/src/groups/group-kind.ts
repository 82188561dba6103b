import type { CoordinatorKind, CoordinatorPorts } from "../coordinator/index.ts";
import { OFFSETS_TOPIC } from "../metadata/index.ts";
import type { AddPartitions } from "../partitions/index.ts";
import type { Subscriptions } from "./consumer/subscriptions.ts";
import type { GroupOptions } from "./group-options.ts";
import { GroupShard } from "./group-shard.ts";
import { ShardImage } from "./shard-image.ts";
import type { ShareGroupServices } from "./share/ports.ts";
import { decodeRecord, encodeRecord, type StoredRecord } from "./stored-record.ts";

/** Plugs consumer groups into the coordinator runtime for `__consumer_offsets`. */
export function groupKind(
  ports: CoordinatorPorts,
  options: GroupOptions,
  services: { transactions: AddPartitions; subscriptions: Subscriptions; shares: ShareGroupServices },
): CoordinatorKind<StoredRecord, ShardImage, GroupShard> {
  return {
    topic: OFFSETS_TOPIC,
    things: "consumer groups",
    encode: encodeRecord,
    decode: decodeRecord,
    makeState: () => new ShardImage(),
    makeShard: ({ at, state, writer }) => new GroupShard({ at, image: state, writer, ports, options, ...services }),
    onLoaded: ({ at, state, recordCount }) => {
      if (recordCount > 0) {
        SIMULATION: globalThis.chronikSometimes?.("groups are loaded");
      }
      // Most partitions hold no groups; do not log each of them at every leader change.
      const level = recordCount > 0 ? "info" : "debug";
      const { partition, leaderEpoch } = at;
      const groupCount = state.groups.size + state.shareGroups.size;
      ports.logger[level]("groups loaded", { partition, leaderEpoch, groupCount, recordCount });
    },
    onLoadCancelled: () => {
      SIMULATION: globalThis.chronikSometimes?.("leadership is lost while groups are loaded");
    },
  };
}
