import type {
  ClusterClock,
  ClusterServices,
  MetadataLogSubsystem,
  Quorum,
  RetentionTime,
} from "../controller/index.ts";
import { countMachines, METADATA_RULES, NO_NODE, ProducerIds, TopicCreator } from "../metadata/index.ts";
import type { NodeContext } from "../subsystem/index.ts";

interface ClusterInputs {
  readonly log: MetadataLogSubsystem;
  readonly quorum: Quorum;
  readonly clock: ClusterClock;
  readonly retentionTime: RetentionTime;
  readonly hasBackup: boolean;
}

/** Creates the services that the subsystems and their request handlers share. */
export function clusterServices(node: NodeContext, inputs: ClusterInputs): ClusterServices {
  const { log, quorum, clock, retentionTime, hasBackup } = inputs;
  const { options, config } = node;
  const { metadata, loop } = log;
  const ports = { ...node.ports, clock: retentionTime.clock };
  const image: ClusterServices["image"] = () => metadata.image;
  const propose: ClusterServices["propose"] = (command, limits, done) => metadata.propose(command, limits, done);
  const hasLeader = () => loop.basicStatus().leader !== NO_NODE;
  return {
    options,
    config,
    ports,
    quorum,
    hasBackup,
    image,
    propose,
    hasLeader,
    clusterClock: clock,
    retentionTime,
    metadataRules: METADATA_RULES,
    producerIds: new ProducerIds({ propose, image, clock, random: ports.random }),
    topics: topicCreator(node, { image, propose, quorum }),
    addressOf: (id) => quorum.addressOf(id),
    onImage: (listener) => metadata.onChange(listener),
    syncMetadata: (done) =>
      loop.readIndex(({ ok }) =>
        ports.timers.defer(() => {
          // The entries up to the read index have been applied, but may not have been published yet.
          metadata.flush();
          done(ok);
        }),
      ),
    controllerId: () => (hasLeader() ? loop.basicStatus().leader : options.nodeId),
    mayBeOutdated: () => !hasLeader() || image().nodes.get(options.nodeId)?.fenced !== false,
  };
}

function topicCreator(
  { ports, config }: NodeContext,
  { image, propose, quorum }: Pick<ClusterServices, "image" | "propose" | "quorum">,
): TopicCreator {
  return new TopicCreator({
    random: ports.random,
    propose,
    defaults: () => ({ ...config.options, topicDefaults: config.topicDefaults }),
    cluster: () => {
      const { nodes } = image();
      return {
        racksCount: [...nodes.values()].some(({ rack }) => rack !== null),
        machineCount: Math.max(countMachines(nodes.values()), quorum.configuration.voters.length),
      };
    },
  });
}
