import { errorCodes, offsetCommit, type ResponseOf } from "@chronik/kafka-protocol";
import type { CommitOperation } from "../history/operation.ts";
import type { RequestOutcome } from "./broker-connection.ts";
import type { GroupContext } from "./committed-offsets.ts";
import { errorName, isRetriable } from "./produce-errors.ts";

/** Identity of the committing member. */
export interface Committer {
  readonly memberId: string;
  readonly generation: number;
  readonly groupInstanceId: string | null;
}

/**
 * Errors that guarantee that the commit was not stored. NOT_COORDINATOR is not among them, because a coordinator that
 * is deposed while storing a commit also returns it.
 */
const REJECTIONS: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.OFFSET_METADATA_TOO_LARGE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.ILLEGAL_GENERATION,
  errorCodes.INVALID_GROUP_ID,
  errorCodes.UNKNOWN_MEMBER_ID,
  errorCodes.REBALANCE_IN_PROGRESS,
  errorCodes.INVALID_REQUEST,
  errorCodes.GROUP_ID_NOT_FOUND,
  errorCodes.FENCED_INSTANCE_ID,
  errorCodes.STALE_MEMBER_EPOCH,
]);

/** About one second with the default backoff, or this many request timeouts. */
const LAST_COMMIT_ATTEMPTS = 20;

/** Commits a member's offsets, one request at a time. */
export class OffsetCommitter {
  readonly #context: GroupContext;
  /** Offsets known to be committed, used to skip redundant commits. */
  readonly #committed = new Map<number, number>();
  #busy = false;
  /** The commit that is waiting for the in-flight request. */
  #next: (() => void) | null = null;

  constructor(context: GroupContext) {
    this.#context = context;
  }

  /** Clears the known offsets after an assignment change. */
  forget(): void {
    this.#committed.clear();
  }

  /** Like {@link commit}, but waits for an in-flight request instead of skipping the commit. */
  commitNext(committer: Committer, positions: ReadonlyMap<number, number>, done: (error: number | null) => void): void {
    const commit = () => this.commit(committer, positions, done);
    if (this.#busy) this.#next = commit;
    else commit();
  }

  /** Commits before the member leaves. Retries if there is no response or the error is retriable. */
  commitLast(
    committer: Committer,
    positions: ReadonlyMap<number, number>,
    done: () => void,
    attempts = LAST_COMMIT_ATTEMPTS,
  ): void {
    this.commitNext(committer, positions, (error) => {
      this.#context.link.noteError(error ?? errorCodes.NONE);
      const canRetry = error === null || isRetriable(error);
      if (!canRetry || attempts <= 1) return done();
      this.#context.cluster.retryLater(() => this.commitLast(committer, positions, done, attempts - 1));
    });
  }

  /**
   * Commits the positions that changed. `done` receives the error code, or null if there was no response. It receives 0
   * if there is nothing to commit or a request is already in flight.
   */
  commit(committer: Committer, positions: ReadonlyMap<number, number>, done: (error: number | null) => void): void {
    const moved = [...positions].filter(([partition, offset]) => this.#committed.get(partition) !== offset);
    if (moved.length === 0 || this.#busy) return done(errorCodes.NONE);
    this.#busy = true;
    const { memberId, generation, groupInstanceId } = committer;
    const { cluster, link, group, topic } = this.#context;
    const commits: CommitOperation[] = moved.map(([partition, offset]) =>
      cluster.history.invoke(cluster.id, {
        f: "commit",
        group,
        generation,
        member: groupInstanceId ?? memberId,
        topic,
        partition,
        offset,
      }),
    );
    link.send({
      api: offsetCommit,
      body: (version) => ({
        groupId: group,
        generationIdOrMemberEpoch: generation,
        memberId,
        ...(version >= 7 && { groupInstanceId }),
        topics: [
          {
            name: topic,
            topicId: cluster.metadata.topicId(topic),
            partitions: moved.map(([partitionIndex, committedOffset]) => ({
              partitionIndex,
              committedOffset,
              committedMetadata: "",
            })),
          },
        ],
      }),
      done: (response) => {
        this.#busy = false;
        done(this.#onResponse(commits, response));
        const next = this.#next;
        this.#next = null;
        next?.();
      },
    });
  }

  #onResponse(commits: readonly CommitOperation[], response: RequestOutcome<typeof offsetCommit>): number | null {
    const { history } = this.#context.cluster;
    if (response.kind !== "responded") {
      for (const commit of commits) history.failOrInfo(commit, response.reason, response.sent);
      return null;
    }
    let first: number = errorCodes.NONE;
    for (const commit of commits) {
      const error = errorOf(response.body, commit.partition);
      if (error === errorCodes.NONE) {
        history.ok(commit);
        this.#committed.set(commit.partition, commit.offset);
        continue;
      }
      this.#context.link.noteError(error);
      history.failOrInfo(commit, errorName(error), !REJECTIONS.has(error));
      if (first === errorCodes.NONE) first = error;
    }
    return first;
  }
}

function errorOf(body: ResponseOf<typeof offsetCommit>, partition: number): number {
  const found = body.topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === partition);
  return found?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR;
}
