import { type MessageLoop, NO_NODE } from "@chronik/raft-core";
import { type BatchCommand, type BatchHeader, encodeBatch, setFloor, withoutCommands } from "./batch.ts";
import type { Call, CallOptions, Calls } from "./calls.ts";
import { show } from "./checks.ts";
import { CommandRejection, RaftNodeError } from "./errors.ts";
import type { BatchListener } from "./replica.ts";
import { isKeptRejection, type KeptResult, type Session } from "./sessions.ts";
import { ELECTION_TIMEOUT_TICKS } from "./timing.ts";
import { decodeValue, encodeValue, framedBytes } from "./values.ts";

const MIB = 1024 * 1024;
/** Maximum size of an encoded command. */
export const COMMAND_BYTES_MAX = 4 * MIB;
const REQUEST_ID_LENGTH_MAX = 256;
/** Size at which further commands go into a new batch. */
const BATCH_BYTES = MIB / 4;
/** Further commands wait in the queue while this many bytes or batches are proposed and not yet applied. */
const PROPOSED_BYTES_MAX = 4 * MIB;
const PROPOSED_BATCHES_MAX = 32;
const DEPOSED = "this node no longer leads in the term in which the command was submitted";

/** The options of `submit`. */
export interface SubmitOptions extends CallOptions {
  /**
   * Identifies the command across retries, on any node. If an earlier command had the same id, this one is not applied:
   * the call gets the earlier result, or rejects with `requestIdReused` if the commands differ. At most 256 characters.
   * Prefer `randomUUIDv7()` of `node:crypto`, which protects a retry at any age if the clocks are right. Other ids are
   * forgotten after 2.4 million more.
   */
  readonly requestId?: string | undefined;
}

export interface SubmitterOptions {
  readonly storage: number;
  readonly session: number;
  readonly pendingBytesMax: number;
  readonly calls: Calls;
  readonly loop: () => MessageLoop;
  /** Whether commands have to stay in the queue for now. */
  readonly isPaused: () => boolean;
}

interface Submission extends BatchCommand {
  readonly bytes: number;
  readonly call: Call;
  /** If set, the command may enter the log only while this node leads in that term. */
  readonly term: number | undefined;
}

interface Batch {
  readonly sequence: number;
  readonly data: Buffer;
  readonly calls: readonly Call[];
  readonly proposedAtTick: number;
  /** Whether its commands are bound to the term in which it was first proposed. */
  readonly isBound: boolean;
}

/**
 * Gets this process's commands into the log, in the order of the calls. The commands of one event loop turn form a
 * batch. A proposal can be lost without notice, so all unapplied batches are proposed again after a change of leader or
 * a timeout. `Sessions` discards the duplicates.
 *
 * A batch that is bound to a term is proposed again without its commands. Whichever version is committed first takes
 * the sequence, so either the commands are applied at the position that their leader gave them, or they never are.
 */
export class Submitter {
  /**
   * Set while calls give up because the state machine is slower than the load. Their commands still have to be applied,
   * so further ones would only make the backlog grow until every call timed out.
   */
  isOverloaded = false;
  readonly #options: SubmitterOptions;
  #queue: Submission[] = [];
  #queuedBytes = 0;
  /** The batches that have been proposed at least once and not applied, by consecutive sequence. */
  readonly #batches: Batch[] = [];
  #proposedBytes = 0;
  #nextSequence = 1;
  /** The next batch to propose. It is lower than `#nextSequence` during a retransmission. */
  #unsentSequence = 1;
  #isFlushDue = false;
  #ticks = 0;
  #ticksWithoutProgress = 0;
  /** The commit index when the timeout passed. The batches count as lost if applying it has not brought them. */
  #overdueIndex = 0;

  constructor(options: SubmitterOptions) {
    this.#options = options;
  }

  get pendingBytes(): number {
    return this.#queuedBytes + this.#proposedBytes;
  }

