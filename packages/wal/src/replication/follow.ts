import type { TimerHandle } from "../ports.ts";
import type { PartitionKey } from "./message.ts";
import type { ReplicaLog } from "./ports.ts";

/** Marks the absence of a session. Matches no message. */
export const NO_SESSION = -1;

/**
 * The phases of following a partition:
 * - `waiting`: waiting for the connection or a retry timer.
 * - `subscribing`: a subscription is queued, or sent and awaiting a response.
 * - `truncating`: the leader reported a divergence, and the repair is not durable yet.
 * - `streaming`: the logs match, and batches are flowing.
 */
export type FollowPhase = "waiting" | "subscribing" | "truncating" | "streaming";

/**
 * The state of one followed partition, for one leader and epoch.
 *
 * Invariants:
 * - `session` is set exactly while a sent subscription is active. Only messages of that session are processed.
 * - Progress never decreases. It restarts with each leader epoch, because a new leader may know less than the old one.
 */
export class Follow implements PartitionKey {
  readonly topicId: string;
  readonly partition: number;
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly log: ReplicaLog;
  phase: FollowPhase = "waiting";
  session = NO_SESSION;
  /** Highest offset acknowledged in this session, the subscription included. */
  acknowledgedOffset = -1;
  /** Log start offset last acknowledged in this session. */
  acknowledgedStartOffset = 0;
  /** Latest values received from the leader after the logs matched. */
  leaderHighWatermark = -1;
  leaderLogStartOffset = -1;
  /** Values last reported to the owner. */
  highWatermark = -1;
  logStartOffset = -1;
  /** Number of consecutive failed subscriptions. */
  failures = 0;
  /** Identifies the current repair, so that the completion of an earlier one is ignored. */
  repair: object | null = null;
  timer: TimerHandle | null = null;
  /** Whether a log failure has been reported to the owner. */
  failed = false;
  /** Shared by all appends, to avoid a closure per batch. */
  readonly onDurable: (error: Error | null) => void;

  constructor(options: {
    readonly key: PartitionKey;
    readonly leader: number;
    readonly leaderEpoch: number;
    readonly log: ReplicaLog;
    readonly onDurable: (follow: Follow, error: Error | null) => void;
  }) {
    this.topicId = options.key.topicId;
    this.partition = options.key.partition;
    this.leader = options.leader;
    this.leaderEpoch = options.leaderEpoch;
    this.log = options.log;
    this.onDurable = (error) => options.onDurable(this, error);
  }

  cancelTimer(): void {
    this.timer?.cancel();
    this.timer = null;
  }

  /** Ends the session. Its remaining messages are ignored. */
  leaveSession(phase: FollowPhase): void {
    this.phase = phase;
    this.session = NO_SESSION;
    this.acknowledgedOffset = -1;
    this.acknowledgedStartOffset = 0;
  }
}
