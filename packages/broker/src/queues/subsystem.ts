import type { RedrivePositions } from "../groups/index.ts";
import type { ReplicaServices, RetentionLimits } from "../partitions/index.ts";
import type { Scheduler } from "../schedule/index.ts";
import type { ShareDelivery } from "../share/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { BacklogWatch } from "./backlog-watch.ts";
import { DeadLetterRetention } from "./dead-letter-retention.ts";
import { describeQueueHandler } from "./describe-queue.ts";
import { describeBacklog, describeKeptDeadLetters } from "./findings.ts";
import { listDelayedJobsHandler, listUnfinishedJobsHandler } from "./list-jobs.ts";
import type { QueueProgress } from "./queue-progress.ts";
import { removeJobsHandler } from "./remove-jobs.ts";

interface QueueInputs {
  readonly progress: QueueProgress;
  readonly delivery: ShareDelivery;
  readonly scheduler: Scheduler;
  readonly readRedrivePosition: RedrivePositions["read"];
}

export interface QueueSubsystem extends Subsystem {
  readonly retentionLimits: RetentionLimits;
}

/** Keeps the unfinished jobs and dead letters of queues from expiring, reports backlogs, and lists and removes jobs. */
export function queueSubsystem(
  services: ReplicaServices,
  { progress, delivery, scheduler, readRedrivePosition }: QueueInputs,
): QueueSubsystem {
  const backlogWatch = new BacklogWatch({ ...services, progress, delivery, partitions: () => services.replicas.all() });
  const deadLetters = new DeadLetterRetention({ ...services, progress, readRedrivePosition });
  const keptDeadLetters = () => {
    const kept = [...services.replicas.all()].flatMap((partition) => deadLetters.keptIn(partition) ?? []);
    return [...new Map(kept.map((each) => [each.topic, each])).values()];
  };
  return {
    // A dead-letter topic is a queue too if it has workers.
    retentionLimits: {
      limitOf: (partition, done) =>
        deadLetters.limitOf(partition, (ofLetters) =>
          backlogWatch.limitOf(partition, (ofJobs) => done(ofLetters.offset < ofJobs.offset ? ofLetters : ofJobs)),
        ),
    },
    addHandlers(add) {
      add(describeQueueHandler(services, { scheduler, delivery }));
      add(listDelayedJobsHandler(services, scheduler), listUnfinishedJobsHandler(services, delivery));
      add(removeJobsHandler(services, delivery));
    },
    findings: () =>
      services.hasLeader()
        ? [...backlogWatch.backlogs.map(describeBacklog), ...keptDeadLetters().map(describeKeptDeadLetters)]
        : [],
    whileRegistered: (lifetime) => lifetime.run(backlogWatch.watch()),
  };
}