  submit(value: unknown, options: SubmitOptions | undefined, term?: number): Promise<unknown> {
    const requestId = encodeRequestId(options?.requestId);
    const encoded = encodeValue(value, "the command");
    const bytes = framedBytes(requestId) + framedBytes(encoded);
    if (bytes > COMMAND_BYTES_MAX) {
      throw new RangeError(`the command has ${bytes} bytes, and the limit is ${COMMAND_BYTES_MAX}; split it`);
    }
    const { calls, pendingBytesMax } = this.#options;
    // An earlier attempt with the same request id may have been applied, whatever becomes of this one.
    const call = calls.begin(options, { ownKey: "requestId", outcome: requestId === "" ? "notApplied" : "unknown" });
    if (this.isOverloaded) call.fail("overloaded", "the state machine cannot keep up with the commands; retry later");
    if (this.pendingBytes > 0 && this.pendingBytes + bytes > pendingBytesMax) {
      call.fail("overloaded", `pending commands exceed pendingBytesMax (${pendingBytesMax}); retry later`);
    }
    this.#failIfDeposed(call, term);
    if (call.isSettled) return call.promise;
    const command = typeof encoded === "string" ? encoded : Buffer.from(encoded);
    this.#queue.push({ requestId, command, bytes, call, term });
    this.#queuedBytes += bytes;
    this.flushSoon();
    return call.promise;
  }

