import { electLeaders, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { CommandResult, TopicPartitions } from "../../metadata/index.ts";
import {
  awaitsOffers,
  awaitsPreferredLeader,
  electionConfigs,
  type MetadataImage,
  NO_LEADER,
  type PartitionImage,
  topicNamed,
} from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { type ElementOf, type Handler, handler, operationTimeoutMs } from "../../requests/index.ts";

type Result = ElementOf<ResponseInputOf<typeof electLeaders>["replicaElectionResults"]>;
type PartitionResult = ElementOf<Result["partitionResult"]>;
type Verdict = Pick<PartitionResult, "errorCode" | "errorMessage">;

/** Kafka's election types. */
const PREFERRED = 0;
const UNCLEAN = 1;

/**
 * ElectLeaders (key 43): moves leadership to the preferred (first) replicas, or runs an unclean election, which may
 * lose data.
 *
 * Behavior: all elections share one metadata log command. The response is sent when this node has applied it and has a
 * result per partition. Null selects all partitions that need the election.
 *
 * - Preferred: ELECTION_NOT_NEEDED if the preferred replica already leads; PREFERRED_LEADER_NOT_AVAILABLE if it is down
 *   or out of sync.
 * - Unclean: ELECTION_NOT_NEEDED if the partition has a leader; ELIGIBLE_LEADERS_NOT_AVAILABLE if no replica is
 *   available. The response waits, up to the request's timeout, until the live replicas have reported their log ends.
 *
 * Version notes: v1 adds the election type (KIP-460) and a top-level error.
 */
export function electLeadersHandler(services: Services): Handler<typeof electLeaders> {
  return handler(electLeaders, (request, context, respond) => {
    const reject = (errorCode: number, message: string | null) => {
      const named = request.topicPartitions ?? [];
      const replicaElectionResults = named.map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({ partitionId, errorCode, errorMessage: message })),
      }));
      respond({ ...(context.apiVersion > 0 && { errorCode }), replicaElectionResults });
    };
    const type = context.apiVersion === 0 ? PREFERRED : request.electionType;
    if (type !== PREFERRED && type !== UNCLEAN) {
      return reject(errorCodes.INVALID_REQUEST, `unknown election type ${type}`);
    }
    const unclean = type === UNCLEAN;
    const isSatisfied = unclean ? isLed : isLedAsPreferred;
    const before = services.image();
    const wanted = request.topicPartitions ?? partitionsWhere(before, (partition) => !isSatisfied(partition));
    const partitions = wanted.flatMap(({ topic, partitions }): TopicPartitions[] => {
      const topicId = before.topicIdByName.get(topic);
      return topicId === undefined ? [] : [{ topicId, partitions: partitions.filter((partition) => partition >= 0) }];
    });
    const evaluate = unclean ? evaluateUnclean : evaluatePreferred;
    const finish = () => {
      const after = services.image();
      respond({ replicaElectionResults: wanted.map((topic) => resultOf(topic, { before, after, judge: evaluate })) });
    };
    if (partitions.length === 0) return finish();
    const timeoutMs = operationTimeoutMs(request);
    const decided = ({ error, message }: CommandResult) => {
      if (error !== errorCodes.NONE) return reject(error, message);
      if (unclean) whenOffered(services, { partitions, timeoutMs }, finish);
      else finish();
    };
    services.propose({ kind: "electLeaders", partitions, ...(unclean && { unclean }) }, { timeoutMs }, decided);
  });
}

/** Calls back when no partition is waiting for its replicas' offers, or after the timeout. */
function whenOffered(
  services: Services,
  { partitions, timeoutMs }: { readonly partitions: readonly TopicPartitions[]; readonly timeoutMs: number },
  done: () => void,
): void {
  const isOpen = () => partitions.some((named) => hasOpenElection(services.image(), named));
  if (!isOpen()) return done();
  const waits: (() => void)[] = [];
  const finish = () => {
    for (const end of waits) end();
    done();
  };
  const timer = services.ports.timers.set(timeoutMs, finish);
  const unsubscribe = services.onImage(() => {
    if (!isOpen()) finish();
  });
  waits.push(() => timer.cancel(), unsubscribe);
}

function hasOpenElection(image: MetadataImage, { topicId, partitions }: TopicPartitions): boolean {
  const topic = image.topics.get(topicId);
  return partitions.some((index) => {
    const partition = topic?.partitions[index];
    return partition !== undefined && awaitsOffers(partition, electionConfigs(image, topic!));
  });
}

type Wanted = NonNullable<RequestOf<typeof electLeaders>["topicPartitions"]>[number];

function partitionsWhere({ topics }: MetadataImage, isWanted: (partition: PartitionImage) => boolean): Wanted[] {
  return [...topics.values()]
    .map(({ name, partitions }) => ({
      topic: name,
      partitions: partitions.filter(isWanted).map(({ partition }) => partition),
    }))
    .filter(({ partitions }) => partitions.length > 0);
}

type Evaluate = (before: PartitionImage | undefined, partition: PartitionImage, after: MetadataImage) => Verdict;

function resultOf(
  { topic, partitions }: Wanted,
  {
    before,
    after,
    judge: evaluate,
  }: { readonly before: MetadataImage; readonly after: MetadataImage; readonly judge: Evaluate },
): Result {
  const partitionResult = partitions.map((partitionId): PartitionResult => {
    const partition = topicNamed(after, topic)?.partitions[partitionId];
    if (partition === undefined) {
      const errorMessage = `partition ${topic}-${partitionId} does not exist`;
      return { partitionId, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorMessage };
    }
    return { partitionId, ...evaluate(topicNamed(before, topic)?.partitions[partitionId], partition, after) };
  });
  return { topic, partitionResult };
}

const ELECTED: Verdict = { errorCode: errorCodes.NONE, errorMessage: null };

function evaluatePreferred(
  before: PartitionImage | undefined,
  partition: PartitionImage,
  after: MetadataImage,
): Verdict {
  const [preferred] = partition.replicas;
  if (isLedAsPreferred(partition)) {
    if (before === undefined || !isLedAsPreferred(before)) return ELECTED;
    return { errorCode: errorCodes.ELECTION_NOT_NEEDED, errorMessage: `node ${preferred} is already the leader` };
  }
  const errorMessage = awaitsPreferredLeader(after, partition)
    ? `node ${preferred} is eligible, but another node was elected meanwhile`
    : `node ${preferred} is down or not in sync`;
  return { errorCode: errorCodes.PREFERRED_LEADER_NOT_AVAILABLE, errorMessage };
}

function evaluateUnclean(before: PartitionImage | undefined, partition: PartitionImage): Verdict {
  if (!isLed(partition)) {
    const errorMessage = "no live replica is available to become leader";
    return { errorCode: errorCodes.ELIGIBLE_LEADERS_NOT_AVAILABLE, errorMessage };
  }
  if (before === undefined || !isLed(before)) return ELECTED;
  return { errorCode: errorCodes.ELECTION_NOT_NEEDED, errorMessage: `node ${partition.leader} is already the leader` };
}

function isLed({ leader }: PartitionImage): boolean {
  return leader !== NO_LEADER;
}

function isLedAsPreferred({ leader, replicas }: PartitionImage): boolean {
  return leader === replicas[0];
}
