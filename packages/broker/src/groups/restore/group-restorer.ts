/** Carries the progress of a group in a restored or mirrored topic to the group's coordinator. */
import { array, bool, errorCodes, int8, int16, int32, int64, string, uuid } from "@chronik/kafka-protocol";
import type { GroupProgress, PartitionProgress } from "../../backup/index.ts";
import { type CoordinatorDirectory, partitionOfKey } from "../../coordinator/index.ts";
import { OFFSETS_TOPIC, topicNamed } from "../../metadata/index.ts";
import type { ReplicaServices } from "../../partitions/index.ts";
import {
  logMalformed,
  mapMessage,
  type PeerHandler,
  peerHandler,
  peerMessage,
  peerRequest,
  sendPeerRequest,
} from "../../peers/index.ts";
import { checkedBatches } from "../../share/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";

/** Keeps a request, and the batch that it becomes, far below their limits of 1 MiB. */
const PART_BYTES_MAX = 256 * 1024;

interface RestoreGroupRequest extends GroupProgress {
  readonly topicId: string;
}

const RESTORE_GROUP = peerRequest(
  "restoreGroup",
  mapMessage(
    peerMessage("RestoreGroupRequest", {
      topicId: uuid(),
      groupId: string(),
      isShareGroup: bool(),
      partitions: array({
        of: {
          partition: int32(),
          offset: int64(),
          metadata: string(),
          batches: array({
            of: { firstOffset: int64(), lastOffset: int64(), deliveryState: int8(), deliveryCount: int16() },
          }),
        },
      }),
      mirroredAtMs: int64({ tag: 0, default: -1 }),
    }),
    (request: RestoreGroupRequest) => request,
    (fields) => ({
      ...fields,
      partitions: fields.partitions.map((each) => ({ ...each, batches: checkedBatches(each.batches) })),
    }),
  ),
  peerMessage("RestoreGroupResponse", { error: int16() }),
);

type Services = Pick<ReplicaServices, "options" | "ports" | "image" | "addressOf">;

export class GroupRestorer {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #services: Services;
  readonly #directory: CoordinatorDirectory;
  readonly #local: Pick<GroupCoordinator, "restore">;

  constructor(services: Services, directory: CoordinatorDirectory, local: Pick<GroupCoordinator, "restore">) {
    this.#services = services;
    this.#directory = directory;
    this.#local = local;
    this.peerHandlers = [
      peerHandler(RESTORE_GROUP, {
        handle: (request, respond) => local.restore(request.topicId, request, (error) => respond({ error })),
        onMalformed: logMalformed(services.ports.logger),
      }),
    ];
  }

  /** See `BackupHost.restoreGroup`, and `RestoredOffsets.mirror` for the results in a mirror topic. */
  restore(topicId: string, progress: GroupProgress, done: (error: number) => void): void {
    const parts = inParts(progress);
    const next = (error: number): void => {
      const partitions = parts.shift();
      if (error !== errorCodes.NONE || partitions === undefined) done(error);
      else this.#send({ ...progress, topicId, partitions }, next);
    };
    next(errorCodes.NONE);
  }

  #send(request: RestoreGroupRequest, done: (error: number) => void): void {
    const { options, ports, image, addressOf } = this.#services;
    this.#directory.ensureInternalTopic();
    const count = this.#directory.partitionCount();
    if (count === 0) return done(errorCodes.COORDINATOR_NOT_AVAILABLE);
    const { leader } = topicNamed(image(), OFFSETS_TOPIC)!.partitions[partitionOfKey(request.groupId, count)]!;
    if (leader === options.nodeId) return this.#local.restore(request.topicId, request, done);
    const address = addressOf(leader);
    if (address === undefined) return done(errorCodes.COORDINATOR_NOT_AVAILABLE);
    const sender = { network: ports.network };
    sendPeerRequest(RESTORE_GROUP, sender, address, request, (result) =>
      done(result instanceof Error ? errorCodes.NETWORK_EXCEPTION : result.error),
    );
  }
}

function inParts({ groupId, partitions }: GroupProgress): PartitionProgress[][] {
  const parts: PartitionProgress[][] = [];
  let leftBytes = 0;
  for (const each of partitions) {
    // Every record repeats the group id and the name of the topic.
    const sizeBytes = 400 + 3 * (groupId.length + each.metadata.length) + 20 * each.batches.length;
    if (sizeBytes > leftBytes) {
      parts.push([]);
      leftBytes = PART_BYTES_MAX;
    }
    parts.at(-1)!.push(each);
    leftBytes -= sizeBytes;
  }
  return parts;
}
