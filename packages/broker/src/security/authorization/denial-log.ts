import type { Clock, LogFields, Logger } from "../../ports.ts";

/** A repeated denial is logged once per interval, with a count. */
const REPEAT_INTERVAL_MS = 60_000;
/** Maximum number of distinct denials logged per interval. Clients choose the resource names. */
const LOGGED_MAX = 1000;

interface LoggedDenial {
  readonly fields: LogFields;
  again: number;
}

/** Logs denied requests as `permission denied`, and summarizes repetitions. */
export class DenialLog {
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #logger: Logger;
  #logged = new Map<string, LoggedDenial>();
  #suppressed = 0;
  #sinceMs = 0;

  constructor(ports: { clock: Pick<Clock, "monotonicMs">; logger: Logger }) {
    this.#clock = ports.clock;
    this.#logger = ports.logger;
  }

  /**
   * @param key Equal for the repetitions of a denial.
   * @param describe Called only if the denial is logged.
   */
  log(key: string, describe: () => LogFields): void {
    this.#rollInterval();
    const logged = this.#logged.get(key);
    if (logged !== undefined) logged.again++;
    else if (this.#logged.size >= LOGGED_MAX) this.#suppressed++;
    else {
      const fields = describe();
      this.#logged.set(key, { fields, again: 0 });
      this.#logger.info("permission denied", fields);
    }
  }

  #rollInterval(): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs - this.#sinceMs < REPEAT_INTERVAL_MS) return;
    this.#sinceMs = nowMs;
    for (const { fields, again } of this.#logged.values()) {
      if (again > 0) this.#logger.info("permission denied again", { ...fields, times: again });
    }
    if (this.#suppressed > 0) this.#logger.info("permission denied for more resources", { times: this.#suppressed });
    this.#logged = new Map();
    this.#suppressed = 0;
  }
}
