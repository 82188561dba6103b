import type { MetadataImage } from "@chronik/broker/testing";
import { sleep, type Task } from "@chronik/wal/internal";
import { simulatedScope } from "../../client/simulated-scope.ts";
import type { Period } from "../../history/queue-checks.ts";
import type { Rest } from "../plan.ts";
import type { SimWorld } from "../sim-world.ts";

export interface SwitchedSettingOptions {
  readonly world: SimWorld;
  /** The setting is on while this rests; null for never. */
  readonly rest: Rest | null;
  readonly isOn: (image: MetadataImage) => boolean;
  /** Makes one attempt to change it. */
  readonly request: (isOn: boolean) => Task<unknown>;
}

const POLL_INTERVAL_MS = 20;
const RETRY_MS = 100;

/**
 * A setting that an operator turns on and off during the faults, and off afterwards. A request whose response was lost
 * may take effect at any later time, so the state is read from the nodes instead of the responses.
 */
export class SwitchedSetting {
  /** The periods in which every running node had the setting on. */
  readonly periods: Period[] = [];
  readonly #options: SwitchedSettingOptions;
  #isWanted = false;

  constructor(options: SwitchedSettingOptions) {
    this.#options = options;
  }

  start(): void {
    const { world, rest } = this.#options;
    if (rest === null) return;
    const want = (isWanted: boolean) => () => {
      this.#isWanted = isWanted;
    };
    world.rest(rest, { begin: want(true), end: want(false) });
    const tasks = simulatedScope(world.queue);
    tasks.run(this.#enforce());
    tasks.run(this.#observe());
  }

  #states(): boolean[] {
    const { world, isOn } = this.#options;
    return world.cluster.ids.flatMap((id) => world.cluster.inspect(id)?.log.metadata.image ?? []).map(isOn);
  }

  *#enforce(): Task {
    const { world, request } = this.#options;
    for (;;) {
      const isWanted = this.#isWanted && !world.isCalm;
      if (this.#states().includes(!isWanted)) yield* request(isWanted);
      yield* sleep(RETRY_MS);
    }
  }

  *#observe(): Task {
    const { queue } = this.#options.world;
    let period: { fromMs: number; toMs: number } | null = null;
    for (;;) {
      const states = this.#states();
      if (states.length === 0 || states.includes(false)) period = null;
      else if (period !== null) period.toMs = queue.nowMs;
      else {
        period = { fromMs: queue.nowMs, toMs: queue.nowMs };
        this.periods.push(period);
      }
      yield* sleep(POLL_INTERVAL_MS);
    }
  }
}
