import { errorCodes } from "@chronik/kafka-protocol";
import { Scope, sleep, TaskSlot } from "@chronik/wal/internal";
import type { TopicId } from "../../metadata/index.ts";
import { failedHeartbeat, type HeartbeatResult } from "../consumer/heartbeat-messages.ts";
import { type RecordKey, UnstoredRecords } from "../consumer/unstored-records.ts";
import { type InitialState, PartitionStates } from "./partition-states.ts";
import type { ShareGroupPorts } from "./ports.ts";
import { type ShareMember, ShareMembers } from "./share-members.ts";
import {
  GroupFailure,
  type ShareGroupDescription,
  type ShareGroupSummary,
  type ShareHeartbeatRequest,
} from "./share-messages.ts";
import type { ShareGroupRecord, StoredShareGroup } from "./stored-share-group.ts";

/** First heartbeat interval of a member whose partitions are being initialized. It grows with the time waited. */
const INITIALIZING_INTERVAL_MS = 25;
/** Delay before failed work is retried, and the longest heartbeat interval of a member that waits for partitions. */
const RETRY_INTERVAL_MS = 500;
/** Minimum interval between checks for lost state. */
const STATE_CHECK_INTERVAL_MS = 5000;

/** One error code per item of the request, in order, or the error of the whole request. */
export type AdminResult = readonly number[] | GroupFailure;

function isTransient(error: number): boolean {
  return error !== errorCodes.NONE && error !== errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
}

/**
 * State machine of one share group (KIP-932). As in Kafka, an empty group exists until it is deleted.
 *
 * Invariants:
 * - A partition is assigned only after its state has been initialized.
 * - Operations on the partitions' state run one at a time. No member joins while an admin request runs.
 * - Heartbeat responses expose only committed state. Records of a failed write are rewritten with the next one.
 */
export class ShareGroup {
  readonly groupId: string;
  readonly #ports: ShareGroupPorts;
  readonly #records: UnstoredRecords<ShareGroupRecord>;
  readonly #states: PartitionStates;
  readonly #members: ShareMembers;
  /** The first operation is running. */
  readonly #operations: ((finish: () => void) => void)[] = [];
  #isAdministered = false;
  #isDeleted = false;
  /** The error for requests after the group was deleted or unloaded; 0 until then. */
  #closedError: number = errorCodes.NONE;
  #isMaintenanceQueued = false;
  #initializingSinceMs: number | null = null;
  readonly #scope: Scope;
  readonly #retry: TaskSlot;
  /** When the next check for lost state is due. Infinite while one is running. */
  #stateCheckAtMs = Number.NEGATIVE_INFINITY;

