import { alterPartitionReassignments, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { cancelReassignments, checkReassignments } from "@chronik/kafka-protocol/internal";
import type { CommandResult, MetadataCommand, PartitionRejection, Reassignment } from "../../metadata/index.ts";
import { applyCommand, type MetadataImage, SUCCESS, topicNamed } from "../../metadata/index.ts";
import { type ElementOf, type Handler, handler, operationTimeoutMs } from "../../requests/index.ts";
import { awaitRemovals } from "./reassignments/await-removals.ts";
import { checkDeletions, type ReassignmentServices } from "./reassignments/check-deletions.ts";
import { verifySurvivors } from "./reassignments/verify-survivors.ts";

const NO_QUORUM: CommandResult = {
  error: errorCodes.REQUEST_TIMED_OUT,
  message: "this node cannot reach the metadata quorum, so nothing was changed",
};

interface TopicRequest {
  readonly name: string;
  readonly partitions: readonly PartitionRequest[];
}
interface PartitionRequest extends Pick<Reassignment, "expected"> {
  readonly partitionIndex: number;
  readonly replicas: readonly number[] | null;
}
type TopicResponse = ElementOf<ResponseInputOf<typeof alterPartitionReassignments>["responses"]>;

/**
 * AlterPartitionReassignments (key 45, KIP-455): moves replicas while their partitions stay online.
 *
 * Behavior: all partitions are changed by one metadata log command. The response is sent when this node has applied it,
 * and reports whether each reassignment has started; ListPartitionReassignments shows the progress. A null replica list
 * cancels a running reassignment. Unlike in Kafka, a change that could delete the only intact copy of a record is
 * rejected.
 *
 * Version notes: v1 can forbid a change of the replication factor (KIP-860).
 */
export function alterPartitionReassignmentsHandler(
  services: ReassignmentServices,
): Handler<typeof alterPartitionReassignments> {
  return handler(alterPartitionReassignments, (request, _context, respond) => {
    const { allowReplicationFactorChange } = request;
    reassign(services, request, { isDryRun: false }, (result) => respond({ ...result, allowReplicationFactorChange }));
  });
}

/**
 * CheckReassignments (a Chronik operation).
 *
 * Behavior: returns what AlterPartitionReassignments would, and changes nothing.
 */
export function checkReassignmentsHandler(services: ReassignmentServices): Handler<typeof checkReassignments> {
  return handler(checkReassignments, (request, _context, respond) => {
    reassign(services, request, { isDryRun: true }, respond);
  });
}

/**
 * CancelReassignments (a Chronik operation).
 *
 * Behavior: cancels like AlterPartitionReassignments, but rejects a partition whose move is not the one in the request.
 */
export function cancelReassignmentsHandler(services: ReassignmentServices): Handler<typeof cancelReassignments> {
  return handler(cancelReassignments, ({ timeoutMs, topics: requested }, _context, respond) => {
    const topics = requested.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, from, to }) => ({
        partitionIndex,
        replicas: null,
        expected: { from, to },
      })),
    }));
    reassign(services, { timeoutMs, topics, allowReplicationFactorChange: true }, { isDryRun: false }, respond);
  });
}

function reassign(
  services: ReassignmentServices,
  request: Omit<RequestOf<typeof checkReassignments>, "topics"> & { readonly topics: readonly TopicRequest[] },
  { isDryRun }: { readonly isDryRun: boolean },
  respond: (response: ResponseInputOf<typeof checkReassignments>) => void,
): void {
  const before = services.image();
  const { topics } = request;
  const reassignments = topics.flatMap((topic) => reassignmentsOf(before, topic));
  const finish = ({ error: errorCode, message: errorMessage, refused = [] }: CommandResult): void => {
    const rejections = new Map(refused.map((rejection) => [keyOf(rejection), rejection]));
    const responses = errorCode === errorCodes.NONE ? topics.map((topic) => responseOf(before, topic, rejections)) : [];
    respond({ errorCode, errorMessage, responses });
  };
  if (reassignments.length === 0) return finish(SUCCESS);
  const keepsReplicationFactor = !request.allowReplicationFactorChange;
  const command = { kind: "alterReassignments", reassignments, keepsReplicationFactor } as const;
  const timeoutMs = operationTimeoutMs(request);
  runChecked(services, command, { timeoutMs, isDryRun }, finish);
}

