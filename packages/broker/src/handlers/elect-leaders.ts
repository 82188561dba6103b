import { electLeaders, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { awaitsPreferredLeader } from "../metadata/apply/elect-leaders.ts";
import { electionConfigs } from "../metadata/apply/election-configs.ts";
import { awaitsOffers } from "../metadata/apply/unclean-election.ts";
import type { CommandResult, TopicPartitions } from "../metadata/command.ts";
import { type MetadataImage, NO_LEADER, type PartitionImage, topicNamed } from "../metadata/image.ts";
import { type ElementOf, type Handler, handler } from "./handler.ts";
import { operationTimeoutMs } from "./operation-timeout.ts";
import type { Services } from "./services.ts";

type Result = ElementOf<ResponseInputOf<typeof electLeaders>["replicaElectionResults"]>;
type PartitionResult = ElementOf<Result["partitionResult"]>;
type Verdict = Pick<PartitionResult, "errorCode" | "errorMessage">;

/** Kafka's numbers. */
const PREFERRED = 0;
const UNCLEAN = 1;

/**
 * ElectLeaders (key 43): leadership goes back to the preferred leaders, the first replicas; or a partition that nobody can lead without loss
 * is led with it.
 *
 * Behavior: one command of the metadata log for all that is asked; the answer comes when this node has applied it, and says of each
 * partition what became of it. Preferred: ELECTION_NOT_NEEDED where the preferred replica led already, PREFERRED_LEADER_NOT_AVAILABLE where it
 * is down or not in sync. Unclean: ELECTION_NOT_NEEDED where the partition had a leader, ELIGIBLE_LEADERS_NOT_AVAILABLE where no replica is
 * there to lead; the answer waits, for the request's timeout at most, until the live replicas have said how far their logs go. Null asks for
 * all partitions, and is answered for those that were not led as asked.
 *
 * Version notes: v1 has the type (KIP-460) and an error for the whole request.
 */
export function electLeadersHandler(services: Services): Handler<typeof electLeaders> {
  return handler(electLeaders, (request, context, respond) => {
    const refuse = (errorCode: number, message: string | null) => {
      const named = request.topicPartitions ?? [];
      const replicaElectionResults = named.map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({ partitionId, errorCode, errorMessage: message })),
      }));
      respond({ ...(context.apiVersion > 0 && { errorCode }), replicaElectionResults });
    };
    const type = context.apiVersion === 0 ? PREFERRED : request.electionType;
    if (type !== PREFERRED && type !== UNCLEAN) {
      return refuse(errorCodes.INVALID_REQUEST, `there is no election type ${type}`);
    }
    const unclean = type === UNCLEAN;
    const isAsAsked = unclean ? isLed : isLedAsPreferred;
    const before = services.image();
    const wanted = request.topicPartitions ?? partitionsWhere(before, (partition) => !isAsAsked(partition));
    const partitions = wanted.flatMap(({ topic, partitions }): TopicPartitions[] => {
      const topicId = before.topicIdByName.get(topic);
      return topicId === undefined ? [] : [{ topicId, partitions: partitions.filter((partition) => partition >= 0) }];
    });
    const judge = unclean ? judgeUnclean : judgePreferred;
    const answer = () => {
      const after = services.image();
      respond({ replicaElectionResults: wanted.map((topic) => resultOf(topic, { before, after, judge })) });
    };
    if (partitions.length === 0) return answer();
    const timeoutMs = operationTimeoutMs(request);
    const decided = ({ error, message }: CommandResult) => {
      if (error !== errorCodes.NONE) return refuse(error, message);
      if (unclean) whenOffered(services, { partitions, timeoutMs }, answer);
      else answer();
    };
    services.propose({ kind: "electLeaders", partitions, ...(unclean && { unclean }) }, { timeoutMs }, decided);
  });
}

/** Calls back once none of the partitions waits for offers of replicas any more, or after the timeout. */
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

type Judge = (before: PartitionImage | undefined, partition: PartitionImage, after: MetadataImage) => Verdict;

function resultOf(
  { topic, partitions }: Wanted,
  { before, after, judge }: { readonly before: MetadataImage; readonly after: MetadataImage; readonly judge: Judge },
): Result {
  const partitionResult = partitions.map((partitionId): PartitionResult => {
    const partition = topicNamed(after, topic)?.partitions[partitionId];
    if (partition === undefined) {
      const errorMessage = `there is no partition ${topic}-${partitionId}`;
      return { partitionId, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorMessage };
    }
    return { partitionId, ...judge(topicNamed(before, topic)?.partitions[partitionId], partition, after) };
  });
  return { topic, partitionResult };
}

const ELECTED: Verdict = { errorCode: errorCodes.NONE, errorMessage: null };

function judgePreferred(before: PartitionImage | undefined, partition: PartitionImage, after: MetadataImage): Verdict {
  const [preferred] = partition.replicas;
  if (isLedAsPreferred(partition)) {
    if (before === undefined || !isLedAsPreferred(before)) return ELECTED;
    return { errorCode: errorCodes.ELECTION_NOT_NEEDED, errorMessage: `node ${preferred} leads already` };
  }
  const errorMessage = awaitsPreferredLeader(after, partition)
    ? `node ${preferred} could lead, and another one was elected meanwhile`
    : `node ${preferred} is down or not in sync`;
  return { errorCode: errorCodes.PREFERRED_LEADER_NOT_AVAILABLE, errorMessage };
}

function judgeUnclean(before: PartitionImage | undefined, partition: PartitionImage): Verdict {
  if (!isLed(partition)) {
    const errorMessage = "no replica is up that could lead";
    return { errorCode: errorCodes.ELIGIBLE_LEADERS_NOT_AVAILABLE, errorMessage };
  }
  if (before === undefined || !isLed(before)) return ELECTED;
  return { errorCode: errorCodes.ELECTION_NOT_NEEDED, errorMessage: `node ${partition.leader} leads` };
}

function isLed({ leader }: PartitionImage): boolean {
  return leader !== NO_LEADER;
}

function isLedAsPreferred({ leader, replicas }: PartitionImage): boolean {
  return leader === replicas[0];
}
