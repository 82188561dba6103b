import type { ReplicaServices } from "../partitions/index.ts";
import type { Scheduler } from "../schedule/index.ts";
import type { ShareDelivery } from "../share/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { BacklogWatch } from "./backlog-watch.ts";
import { describeQueueHandler } from "./describe-queue.ts";
import { describeBacklog } from "./findings.ts";
import { listDelayedJobsHandler, listUnfinishedJobsHandler } from "./list-jobs.ts";
import type { QueueProgress } from "./queue-progress.ts";
import { removeJobsHandler } from "./remove-jobs.ts";

interface QueueInputs {
  readonly progress: QueueProgress;
  readonly delivery: ShareDelivery;
  readonly scheduler: Scheduler;
}

export interface QueueSubsystem extends Subsystem {
  readonly backlogWatch: BacklogWatch;
}

/** Keeps the unfinished jobs of queues from expiring, reports backlogs, and lists and removes jobs. */
export function queueSubsystem(
  services: ReplicaServices,
  { progress, delivery, scheduler }: QueueInputs,
): QueueSubsystem {
  const backlogWatch = new BacklogWatch({ ...services, progress, delivery, partitions: () => services.replicas.all() });
  return {
    backlogWatch,
    addHandlers(add) {
      add(describeQueueHandler(services, { scheduler, delivery }));
      add(listDelayedJobsHandler(services, scheduler), listUnfinishedJobsHandler(services, delivery));
      add(removeJobsHandler(services, delivery));
    },
    findings: () => (services.hasLeader() ? backlogWatch.backlogs.map(describeBacklog) : []),
    whileRegistered: (lifetime) => lifetime.run(backlogWatch.watch()),
  };
}
