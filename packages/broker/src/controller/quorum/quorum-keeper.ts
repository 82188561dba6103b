/**
 * Drives the metadata quorum toward its desired state: adds learners, promotes and demotes voters, and drops removed
 * nodes. Runs only on the Raft leader; {@link nextStep} chooses each step.
 *
 * Invariant: at most one step (a membership change or a command) is in flight. Raft itself rejects a membership change
 * until the previous one is committed.
 */
import type { MessageLoop, NodeId } from "@chronik/raft-core";
import { membersOf } from "@chronik/raft-core";
import { sleep, type Task, waitAtMost } from "@chronik/wal/internal";
import type { Metadata } from "../../metadata/index.ts";
import { propose } from "../../metadata/index.ts";
import type { Clock, Logger } from "../../ports.ts";
import { nextStep, type QuorumStep } from "./next-step.ts";

const CHECK_INTERVAL_MS = 200;
/** Check interval while only the passage of time can call for a step. */
const IDLE_INTERVAL_MS = 1000;
/** Short interval between consecutive steps, because fault tolerance is reduced while a voter is being replaced. */
const NEXT_STEP_MS = 20;
const PROPOSAL_TIMEOUT_MS = 5000;

export interface QuorumKeeperOptions {
  readonly self: NodeId;
  readonly loop: Pick<MessageLoop, "status" | "changeMembership">;
  readonly metadata: Metadata;
  /** The directory ids of this node and its connected peers. */
  readonly connected: () => ReadonlyMap<NodeId, string>;
  readonly clock: Clock;
  readonly logger: Logger;
}

export class QuorumKeeper {
  readonly #options: QuorumKeeperOptions;
  readonly #unregisteredSinceMs = new Map<NodeId, number>();
  /** Ends the idle interval. Has no effect at other times. */
  #wake: () => void = () => {};

  constructor(options: QuorumKeeperOptions) {
    this.#options = options;
    options.metadata.onChange(() => this.#wake());
  }

  /** Runs while this node is the controller. */
  *run(): Task {
    this.#unregisteredSinceMs.clear();
    yield* sleep(CHECK_INTERVAL_MS);
    for (;;) {
      if (yield* this.#step()) yield* sleep(NEXT_STEP_MS);
      else if (this.#isCaughtUp()) yield* this.#idle();
      else yield* sleep(CHECK_INTERVAL_MS);
    }
  }

  onPeerConnected(): void {
    this.#wake();
  }

  /** Waits for the idle interval, or for the normal one after a change of the metadata or a new connection. */
  *#idle(): Task {
    const isWoken = yield* waitAtMost<boolean>(IDLE_INTERVAL_MS, false, (done) => {
      this.#wake = () => done(true);
    });
    if (isWoken) yield* sleep(CHECK_INTERVAL_MS);
  }

  /** Whether all peers respond and have the whole log, so that no membership change is waiting for one of them. */
  #isCaughtUp(): boolean {
    const { peers, lastIndex } = this.#options.loop.status();
    return [...peers.values()].every(({ match, recentActive }) => recentActive && match === lastIndex);
  }

  /** Takes the next step. Returns whether there was one, or a membership change is still in flight. */
  *#step(): Task<boolean> {
    const { self, loop, metadata, connected, clock } = this.#options;
    const { image } = metadata;
    const raft = loop.status();
    if (raft.configurationIndex > raft.commit || raft.configuration.votersOutgoing.length > 0) return true;
    this.#noteUnregistered(membersOf(raft.configuration));
    const nowMs = clock.monotonicMs();
    const unregisteredMs = (node: NodeId) => nowMs - (this.#unregisteredSinceMs.get(node) ?? nowMs);
    const step = nextStep({ self, raft, image, connected: connected(), unregisteredMs });
    if (step !== null) yield* this.#execute(step);
    return step !== null;
  }

  #noteUnregistered(members: readonly NodeId[]): void {
    const { clock, metadata } = this.#options;
    const unregistered = new Set(members.filter((node) => !metadata.image.nodes.has(node)));
    for (const node of this.#unregisteredSinceMs.keys()) {
      if (!unregistered.has(node)) this.#unregisteredSinceMs.delete(node);
    }
    for (const node of unregistered) {
      if (!this.#unregisteredSinceMs.has(node)) this.#unregisteredSinceMs.set(node, clock.monotonicMs());
    }
  }

  *#execute(step: QuorumStep): Task {
    const { loop, logger, metadata } = this.#options;
    if (step.kind === "change") {
      const result = loop.changeMembership(step.changes);
      if (result.ok) logger.info(`metadata quorum: ${step.what}`, { why: step.why });
      else logger.debug(`metadata quorum: postponed: ${step.what}`, { reason: result.reason });
      return;
    }
    logger.info(`metadata quorum: ${step.what}`, { why: step.why });
    yield* propose(metadata, step.command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      if (error !== 0)
        logger.warn("writing a quorum change to the metadata log failed; retrying", {
          what: step.what,
          reason: message,
        });
    });
  }
}
