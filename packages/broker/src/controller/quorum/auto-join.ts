import type { TimerHandle } from "@chronik/wal";
import type { Metadata } from "../../metadata/index.ts";
import type { Timers } from "../../ports.ts";

const RETRY_MS = 1000;

export interface AutoJoinOptions {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly metadata: Metadata;
  readonly isVoter: () => boolean;
  readonly timers: Timers;
}

/**
 * Implements `controller.quorum.auto.join.enable`: a registered node asks to become a voter. It asks only once per data
 * directory, so that an operator's later demotion is final.
 */
export class AutoJoin {
  readonly #options: AutoJoinOptions;
  #timer: TimerHandle | null = null;

  constructor(options: AutoJoinOptions) {
    this.#options = options;
  }

  /** Called once the node is registered. Retries until the request is recorded. */
  start(): void {
    const { nodeId, directoryId, metadata, isVoter, timers } = this.#options;
    if (isVoter() || metadata.image.desiredRoles.get(nodeId)?.directoryId === directoryId) return;
    metadata.propose({ kind: "setDesiredRole", nodeId, directoryId, role: "voter" }, { timeoutMs: RETRY_MS }, () => {});
    this.#timer = timers.set(RETRY_MS, () => this.start());
  }

  stop(): void {
    this.#timer?.cancel();
  }
}
