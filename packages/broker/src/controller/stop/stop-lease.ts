/**
 * A node's side of the lease to stop. The node alone remembers its lease, so the lease survives a controller change
 * and ends with the process. It also needs no record in the metadata log, which could not hold a new kind of record
 * during a rolling upgrade, when the lease matters most.
 *
 * Invariants:
 * - The node reports a claim from before it sends a request until the request is denied or the lease has expired. Of
 *   two nodes that request the lease together, at least one therefore sees the claim of the other.
 * - At most one request is in flight, however many callers wait.
 *
 * A client that polls without stopping the node must not keep the lease forever. A node that has had it for
 * {@link LEASE_MS} therefore yields to every node that has waited longer.
 */
import type { NodeId } from "@chronik/raft-core";
import { sleep, type Task, TaskSlot, waitAtMost } from "@chronik/wal/internal";
import type { Clock, Logger, Random } from "../../ports.ts";
import type { Lifetime } from "../../subsystem/index.ts";
import { NO_CONTROLLER, type StopArbiter } from "./stop-arbiter.ts";
import type { StopClaim, StopDecision } from "./stop-messages.ts";

/** Time from the last grant until the lease expires. */
const LEASE_MS = 60_000;
/** A waiting node loses its place in line if no client asks again within this time. */
const PLACE_KEPT_MS = 90_000;
/** Minimum time between two requests, because any client of the admin port can cause them. */
const PAUSE_MS = 100;
/** A node that has withdrawn its claim pauses for at least this long, and at most three times as long. */
const BACKOFF_MS = 200;
/** How long a request is repeated while other nodes request the lease too. */
const CONTENTION_MS_MAX = 3000;
const REQUEST_TIMEOUT_MS = 4000;

/** Whether a node may stop. */
export interface StopVerdict {
  readonly ok: boolean;
  /** Why it may not. Empty if it may. */
  readonly reason: string;
}

export interface StopLeaseOptions {
  readonly self: NodeId;
  readonly incarnation: string;
  readonly arbiter: Pick<StopArbiter, "request">;
  /** Returns the verdict if it is certain without the controller, and otherwise null. */
  readonly localVerdict: () => StopVerdict | null;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly random: Pick<Random, "below">;
  readonly logger: Logger;
}

interface Caller {
  readonly takesLease: boolean;
  readonly done: (verdict: StopVerdict) => void;
}

/** An interval on the monotonic clock. */
interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

const YES: StopVerdict = { ok: true, reason: "" };

export class StopLease {
  readonly #options: StopLeaseOptions;
  /** The callers that wait for the next request. */
  #queued: Caller[] = [];
  /** The callers of the request in flight. */
  #current: Caller[] = [];
  /** Sends the requests. Null unless the node serves clients. */
  #requests: TaskSlot | null = null;
  #isPending = false;
  /** The latest lease, including its renewals. It may have expired. */
  #lease: Period | null = null;
  #waiting: Period | null = null;

  constructor(options: StopLeaseOptions) {
    this.#options = options;
  }

  /** Consults the controller for the lifetime, in which the node serves clients. Afterward, the node may stop. */
  serve(lifetime: Lifetime): void {
    this.#requests = new TaskSlot(lifetime);
    lifetime.onEnd(() => {
      this.#requests = null;
      for (const { done } of [...this.#current.splice(0), ...this.#queued.splice(0)]) done(YES);
    });
  }

  /** Returns what the node reports to the controller. */
  claim(): StopClaim {
    const remainingMs = this.#remainingMs();
    const isActive = this.#requests !== null;
    const idle = isActive ? "none" : "inactive";
    const state = remainingMs > 0 ? "held" : isActive && this.#isPending ? "pending" : idle;
    return { incarnation: this.#options.incarnation, state, remainingMs, waitingMs: this.#waitingMs() };
  }

  /**
   * Calls `done` once, possibly synchronously. A node that is starting may always stop, because one that cannot start
   * would block a rollout. Once its storage is open, it takes the lease all the same, in case it is up before the
   * operator stops it.
   */
  check(takesLease: boolean, done: Caller["done"]): void {
    if (this.#requests === null) {
      if (takesLease) this.#renew();
      return done(YES);
    }
    this.#queued.push({ takesLease, done });
    this.#requests.startIfIdle(this.#processQueue());
  }

  *#processQueue(): Task {
    while (this.#queued.length > 0) {
      this.#current = this.#queued.splice(0);
      this.#finish(yield* this.#getDecision());
      yield* sleep(PAUSE_MS);
    }
  }

  /** Repeats the request while other nodes contend for the lease, for a limited time. */
  *#getDecision(): Task<StopDecision> {
    const { localVerdict, random } = this.#options;
    const deadlineMs = this.#nowMs() + CONTENTION_MS_MAX;
    for (;;) {
      const local = localVerdict();
      if (local !== null) return { outcome: local.ok ? "granted" : "denied", reason: local.reason };
      this.#isPending = this.#takesLease();
      const decision = yield* this.#request();
      const { outcome } = decision;
      if ((outcome !== "contended" && outcome !== "preceded") || this.#nowMs() >= deadlineMs) return decision;
      if (outcome === "preceded") this.#isPending = false;
      yield* sleep(outcome === "preceded" ? BACKOFF_MS + random.below(2 * BACKOFF_MS) : PAUSE_MS);
    }
  }

  /** Ignores a decision after the timeout: the claim was withdrawn, and another node may have been granted the lease. */
  #request(): Task<StopDecision> {
    const { self, arbiter } = this.#options;
    const yields = this.#lease !== null && this.#nowMs() - this.#lease.fromMs >= LEASE_MS;
    const request = { nodeId: self, waitingMs: this.#waitingMs(), yields };
    return waitAtMost(REQUEST_TIMEOUT_MS, NO_CONTROLLER, (done) => arbiter.request(request, done));
  }

  #finish({ outcome, reason }: StopDecision): void {
    const ok = outcome === "granted";
    if (this.#takesLease()) {
      if (ok) this.#renew();
      const waits = outcome !== "denied" && this.#remainingMs() === 0;
      this.#waiting = waits ? this.#extended(this.#waiting, PLACE_KEPT_MS) : null;
    }
    this.#isPending = false;
    for (const { done } of this.#current.splice(0)) done({ ok, reason });
  }

  #renew(): void {
    if (this.#remainingMs() === 0) this.#options.logger.info("took the lease to stop", { durationMs: LEASE_MS });
    this.#lease = this.#extended(this.#lease, LEASE_MS);
  }

  /** Returns a period that ends after the duration, and continues the given one unless that has ended. */
  #extended(period: Period | null, durationMs: number): Period {
    const nowMs = this.#nowMs();
    return { fromMs: period !== null && nowMs < period.untilMs ? period.fromMs : nowMs, untilMs: nowMs + durationMs };
  }

  #takesLease(): boolean {
    return this.#current.some(({ takesLease }) => takesLease);
  }

  #remainingMs(): number {
    return this.#lease === null ? 0 : Math.max(0, Math.ceil(this.#lease.untilMs - this.#nowMs()));
  }

  #waitingMs(): number {
    const nowMs = this.#nowMs();
    return this.#waiting === null || nowMs >= this.#waiting.untilMs ? 0 : Math.ceil(nowMs - this.#waiting.fromMs);
  }

  #nowMs(): number {
    return this.#options.clock.monotonicMs();
  }
}
