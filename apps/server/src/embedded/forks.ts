import { ServerError } from "@chronik/common";

import type { Member } from "./member.ts";
import type { Storage } from "./storage.ts";
import { untilReplicated } from "./until-replicated.ts";

export interface ForksOptions<Kafka> {
  readonly members: readonly Member[];
  readonly storage: Storage;
  /** Starts the same nodes on other storage. They run until `lifetime` ends. */
  readonly start: (storage: Storage, lifetime: AsyncDisposableStack) => Promise<Kafka>;
}

/** Creates forks of a running node or cluster. */
export class Forks<Kafka> {
  readonly #options: ForksOptions<Kafka>;
  readonly #copying = new Set<Promise<Storage>>();
  #hasEnded = false;

  constructor(options: ForksOptions<Kafka>) {
    this.#options = options;
  }

  async fork(): Promise<Kafka> {
    if (this.#hasEnded) throw new ServerError("NODE_FAILED", "this Kafka is closed; fork it before you close it");
    return withLifetime(async (lifetime) => {
      const copying = this.#copy(lifetime);
      this.#copying.add(copying);
      const storage = await copying.finally(() => this.#copying.delete(copying));
      return this.#options.start(storage, lifetime);
    });
  }

  /** Rejects new forks and waits until those in progress have copied their data. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    await Promise.allSettled(this.#copying);
  }

  /** The copy contains everything that was acknowledged before this call. */
  async #copy(lifetime: AsyncDisposableStack): Promise<Storage> {
    const { members, storage } = this.#options;
    await untilReplicated(members);
    await Promise.all(members.map((member) => member.checkpoint()));
    return storage.copy(lifetime);
  }
}

/** Runs `start` with a new lifetime, and releases everything it started if it fails. */
export async function withLifetime<Result>(
  start: (lifetime: AsyncDisposableStack) => Promise<Result>,
): Promise<Result> {
  const lifetime = new AsyncDisposableStack();
  try {
    return await start(lifetime);
  } catch (error) {
    // The caller needs the cause of the failed start, so a second error must not replace it.
    await lifetime.disposeAsync().catch((second: Error) => process.emitWarning(second));
    throw error;
  }
}