/** Proposes those changes of the command that cannot delete the only intact copy of a record. */
function runChecked(
  services: ReassignmentServices,
  command: Extract<MetadataCommand, { kind: "alterReassignments" }>,
  { timeoutMs, isDryRun }: { readonly timeoutMs: number; readonly isDryRun: boolean },
  done: (result: CommandResult) => void,
): void {
  const { clock } = services.ports;
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  const remainingMs = (): number => Math.max(1, deadlineMs - clock.monotonicMs());
  checkDeletions(services, command.reassignments, deadlineMs, (unsafe) => {
    if (isDryRun || unsafe === null || unsafe.length === command.reassignments.length) return decide(unsafe);
    verifySurvivors(services, command.reassignments, remainingMs(), (hasAsked) => {
      if (hasAsked) checkDeletions(services, command.reassignments, deadlineMs, decide);
      else decide(unsafe);
    });
  });

  function decide(unsafe: readonly PartitionRejection[] | null): void {
    if (unsafe === null) return done(NO_QUORUM);
    if (!isDryRun && unsafe.length === 0) return propose(command, done);
    const image = services.image();
    const { result } = applyCommand(image, command, image.appliedIndex + 1, services.metadataRules);
    // The last rejection of a partition is reported. An invalid change keeps the error that Kafka returns for it.
    const refused = [...unsafe, ...(result.refused ?? [])];
    const keys = new Set(refused.map(keyOf));
    const reassignments = command.reassignments.filter((each) => !keys.has(keyOf(each)));
    if (isDryRun || reassignments.length === 0) return done({ ...result, refused });
    propose({ ...command, reassignments }, (rest) => done({ ...rest, refused: [...refused, ...(rest.refused ?? [])] }));
  }

  function propose(checked: typeof command, onResult: typeof done): void {
    services.propose(checked, { timeoutMs: remainingMs() }, (result) =>
      awaitRemovals(services, checked.reassignments, remainingMs(), () => onResult(result)),
    );
  }
}

/** Skips unknown partitions, which must not reach the metadata log. */
function reassignmentsOf(image: MetadataImage, { name, partitions }: TopicRequest): Reassignment[] {
  const topic = topicNamed(image, name);
  if (topic === undefined) return [];
  return partitions
    .filter(({ partitionIndex }) => topic.partitions[partitionIndex] !== undefined)
    .map(({ partitionIndex: partition, replicas: target, expected }) => ({
      topicId: topic.topicId,
      partition,
      target,
      ...(expected && { expected }),
    }));
}

function keyOf({ topicId, partition }: Pick<PartitionRejection, "topicId" | "partition">): string {
  return `${topicId}-${partition}`;
}

function responseOf(
  image: MetadataImage,
  { name, partitions }: TopicRequest,
  rejections: ReadonlyMap<string, PartitionRejection>,
): TopicResponse {
  const topic = topicNamed(image, name);
  return {
    name,
    partitions: partitions.map(({ partitionIndex }) => {
      if (topic?.partitions[partitionIndex] === undefined) {
        const errorMessage = `partition ${name}-${partitionIndex} does not exist`;
        return { partitionIndex, errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorMessage };
      }
      const rejection = rejections.get(keyOf({ topicId: topic.topicId, partition: partitionIndex }));
      return {
        partitionIndex,
        errorCode: rejection?.error ?? errorCodes.NONE,
        errorMessage: rejection?.message ?? null,
      };
    }),
  };
}