  /** Called when proposals may have been lost. Those whose callers have given up are not sent again. */
  resend(): void {
    for (const { call, term } of this.#queue) this.#failIfDeposed(call, term);
    while (this.#batches[0]?.calls.every(({ isSettled }) => isSettled)) this.#shift();
    this.#unsentSequence = this.#floor();
    this.#ticksWithoutProgress = 0;
    this.flushSoon();
  }

  tick(): void {
    this.#dropAbandoned();
    const { role, commit, applied } = this.#options.loop().basicStatus();
    const oldest = this.#batches[0];
    const isOld = ++this.#ticks - (oldest?.proposedAtTick ?? this.#ticks) >= ELECTION_TIMEOUT_TICKS;
    this.isOverloaded = isOld && applied < commit && oldest!.calls.some(({ isSettled }) => isSettled);
    // A leader loses no proposal without losing its leadership.
    if (this.#batches.length > 0 && role !== "leader") {
      if (++this.#ticksWithoutProgress === ELECTION_TIMEOUT_TICKS) this.#overdueIndex = commit;
      if (this.#ticksWithoutProgress >= ELECTION_TIMEOUT_TICKS && applied >= this.#overdueIndex) this.resend();
    }
    this.#flush();
  }

  /** Returns the listener for the results of a batch that is being applied, if this process still waits for it. */
  listenerOf({ storage, session, sequence }: BatchHeader): BatchListener | undefined {
    if (storage !== this.#options.storage || session !== this.#options.session) return undefined;
    if (this.#batches[0]?.sequence !== sequence) return undefined;
    const { calls } = this.#shift();
    return {
      discard: () => failDiscarded(calls),
      resolve: (position, result) => calls[position]!.resolve(result),
      reject: (position, error) => calls[position]!.reject(error),
      settleFrom: (position, result) => settleFrom(calls[position]!, result),
    };
  }

  /** Settles the calls whose commands arrived inside a snapshot. */
  onRestored(own: Session | undefined): void {
    if (own?.session !== this.#options.session) return;
    for (const { sequence, results } of own.batches) {
      if (this.#batches[0]?.sequence !== sequence) continue;
      const { calls } = this.#shift();
      if (results.length === 0) failDiscarded(calls);
      else for (const [position, call] of calls.entries()) settleFrom(call, results[position]!);
    }
  }

  #failIfDeposed(call: Call, term: number | undefined): void {
    if (term === undefined) return;
    const status = this.#options.loop().basicStatus();
    if (status.role !== "leader" || status.term !== term) call.fail("notLeader", DEPOSED);
  }

  #floor(): number {
    return this.#batches[0]?.sequence ?? this.#nextSequence;
  }

  #shift(): Batch {
    const batch = this.#batches.shift()!;
    this.#proposedBytes -= batch.data.length;
    this.#unsentSequence = Math.max(this.#unsentSequence, this.#floor());
    this.#ticksWithoutProgress = 0;
    if (this.#queue.length > 0) this.flushSoon();
    return batch;
  }

  /** Forgets the queued commands whose callers have given up. */
  #dropAbandoned(): void {
    if (!this.#queue.some(({ call }) => call.isSettled)) return;
    this.#queue = this.#queue.filter(({ call }) => !call.isSettled);
    this.#queuedBytes = this.#queue.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  flushSoon(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    setImmediate(() => {
      this.#isFlushDue = false;
      this.#flush();
    });
  }

  #flush(): void {
    if (this.#queue.length === 0 && this.#unsentSequence === this.#nextSequence) return;
    const loop = this.#options.loop();
    if (loop.basicStatus().leader === NO_NODE) return;
    loop.batch(() => {
      for (; this.#unsentSequence < this.#nextSequence; this.#unsentSequence++) {
        const { data, isBound } = this.#batches[this.#unsentSequence - this.#floor()]!;
        // A copy, because the log or the network may still have the bytes of the first proposal.
        const again = Buffer.from(new Uint8Array(isBound ? withoutCommands(data) : data).buffer);
        setFloor(again, this.#floor());
        if (!loop.propose([again]).ok) return;
      }
      while (this.#mayPropose() && this.#proposeQueued(loop));
    });
  }

  #mayPropose(): boolean {
    const hasCapacity = this.#proposedBytes < PROPOSED_BYTES_MAX && this.#batches.length < PROPOSED_BATCHES_MAX;
    return this.#queue.length > 0 && hasCapacity && !this.#options.isPaused();
  }

  /** Proposes the head of the queue as a new batch. If that is rejected, the commands stay in the queue. */
  #proposeQueued(loop: MessageLoop): boolean {
    const submissions: Submission[] = [];
    let bytes = 0;
    let taken = 0;
    while (taken < this.#queue.length && bytes < BATCH_BYTES) {
      const submission = this.#queue[taken]!;
      if (submissions.length > 0 && submission.term !== submissions[0]!.term) break;
      taken++;
      this.#failIfDeposed(submission.call, submission.term);
      if (submission.call.isSettled) continue;
      submissions.push(submission);
      bytes += submission.bytes;
    }
    if (submissions.length > 0) {
      const { storage, session } = this.#options;
      const sequence = this.#nextSequence;
      const data = encodeBatch({ storage, session, sequence, floor: this.#floor() }, submissions, bytes);
      if (!loop.propose([data]).ok) return false;
      const calls = submissions.map(({ call }) => call);
      for (const call of calls) call.outcome = "unknown";
      const isBound = submissions[0]!.term !== undefined;
      this.#batches.push({ sequence, data, calls, proposedAtTick: this.#ticks, isBound });
      this.#proposedBytes += data.length;
      this.#unsentSequence = ++this.#nextSequence;
    }
    for (const removed of this.#queue.splice(0, taken)) this.#queuedBytes -= removed.bytes;
    return true;
  }
}

function encodeRequestId(requestId: string | undefined): string {
  if (requestId === undefined) return "";
  if (typeof requestId === "string" && requestId !== "" && requestId.length <= REQUEST_ID_LENGTH_MAX) {
    return JSON.stringify(requestId);
  }
  throw new TypeError(`requestId must be a string of 1 to ${REQUEST_ID_LENGTH_MAX} characters, not ${show(requestId)}`);
}

function failDiscarded(calls: readonly Call[]): void {
  for (const call of calls) {
    call.outcome = call.initialOutcome;
    call.fail("notLeader", DEPOSED);
  }
}

function settleFrom(call: Call, result: KeptResult): void {
  if (result === null) {
    call.outcome = "applied";
    call.fail("resultUnavailable", "the command was applied, but its result is too old, too large or not encodable");
  } else if (isKeptRejection(result)) {
    const { message, code, failure } = result;
    const outcome = failure === "requestIdReused" ? "notApplied" : "unknown";
    call.reject(failure ? new RaftNodeError(failure, message, { outcome }) : new CommandRejection(message, { code }));
  } else call.resolve(decodeValue(result));
}
