import type { TimerHandle } from "@chronik/wal";
import type { BootstrapUser } from "../../config/index.ts";
import type { Metadata } from "../../metadata/index.ts";
import { hasHadUsers, LEVELS, scramChanges, scramCredentialFrom } from "../../metadata/index.ts";
import type { Hashing, Logger, Timers } from "../../ports.ts";

const PROPOSAL_TIMEOUT_MS = 5000;
const RETRY_MS = 1000;
/** Maximum time that clients wait for the users. A leader with different settings never creates them. */
const WAIT_MS_MAX = 10_000;

export interface BootstrapUsersOptions {
  readonly users: readonly BootstrapUser[];
  readonly metadata: Metadata;
  readonly hashing: Hashing | undefined;
  readonly timers: Timers;
  readonly logger: Logger;
}

/**
 * Creates a new cluster's first users, without which no client could authenticate to create others. The Raft leader
 * writes them once. It skips a cluster that has or has ever had users, because those were deleted on purpose.
 */
export class BootstrapUsers {
  readonly #options: BootstrapUsersOptions;
  #unsubscribe: (() => void) | null = null;
  #timer: TimerHandle | null = null;
  #proposing = false;
  #stopWaiting: (() => void) | null = null;

  constructor(options: BootstrapUsersOptions) {
    this.#options = options;
  }

  /** Called once this node leads the Raft group and has applied all earlier entries. */
  start(): void {
    this.stop();
    if (this.#exist()) return;
    this.#unsubscribe = this.#options.metadata.onChange(() => this.#write());
    this.#write();
  }

  /** Called when this node loses Raft leadership. */
  stop(): void {
    this.#unsubscribe?.();
    this.#unsubscribe = null;
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** Calls back once the users exist or the wait has timed out. */
  whenCreated(done: () => void): void {
    if (this.#exist()) return done();
    const { metadata, timers, logger } = this.#options;
    const end = () => {
      this.#stopWaiting?.();
      done();
    };
    const unsubscribe = metadata.onChange(() => {
      if (this.#exist()) end();
    });
    const timer = timers.set(WAIT_MS_MAX, () => {
      const needed = "every node must run this version and have the same setting";
      logger.warn(`the users of chronik.bootstrap.users do not exist yet: ${needed}`);
      end();
    });
    this.#stopWaiting = () => {
      unsubscribe();
      timer.cancel();
    };
  }

  /** Called when the node shuts down. */
  close(): void {
    this.stop();
    this.#stopWaiting?.();
  }

  #exist(): boolean {
    const { users, hashing, metadata } = this.#options;
    return users.length === 0 || hashing === undefined || hasHadUsers(metadata.image);
  }

  #write(): void {
    const { users, hashing, metadata, timers, logger } = this.#options;
    if (this.#exist()) return this.stop();
    if (this.#proposing || this.#timer !== null || metadata.image.featureLevel < LEVELS.access) return;
    this.#proposing = true;
    const changes = users.flatMap((user) =>
      scramChanges(user.mechanism, user.name, scramCredentialFrom(hashing!, user.mechanism, user)),
    );
    metadata.propose({ kind: "alterAccess", changes }, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      this.#proposing = false;
      if (error === 0) return logger.info("the cluster's first users were created", { users: users.map(nameOf) });
      if (this.#unsubscribe === null) return;
      logger.warn("creating the cluster's first users failed; retrying", { reason: message });
      this.#timer = timers.set(RETRY_MS, () => {
        this.#timer = null;
        this.#write();
      });
    });
  }
}

function nameOf({ name }: BootstrapUser): string {
  return name;
}
