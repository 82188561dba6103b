import type { AddHandlers } from "../../security/index.ts";
import type { DiskFetches } from "../fetch/disk-fetches.ts";
import { fetchHandler } from "../fetch/fetch.ts";
import type { PartitionServices } from "../services.ts";
import { alterReplicaLogDirsHandler } from "./alter-replica-log-dirs.ts";
import { deleteRecordsHandler } from "./delete-records.ts";
import { describeOffsetGapsHandler } from "./describe-offset-gaps.ts";
import { describeProducersHandler } from "./describe-producers.ts";
import { listOffsetsHandler } from "./list-offsets.ts";
import { offsetForLeaderEpochHandler } from "./offset-for-leader-epoch.ts";

/** Adds the APIs of this node's replicas, except for Produce. */
export function addPartitionHandlers(add: AddHandlers, services: PartitionServices, disk: DiskFetches): void {
  add(fetchHandler(services, disk));
  add(listOffsetsHandler(services), offsetForLeaderEpochHandler(services), deleteRecordsHandler(services));
  add(describeProducersHandler(services), describeOffsetGapsHandler(services), alterReplicaLogDirsHandler(services));
}
