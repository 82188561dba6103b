import type { Quorum, QuorumServices, RaftGroup, VerifiedClock } from "../controller/index.ts";
import type { HealthServices } from "../health/index.ts";
import type { LiveConfig, MetadataLog } from "../metadata/index.ts";
import { countMachines, LEVELS, METADATA_RULES, NO_NODE, ProducerIds, TopicCreator } from "../metadata/index.ts";
import { type PartitionServices, RecentRejections, type ReplicaManager } from "../partitions/index.ts";

/** The services of all subsystems. Each subsystem declares the part that it receives. */
export interface NodeServices extends PartitionServices, QuorumServices, HealthServices {
  readonly producerIds: ProducerIds;
}

/** Creates the services that request handlers use. */
export function makeServices(
  { ports, options, stats }: Pick<NodeServices, "ports" | "options" | "stats"> & { ports: { clock: VerifiedClock } },
  parts: {
    config: LiveConfig;
    metadata: MetadataLog;
    loop: RaftGroup;
    replicas: ReplicaManager;
    quorum: Quorum;
    health: NodeServices["health"];
    hasBackup?: boolean;
  },
): NodeServices {
  const { config, metadata, loop, replicas, quorum, health } = parts;
  const propose: NodeServices["propose"] = (command, limits, done) => metadata.propose(command, limits, done);
  return {
    options,
    config,
    ports,
    replicas,
    rejections: new RecentRejections(ports.clock),
    stats,
    quorum,
    health,
    hasBackup: parts.hasBackup === true,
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
    mayBeOutdated: () =>
      loop.basicStatus().leader === NO_NODE || metadata.image.nodes.get(options.nodeId)?.fenced !== false,
    propose,
  };
}
