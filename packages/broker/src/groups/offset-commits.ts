import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import type { CoordinatorLog, LedPartition, StampClock, VerifiedProducer } from "../coordinator/index.ts";
import { storingError } from "../coordinator/index.ts";
import { lastLossEpoch, OFFSETS_TOPIC } from "../metadata/index.ts";
import type { AddPartitions } from "../partitions/index.ts";
import type { CommitVerdict } from "./consumer/commit-verdict.ts";
import type { DeletedOffsets } from "./deleted-offsets.ts";
import type { CommittedOffset } from "./group-metadata.ts";
import type { GroupOptions } from "./group-options.ts";
import type { HostedGroups } from "./hosted-groups.ts";
import type { CommitRequest, OffsetToCommit, TransactionalCommitRequest } from "./offset-messages.ts";
import type { HostedShareGroups } from "./share/hosted-share-groups.ts";
import type { StoredRecord } from "./stored-record.ts";
import type { TopicNames } from "./topic-names.ts";

type Respond = (errors: readonly number[]) => void;

/** From this `transaction.version` on, a write implicitly adds its partition to the transaction (KIP-890 part 2). */
const IMPLICIT_PARTITIONS_VERSION = 2;

const NOT_A_CONSUMER_GROUP = errorCodes.GROUP_ID_NOT_FOUND;

/** The offsets to write for one request. */
interface Commit {
  readonly groupId: string;
  readonly offsets: readonly OffsetToCommit[];
  /** Retention time, if it is positive. Clients that have not chosen one send -1, or leave the field at 0. */
  readonly retentionMs: number;
  readonly producer?: VerifiedProducer;
}

/** Validates and writes the offset commits of one shard, both plain and transactional. */
export class OffsetCommits {
  readonly #at: LedPartition;
  readonly #log: Pick<CoordinatorLog, "verification">;
  readonly #options: GroupOptions;
  readonly #groups: HostedGroups;
  readonly #shareGroups: Pick<HostedShareGroups, "has">;
  readonly #stamps: StampClock;
  readonly #transactions: AddPartitions;
  readonly #topics: Pick<TopicNames, "lossesOf">;
  readonly #deleted: Pick<DeletedOffsets, "beforeCommit">;

  constructor(setup: {
    at: LedPartition;
    log: Pick<CoordinatorLog, "verification">;
    options: GroupOptions;
    groups: HostedGroups;
    shareGroups: Pick<HostedShareGroups, "has">;
    stamps: StampClock;
    transactions: AddPartitions;
    topics: Pick<TopicNames, "lossesOf">;
    deleted: Pick<DeletedOffsets, "beforeCommit">;
  }) {
    this.#at = setup.at;
    this.#log = setup.log;
    this.#options = setup.options;
    this.#groups = setup.groups;
    this.#shareGroups = setup.shareGroups;
    this.#stamps = setup.stamps;
    this.#transactions = setup.transactions;
    this.#topics = setup.topics;
    this.#deleted = setup.deleted;
  }

