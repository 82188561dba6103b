import type { ReplicaServices, Scrubber } from "../partitions/index.ts";
import { authorizerOf } from "../security/index.ts";
import type { Subsystem } from "../subsystem/index.ts";
import { checkSchedule, checkScheduleSources } from "./findings.ts";
import { Scheduler } from "./scheduler.ts";
import type { ScheduleServices } from "./services.ts";

interface ScheduleInputs extends Pick<ScheduleServices, "progress" | "quotas" | "appender"> {
  readonly scrubber: Pick<Scrubber, "isCorruptAt">;
}

export interface ScheduleSubsystem extends Subsystem {
  readonly scheduler: Scheduler;
}

/** Delivers the due records of the schedule topics that this node leads. */
export function scheduleSubsystem(services: ReplicaServices, inputs: ScheduleInputs): ScheduleSubsystem {
  const { replicas, image, clusterClock } = services;
  const scheduler = new Scheduler({
    ...services,
    ...inputs,
    authorizer: authorizerOf(services),
    time: clusterClock,
    isCorruptAt: (partition, offset) => inputs.scrubber.isCorruptAt(partition, offset),
  });
  replicas.addLeadershipListener(scheduler);
  return {
    scheduler,
    onMetadata({ before, delta }) {
      for (const { topicId, name, restore } of delta.configsChanged) {
        const isRestored = restore === undefined && before.topics.get(topicId)?.restore !== undefined;
        if (isRestored) replicas.afterChanges(() => scheduler.becameLeader(name));
      }
    },
    *findings() {
      for (const schedule of scheduler.summaries()) yield* checkSchedule(schedule, image());
      yield* checkScheduleSources(image());
    },
    whileOpen: (lifetime) => lifetime.keep(scheduler),
  };
}
