import type { AnyApi } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { RequestContext } from "../../ports.ts";
import type { QuotaKeeper } from "./quota-keeper.ts";
import { RequestUsage } from "./request-usage.ts";

/** Maximum timer delay. Longer throttles rearm the timer. */
const TIMER_MS_MAX = 3_600_000;

/**
 * The throttling state of one connection. While it is muted, no new request is processed; in-flight requests still get
 * their responses.
 */
export class ClientThrottle {
  readonly #keeper: QuotaKeeper;
  readonly #onOver: () => void;
  #untilMs = 0;
  #timer: TimerHandle | null = null;

  constructor(keeper: QuotaKeeper, onOver: () => void) {
    this.#keeper = keeper;
    this.#onOver = onOver;
  }

  get isMuted(): boolean {
    return this.#timer !== null;
  }

  /** Returns null if no quota can apply to the request. */
  begin(api: AnyApi, context: RequestContext, requestBytes: number): RequestUsage | null {
    return this.#keeper.hasAny ? new RequestUsage(this.#keeper, this, { api, context, requestBytes }) : null;
  }

  /**
   * Mutes the connection; the latest deadline wins. Unmuting is always asynchronous, because the session is processing
   * requests during this call.
   */
  muteUntil(untilMs: number): void {
    if (untilMs <= this.#untilMs) return;
    this.#untilMs = untilMs;
    if (this.#timer === null) this.#wait();
  }

  /** Called when the connection closes. */
  end(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #wait(): void {
    const { clock, timers } = this.#keeper;
    const leftMs = Math.max(0, this.#untilMs - clock.monotonicMs());
    this.#timer = timers.set(Math.min(TIMER_MS_MAX, leftMs), () => {
      if (clock.monotonicMs() < this.#untilMs) return this.#wait();
      this.#timer = null;
      this.#onOver();
    });
  }
}