  /** Responds with one error code per offset, in order. */
  commit(request: CommitRequest, respond: Respond): void {
    if (this.#shareGroups.has(request.groupId)) return this.#writeAllowed(request, NOT_A_CONSUMER_GROUP, respond);
    this.#groups.with(request.groupId, request.generationId < 0, (group) => {
      this.#writeAllowed(request, group?.checkCommit(request) ?? missingGroupError(request), respond);
    });
  }

  /**
   * Like {@link commit}, for offsets that take effect when their transaction commits. The transaction coordinator must
   * first know about this partition, or it would never write a marker here.
   */
  commitInTransaction(request: TransactionalCommitRequest, respond: Respond): void {
    const { transactionalId, producerId, producerEpoch, transactionVersion } = request;
    const producer = { producerId, producerEpoch };
    const verification = this.#log.verification(this.#at, producer);
    if (verification === null) return this.#commitVerified(request, { ...producer, verification }, respond);
    const verifyOnly = transactionVersion < IMPLICIT_PARTITIONS_VERSION;
    const partitions = [{ topic: OFFSETS_TOPIC, partition: this.#at.partition }];
    const addRequest = { transactionalId, ...producer, verifyOnly, transactionVersion, partitions };
    this.#transactions.addPartitions(addRequest, ([error = errorCodes.UNKNOWN_SERVER_ERROR]) => {
      if (error === errorCodes.NONE) this.#commitVerified(request, { ...producer, verification }, respond);
      else respond(request.offsets.map(() => verificationError(error)));
    });
  }

  /** The member is validated only now, because its partitions may have been reassigned during verification. */
  #commitVerified(request: TransactionalCommitRequest, producer: VerifiedProducer, respond: Respond): void {
    const { groupId, offsets } = request;
    if (this.#shareGroups.has(groupId)) return respond(offsets.map(() => NOT_A_CONSUMER_GROUP));
    this.#groups.with(groupId, request.generationId < 0, (group) => {
      const verdict = group?.checkTransactionalCommit(request) ?? missingGroupError(request);
      this.#writeAllowed({ groupId, offsets, retentionMs: -1, producer }, verdict, respond);
    });
  }

  #writeAllowed(commit: Commit, verdict: CommitVerdict, respond: Respond): void {
    if (typeof verdict === "number" && verdict !== errorCodes.NONE) return respond(commit.offsets.map(() => verdict));
    const allowed = typeof verdict === "number" ? () => errorCodes.NONE : verdict;
    const errors = commit.offsets.map(({ topicId, partition, metadata }) => {
      const error = allowed(topicId, partition);
      return error === errorCodes.NONE ? this.#checkMetadata(metadata) : error;
    });
    this.#write(commit, errors, respond);
  }

  /** Writes the offsets that have no error. */
  #write(commit: Commit, errors: readonly number[], respond: Respond): void {
    const { groupId, offsets, producer } = commit;
    const stampMs = this.#stamps.stampMs();
    const records = offsets
      .filter((_, i) => errors[i] === errorCodes.NONE)
      .map((offset) => {
        const lossEpoch = lastLossEpoch(this.#topics.lossesOf?.(offset.topic, offset.partition) ?? {});
        return offsetRecord(commit, offset, { stampMs, lossEpoch });
      });
    if (records.length === 0) return respond(errors);
    const onWritten = (error: number) => {
      const tooLarge = error === errorCodes.MESSAGE_TOO_LARGE || error === errorCodes.RECORD_LIST_TOO_LARGE;
      const failure = tooLarge ? errorCodes.INVALID_COMMIT_OFFSET_SIZE : storingError(error);
      respond(errors.map((own) => (own === errorCodes.NONE ? failure : own)));
    };
    this.#deleted.beforeCommit();
    this.#groups.append(groupId, records, onWritten, producer);
  }

  #checkMetadata(metadata: string): number {
    return metadata.length > this.#options.offsetMetadataLengthMax
      ? errorCodes.OFFSET_METADATA_TOO_LARGE
      : errorCodes.NONE;
  }
}

function missingGroupError(request: { readonly knowsGroupIdNotFound?: boolean }): number {
  return request.knowsGroupIdNotFound ? errorCodes.GROUP_ID_NOT_FOUND : errorCodes.ILLEGAL_GENERATION;
}

function offsetRecord(
  commit: Commit,
  committed: OffsetToCommit,
  { stampMs, lossEpoch }: { readonly stampMs: number; readonly lossEpoch: number },
): StoredRecord {
  const { topic, partition, offset, metadata } = committed;
  const expires = commit.retentionMs > 0;
  const value: CommittedOffset = {
    offset,
    metadata,
    commitTimestampMs: stampMs,
    expireTimestampMs: expires ? stampMs + commit.retentionMs : -1,
    // The record version with an expiry time has neither of these fields.
    topicId: expires ? ZERO_UUID : committed.topicId,
    leaderEpoch: expires ? -1 : committed.leaderEpoch,
    ...(lossEpoch >= 0 && { lossEpoch }),
  };
  return { kind: "offset", groupId: commit.groupId, topic, partition, value };
}

/** Maps a transaction coordinator error to one that the producer expects from a group coordinator. */
function verificationError(error: number): number {
  switch (error) {
    // Producers retry with the same coordinator.
    case errorCodes.NETWORK_EXCEPTION:
    case errorCodes.CONCURRENT_TRANSACTIONS:
      return errorCodes.COORDINATOR_LOAD_IN_PROGRESS;
    case errorCodes.PRODUCER_FENCED:
      return errorCodes.INVALID_PRODUCER_EPOCH;
    case errorCodes.UNKNOWN_TOPIC_OR_PARTITION:
    case errorCodes.NOT_ENOUGH_REPLICAS:
    case errorCodes.REQUEST_TIMED_OUT:
      return errorCodes.COORDINATOR_NOT_AVAILABLE;
    default:
      return error;
  }
}
