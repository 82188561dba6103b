import { isThenable } from "./arguments.ts";
import type { Entry, Snapshot } from "./entry.ts";
import { invariant, RaftError } from "./error.ts";
import { copyOf, type OwnedBytes } from "./owned-bytes.ts";
import type { SnapshotStore, StateMachine } from "./ports.ts";
import type { Ready } from "./raw-node.ts";
import { decodeStoredSnapshot } from "./stored-snapshot.ts";

/** What the parts of a message loop need from it. */
export interface LoopHost {
  isRunning(): boolean;
  /** Runs `action` and processes its output, unless the loop has stopped. An error from it stops the loop. */
  resume(action: () => void): void;
}

export interface ApplierOptions extends LoopHost {
  readonly stateMachine: StateMachine;
  readonly snapshotStore: SnapshotStore | undefined;
  readonly bytes: OwnedBytes;
  /** Called when the state machine is idle again. */
  readonly onApplied: (index: number) => void;
}

/**
 * Gives the state machine the snapshot and the committed entries of each Ready, one call at a time. If a call returns a
 * promise, the rest waits for it while the node continues to vote, replicate and commit. The node hands out no further
 * entries until these are applied.
 */
export class Applier {
  /** The last index that the state machine has applied. */
  applied = 0;
  /** The last snapshot that it has restored, or is restoring. */
  restored: Snapshot | undefined;
  readonly #options: ApplierOptions;
  #restore: Snapshot | undefined;
  #entries: readonly Entry[] = [];
  #next = 0;
  #state: "idle" | "applying" | "paused" = "idle";

  constructor(options: ApplierOptions) {
    this.#options = options;
  }

  /** Whether the state machine may be in the middle of a call. */
  get isBusy(): boolean {
    return this.#state !== "idle";
  }

  apply({ restore, committed }: Ready): void {
    if (restore === undefined && committed.length === 0) return;
    const applied = restore?.index ?? this.applied;
    invariant(applied >= this.applied, "a snapshot never takes the state machine back");
    invariant(committed.length === 0 || committed[0]!.index === applied + 1, "entries are applied in log order");
    this.#restore = restore;
    this.#entries = committed;
    this.#next = 0;
    if (this.#state === "idle") this.#run();
  }

  /** Holds back entries and reads until {@link continue}. Requires an idle state machine. */
  pause(): void {
    this.#state = "paused";
  }

  continue(): void {
    this.#run();
  }

  #run(): void {
    const { isRunning, onApplied } = this.#options;
    this.#state = "applying";
    while (isRunning() && (this.#restore !== undefined || this.#next < this.#entries.length)) {
      const index = this.#restore?.index ?? this.#entries[this.#next]!.index;
      const result = this.#call();
      if (isThenable(result)) return this.#await(result, index);
      this.applied = index;
    }
    if (!isRunning()) return;
    this.#entries = [];
    this.#state = "idle";
    onApplied(this.applied);
  }

  #await(result: PromiseLike<unknown>, index: number): void {
    const { resume } = this.#options;
    result.then(
      () =>
        resume(() => {
          this.applied = index;
          this.#run();
        }),
      (error) =>
        resume(() => {
          throw failed(error);
        }),
    );
  }

  #call(): unknown {
    const { stateMachine, snapshotStore, bytes } = this.#options;
    const restore = this.#restore;
    try {
      if (restore === undefined) {
        const entry = this.#entries[this.#next++]!;
        return entry.kind === "command" ? stateMachine.apply(bytes.lend(entry)) : undefined;
      }
      this.#restore = undefined;
      this.restored = restore;
      if (snapshotStore !== undefined) return snapshotStore.restore(decodeStoredSnapshot(restore));
      if (stateMachine.restore === undefined) throw new Error("a snapshot arrived that cannot be restored");
      return stateMachine.restore(copyOf(restore.data));
    } catch (error) {
      throw failed(error);
    }
  }
}

function failed(cause: unknown): RaftError {
  return new RaftError("RAFT_STATE_MACHINE_FAILED", "the state machine failed", cause);
}
