import type { Quorum } from "../cluster/quorum/quorum.ts";
import type { RaftGroup } from "../cluster/raft/raft-group.ts";
import type { VerifiedClock } from "../cluster/time/cluster-clock.ts";
import type { Services } from "../handlers/services.ts";
import { countMachines } from "../metadata/apply/machines.ts";
import { LEVELS } from "../metadata/feature-level.ts";
import type { LiveConfig } from "../metadata/live-config.ts";
import type { MetadataLog } from "../metadata/metadata-log.ts";
import { METADATA_RULES } from "../metadata/metadata-rules.ts";
import { ProducerIds } from "../metadata/producer-ids.ts";
import { NO_NODE } from "../metadata/raft-id.ts";
import { TopicCreator } from "../metadata/topic-creator.ts";
import type { ReplicaManager } from "../partition/replica-manager.ts";

/** Creates the services that request handlers use. */
export function makeServices(
  { ports, options, stats }: Pick<Services, "ports" | "options" | "stats"> & { ports: { clock: VerifiedClock } },
  parts: {
    config: LiveConfig;
    metadata: MetadataLog;
    loop: RaftGroup;
    replicas: ReplicaManager;
    quorum: Quorum;
    health: Services["health"];
  },
): Services {
  const { config, metadata, loop, replicas, quorum, health } = parts;
  const propose: Services["propose"] = (command, limits, done) => metadata.propose(command, limits, done);
  return {
    options,
    config,
    ports,
    replicas,
    stats,
    quorum,
    health,
    metadataRules: METADATA_RULES,
    producerIds: new ProducerIds({ propose, image: () => metadata.image, clock: ports.clock, random: ports.random }),
    topics: new TopicCreator({
      random: ports.random,
      propose,
      defaults: {
        ...options,
        get topicDefaults() {
          return config.topicDefaults;
        },
      },
      cluster: () => {
        const { nodes, featureLevel } = metadata.image;
        return {
          racksCount: featureLevel >= LEVELS.operations && [...nodes.values()].some(({ rack }) => rack !== null),
          machineCount: Math.max(countMachines(nodes.values()), quorum.configuration.voters.length),
          topicsGrow: featureLevel >= LEVELS.accidents,
        };
      },
    }),
    image: () => metadata.image,
    onImage: (listener) => metadata.onChange(listener),
    syncMetadata: (done) =>
      loop.readIndex(({ ok }) =>
        ports.timers.defer(() => {
          // The entries up to the read index have been applied, but may not have been published yet.
          metadata.flush();
          done(ok);
        }),
      ),
    controllerId: () => {
      const { leader } = loop.basicStatus();
      return leader === NO_NODE ? options.nodeId : leader;
    },
    propose,
  };
}