  constructor(groupId: string, stored: StoredShareGroup | null, ports: ShareGroupPorts) {
    this.groupId = groupId;
    this.#ports = ports;
    this.#scope = new Scope(ports.timers);
    this.#retry = new TaskSlot(this.#scope);
    this.#records = new UnstoredRecords<ShareGroupRecord>((key) => this.#recordOf(key), ports.persist);
    this.#states = new PartitionStates({ groupId, stored: stored?.partitions ?? null }, ports, (done) => {
      this.#records.touch("sharePartitions");
      this.#members.retarget();
      this.#store(done);
    });
    const owner = {
      groupId,
      scope: this.#scope,
      assignable: () => this.#states.initialized,
      touch: (kind: ShareGroupRecord["kind"], memberId?: string) => this.#records.touch(kind, memberId),
      onExpired: () => this.#store(() => {}),
    };
    this.#members = new ShareMembers(owner, ports, stored);
  }

  get summary(): ShareGroupSummary {
    const memberCount = this.#members.size;
    const state = memberCount === 0 ? "Empty" : "Stable";
    return { groupId: this.groupId, state, memberCount, partitions: this.#states.initialized };
  }

  describe(): ShareGroupDescription {
    return { state: this.summary.state, epoch: this.#members.epoch, members: this.#members.describe() };
  }

  heartbeat(request: ShareHeartbeatRequest, respond: (response: HeartbeatResult) => void): void {
    if (this.#isAdministered && request.memberEpoch === 0) {
      return respond(failedHeartbeat(errorCodes.COORDINATOR_LOAD_IN_PROGRESS, "the group's offsets are being changed"));
    }
    const result = this.#members.heartbeat(request);
    if (result.errorCode !== errorCodes.NONE) return respond(result);
    const member = this.#members.find(request.memberId);
    const isIncomplete = member?.metadata.topicNames.some((topic) => this.#states.isIncomplete(topic)) ?? false;
    const heartbeatIntervalMs = member === undefined ? 0 : this.#intervalMs(member, isIncomplete);
    this.#store((error) => respond(error ? failedHeartbeat(error) : { ...result, heartbeatIntervalMs }));
    if (member !== undefined) this.#checkStates();
    if (isIncomplete && !this.#retry.isRunning) this.maintain();
  }

  /** Sets the start offsets of partitions, and discards the state of their records. */
  alterOffsets(offsets: readonly InitialState[], respond: (result: AdminResult) => void): void {
    this.#administer(respond, (done) => {
      // Gives a new group its first epoch, and stores it even if there are no offsets.
      this.#members.retarget();
      this.#store((error) => (error ? done(new GroupFailure(error)) : this.#states.initialize(offsets, done)));
    });
  }

  /** Gives the partitions of a restored topic their state, unless they have some. The group may have members. */
  restoreStates(states: readonly InitialState[], respond: (error: number) => void): void {
    this.#enqueue((finish) => {
      const done = (errors: readonly number[]) => {
        respond(errors.find((error) => error !== errorCodes.NONE) ?? errorCodes.NONE);
        finish();
      };
      if (this.#closedError !== errorCodes.NONE) return done([this.#closedError]);
      const wanted = states.map((state) => ({ ...state, keepsState: true }));
      this.#states.initialize(wanted, done);
    });
  }

  /** Creates the state that a member's subscription to the topic would, and restores lost state. */
  initializeTopic(topic: string, respond: (error: number) => void): void {
    this.#checkStates();
    this.#enqueue((finish) => {
      const done = (errors: readonly number[]) => {
        respond(
          this.#closedError || (errors.some(isTransient) ? errorCodes.COORDINATOR_NOT_AVAILABLE : errorCodes.NONE),
        );
        finish();
      };
      if (this.#closedError !== errorCodes.NONE) return done([]);
      // Gives a new group its first epoch.
      this.#members.retarget();
      this.#store((error) =>
        error ? done([error]) : this.#states.initialize(this.#states.missing(new Set([topic])), done),
      );
    });
  }

  /** Deletes the state of topics. A topic without state gets UNKNOWN_TOPIC_OR_PARTITION. */
  deleteOffsets(topicIds: readonly TopicId[], respond: (result: AdminResult) => void): void {
    this.#administer(respond, (done) => {
      const known = [...new Set(topicIds)].filter((topicId) => this.#states.names.has(topicId));
      this.#states.delete(known, (errors) => {
        const byTopic = new Map(known.map((topicId, i) => [topicId, errors[i]!]));
        done(topicIds.map((topicId) => byTopic.get(topicId) ?? errorCodes.UNKNOWN_TOPIC_OR_PARTITION));
      });
    });
  }

  /** Deletes the state of all partitions and then the group, which is closed if `respond` gets 0. */
  delete(respond: (error: number) => void): void {
    const respondWith = (result: AdminResult) =>
      respond(result instanceof GroupFailure ? result.errorCode : errorCodes.NONE);
    this.#administer(respondWith, (done) => {
      this.#states.delete([...this.#states.names.keys()], (errors) => {
        if (errors.some((error) => error !== errorCodes.NONE)) return done(this.#unavailable());
        this.#isDeleted = true;
        for (const kind of ["sharePartitions", "shareTargetEpoch", "shareGroup"] as const) this.#records.touch(kind);
        this.#store((error) => {
          if (error === errorCodes.NONE) this.close(errorCodes.COORDINATOR_NOT_AVAILABLE);
          else this.#isDeleted = false;
          done(error === errorCodes.NONE ? [] : new GroupFailure(error));
        });
      });
    });
  }

  /**
   * Brings the partitions' state and the target assignment up to date with the topics and subscriptions, and completes
   * work that failed or that an earlier coordinator left unfinished.
   */
  maintain(): void {
    if (this.#isMaintenanceQueued) return;
    this.#isMaintenanceQueued = true;
    this.#enqueue((finish) => {
      this.#isMaintenanceQueued = false;
      if (this.#closedError !== errorCodes.NONE) return finish();
      if (this.#states.forgetDeletedTopics(this.#members.topicNames)) this.#records.touch("sharePartitions");
      if (this.#states.deleting.size > 0) {
        SIMULATION: globalThis.chronikSometimes?.("the deletion of a share group's state is resumed");
      }
      this.#states.delete([...this.#states.deleting], (deletions) => {
        this.#states.initialize(this.#states.missing(this.#members.topicNames), (initializations) => {
          const error = [...deletions, ...initializations].find((one) => one !== errorCodes.NONE);
          if (error === undefined) this.#initializingSinceMs = null;
          else if (this.#closedError === errorCodes.NONE) {
            this.#ports.logger.warn("share group state could not be updated; retrying", {
              groupId: this.groupId,
              error,
            });
            this.#retryLater();
          }
          this.#members.retarget();
          this.#store(finish);
        });
      });
    });
  }

  /**
   * Restores lost state. This polls, because some losses leave no trace in the metadata, such as a dropped batch. The
   * search is not queued, so that an unavailable share coordinator delays no operation. The next check repeats a
   * restoration that has failed.
   */
  #checkStates(): void {
    const { clock } = this.#ports;
    if (clock.monotonicMs() < this.#stateCheckAtMs) return;
    this.#stateCheckAtMs = Number.POSITIVE_INFINITY;
    const scheduleNext = () => {
      this.#stateCheckAtMs = clock.monotonicMs() + STATE_CHECK_INTERVAL_MS;
    };
    this.#states.findLost((lost) => {
      if (lost.length === 0) return scheduleNext();
      this.#enqueue((finish) => {
        if (this.#closedError !== errorCodes.NONE) return finish();
        this.#states.restore(lost, () => {
          scheduleNext();
          finish();
        });
      });
    });
  }

  /** Stops all timers and writes. Pending admin requests fail with `error`. */
  close(error: number): void {
    this.#closedError = error;
    this.#scope.close();
  }

  /** Returns the heartbeat interval, which is short while the member waits for partitions or for its topics. */
  #intervalMs({ metadata, target }: ShareMember, isIncomplete: boolean): number {
    const { heartbeatIntervalMs } = this.#ports.settingsOf(this.groupId);
    const waitingMs = Math.min(heartbeatIntervalMs, RETRY_INTERVAL_MS);
    if (!isIncomplete) return target.size === 0 && metadata.topicNames.length > 0 ? waitingMs : heartbeatIntervalMs;
    const nowMs = this.#ports.clock.monotonicMs();
    this.#initializingSinceMs ??= nowMs;
    return Math.min(waitingMs, INITIALIZING_INTERVAL_MS + Math.floor((nowMs - this.#initializingSinceMs) / 4));
  }

  /** Runs an admin request when it is its turn, if the group is empty then. */
  #administer(respond: (result: AdminResult) => void, run: (done: (result: AdminResult) => void) => void): void {
    if (this.#members.size > 0) return respond(new GroupFailure(errorCodes.NON_EMPTY_GROUP));
    this.#enqueue((finish) => {
      const done = (result: AdminResult) => {
        this.#isAdministered = false;
        if (this.#states.deleting.size > 0) this.#retryLater();
        // Admin clients retry only if the whole request fails.
        respond(result instanceof GroupFailure || !result.some(isTransient) ? result : this.#unavailable());
        finish();
      };
      const error = this.#closedError || (this.#members.size > 0 ? errorCodes.NON_EMPTY_GROUP : errorCodes.NONE);
      if (error !== errorCodes.NONE) return done(new GroupFailure(error));
      this.#isAdministered = true;
      run(done);
    });
  }

  #unavailable(): GroupFailure {
    return new GroupFailure(this.#closedError || errorCodes.COORDINATOR_NOT_AVAILABLE);
  }

  #enqueue(operation: (finish: () => void) => void): void {
    const runFirst = () =>
      this.#operations[0]?.(() => {
        // Deferred, so that a long queue of operations that finish at once does not overflow the stack.
        const next = () => {
          this.#operations.shift();
          runFirst();
        };
        if (this.#operations.length > 1) this.#ports.timers.defer(next);
        else next();
      });
    if (this.#operations.push(operation) === 1) runFirst();
  }

  #retryLater(): void {
    this.#retry.startIfIdle(sleep(RETRY_INTERVAL_MS), () => this.maintain());
  }

  /** Writes the changed records. Calls `done`, possibly before returning, with 0 or an error code. */
  #store(done: (error: number) => void): void {
    if (this.#closedError !== errorCodes.NONE) return done(this.#closedError);
    this.#records.store((isStored) => {
      if (!isStored) this.#retryLater();
      done(this.#closedError || (isStored ? errorCodes.NONE : errorCodes.COORDINATOR_NOT_AVAILABLE));
    });
  }

  #recordOf({ kind, memberId }: RecordKey<ShareGroupRecord>): ShareGroupRecord {
    const { groupId } = this;
    if (kind === "sharePartitions") return { kind, groupId, value: this.#isDeleted ? null : this.#states.snapshot() };
    if (kind === "shareGroup" || kind === "shareTargetEpoch") {
      return { kind, groupId, value: this.#isDeleted ? null : { epoch: this.#members.epoch } };
    }
    const member = this.#members.find(memberId);
    if (kind === "shareMember") return { kind, groupId, memberId, value: member?.metadata ?? null };
    if (kind === "shareTarget") return { kind, groupId, memberId, value: member?.target ?? null };
    return { kind, groupId, memberId, value: member?.assignment ?? null };
  }
}
