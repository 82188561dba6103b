import type { SeededRandom } from "@chronik/testkit";
import type { Entry, MessageLoopOptions } from "../../src/index.ts";
import type { Host } from "./host.ts";
import type { Mark } from "./marks.ts";
import { Registers } from "./registers.ts";
import { InjectedFailure } from "./sim-store.ts";
import { Violation } from "./violation.ts";

/** How the servers of a run keep their state. */
export interface ApplicationStyle {
  /** Some calls of the state machine return a promise. */
  readonly isAsync: boolean;
  readonly hasStore: boolean;
}

export interface SimApplicationOptions {
  readonly host: Host;
  readonly style: ApplicationStyle;
  readonly random: SeededRandom;
  apply(entry: Entry): void;
  /** Runs `run` after a disk delay and `extraMs`, unless the server crashes first. */
  afterDisk(run: () => void, extraMs: number): void;
  failureProbability(): number;
  mark(mark: Mark): void;
}

type Ports = Pick<MessageLoopOptions, "stateMachine" | "snapshotStore" | "onSnapshotError">;

/** The state machine and the snapshot store of one incarnation of a server. */
export class SimApplication {
  readonly #options: SimApplicationOptions;
  /** The asynchronous call that the state machine is in the middle of. */
  #busyWith: string | undefined;

  constructor(options: SimApplicationOptions) {
    this.#options = options;
  }

  /** @throws {Violation} if the state machine is in the middle of a call */
  requireIdle(use: string): void {
    if (this.#busyWith === undefined) return;
    throw new Violation(`node ${this.#options.host.id} began ${use} in the middle of ${this.#busyWith}`);
  }

  ports(): Ports {
    const { host, style, apply, mark } = this.#options;
    const onSnapshotError: Ports["onSnapshotError"] = (error) => {
      if (error.cause instanceof InjectedFailure) mark(`snapshot ${error.cause.message} failed` as Mark);
      else host.failure ??= error;
    };
    const commands = { apply: (entry: Entry) => this.#call("apply", () => apply(entry)) };
    const restore = (data: Uint8Array): void => {
      host.registers = Registers.decode(data);
    };
    if (!style.hasStore) {
      const snapshot = (): Uint8Array => {
        if (this.#fails()) throw new InjectedFailure("take");
        return host.registers.encode();
      };
      const stateMachine = {
        ...commands,
        snapshot: () => this.#call("snapshot", snapshot) as Uint8Array,
        restore: (data: Uint8Array) => this.#call("restore", () => restore(data)),
      };
      return { stateMachine, onSnapshotError };
    }
    const snapshotStore = host.store.open({
      capture: () => {
        this.requireIdle("take");
        return host.registers.encode();
      },
      restore: (load) => {
        mark("stored snapshot restored");
        return this.#callLater("restore", () => restore(load()));
      },
      later: (finish) => this.#later(() => finish(this.#fails())),
      durableLog: () => host.log.durable,
    });
    return { stateMachine: commands, snapshotStore, onSnapshotError };
  }

  #fails(): boolean {
    const { random, failureProbability } = this.#options;
    return random.chance(failureProbability());
  }

  #call(what: "apply" | "snapshot" | "restore", run: () => unknown): unknown {
    const { style, random, mark } = this.#options;
    this.requireIdle(what);
    if (!style.isAsync || !random.chance(what === "apply" ? 0.2 : 0.7)) return run();
    mark(`asynchronous ${what}`);
    return this.#callLater(what, run);
  }

  #callLater<Result>(what: string, run: () => Result): PromiseLike<Result> {
    this.requireIdle(what);
    this.#busyWith = what;
    // While there are faults, some restores outlast the transfer of the next snapshot.
    const { random, failureProbability } = this.#options;
    const isSlow = what === "restore" && failureProbability() > 0 && random.chance(0.3);
    const finish = (): Result => {
      this.#busyWith = undefined;
      return run();
    };
    return this.#later(finish, isSlow ? random.below(1_000) : 0);
  }

  /** Returns a thenable that settles in simulated time. A real promise would settle only after the whole run. */
  #later<Result>(finish: () => Result, extraMs = 0): PromiseLike<Result> {
    const settle = (resolve: (result: Result) => void, reject: (error: unknown) => void): void => {
      let result: Result;
      try {
        result = finish();
      } catch (error) {
        if (!(error instanceof InjectedFailure)) throw error;
        return reject(error);
      }
      resolve(result);
    };
    let callbacks: Parameters<typeof settle> = [() => {}, () => {}];
    this.#options.afterDisk(() => settle(...callbacks), extraMs);
    const then = (...given: typeof callbacks): void => {
      callbacks = given;
    };
    return { then } as PromiseLike<Result>;
  }
}
