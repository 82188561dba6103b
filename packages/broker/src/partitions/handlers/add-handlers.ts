import type { AddHandlers } from "../../security/index.ts";
import type { DiskFetches } from "../fetch/disk-fetches.ts";
import { fetchHandler } from "../fetch/fetch.ts";
import type { AddPartitions, ScheduleIntake } from "../produce/ports.ts";
import { produceHandler } from "../produce/produce.ts";
import type { PartitionServices } from "../services.ts";
import { alterReplicaLogDirsHandler } from "./alter-replica-log-dirs.ts";
import { deleteRecordsHandler } from "./delete-records.ts";
import { describeOffsetGapsHandler } from "./describe-offset-gaps.ts";
import { describeProducersHandler } from "./describe-producers.ts";
import { listOffsetsHandler } from "./list-offsets.ts";
import { offsetForLeaderEpochHandler } from "./offset-for-leader-epoch.ts";

/**
 * Adds the APIs that read and write this node's replicas.
 *
 * @param coordinators The transaction coordinators on all nodes.
 */
export function addPartitionHandlers(
  add: AddHandlers,
  services: PartitionServices,
  {
    coordinators,
    disk,
    schedules,
  }: { readonly coordinators: AddPartitions; readonly disk: DiskFetches; readonly schedules: ScheduleIntake },
): void {
  add(produceHandler(services, coordinators, { schedules }), fetchHandler(services, disk));
  add(listOffsetsHandler(services), offsetForLeaderEpochHandler(services), deleteRecordsHandler(services));
  add(describeProducersHandler(services), describeOffsetGapsHandler(services), alterReplicaLogDirsHandler(services));
}
