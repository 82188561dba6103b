/**
 * The metadata state machine: applies committed Raft entries to produce successive images.
 *
 * Applying and publishing are separate steps. `apply` runs inside the Raft message loop and only computes the next
 * image. {@link MetadataLog.flush} publishes once per event loop turn: it updates `image`, calls the listeners, and
 * then calls the callbacks of this node's proposals, in log order.
 *
 * Invariants:
 * - `image` is the last image passed to the listeners. Readers never see a topic or leader that the node has not acted
 *   on, and a callback always sees the effect of its own command.
 * - The replicated state (image and request window) is a function of the log alone.
 * - An undecodable entry stops the node. Skipping it would make all later images diverge.
 */

import { errorCodes } from "@chronik/kafka-protocol";
import type { Entry, NodeId, StateMachine } from "@chronik/raft-core";
import type { Timers } from "../ports.ts";
import { applyCommand } from "./apply/apply-command.ts";
import type { MetadataRules } from "./apply/rules.ts";
import type { CommandResult, MetadataCommand } from "./command.ts";
import { levelOf } from "./command-table.ts";
import { EMPTY_IMAGE, type MetadataImage } from "./image.ts";
import { MetadataError } from "./metadata-error.ts";
import { PendingProposals, type ProposalLimits } from "./pending-proposals.ts";
import type { ImageListener, Metadata, ProposalDone, ProposalOptions, ProposalSink } from "./ports.ts";
import { decodeProposal, type Proposal, type RequestId } from "./proposal-codec.ts";
import { RequestWindow } from "./request-window.ts";
import { decodeSnapshot, encodeSnapshot } from "./snapshot-codec.ts";
import { SnapshotParts } from "./snapshot-parts.ts";
import { assertSuccessor } from "./succession.ts";

export interface MetadataLogOptions {
  readonly nodeId: NodeId;
  /** Identifies this run of the process; unique across all nodes. */
  readonly incarnation: string;
  readonly sink: ProposalSink;
  readonly timers: Timers;
  readonly rules: MetadataRules;
  readonly limits?: Partial<ProposalLimits>;
}

const OUTCOME_UNKNOWN: CommandResult = {
  error: errorCodes.REQUEST_TIMED_OUT,
  message: "the change was committed, but its result is not known to this node",
};

export class MetadataLog implements StateMachine, Metadata {
  readonly #rules: MetadataRules;
  readonly #timers: Timers;
  readonly #proposals: PendingProposals;
  readonly #listeners = new Set<ImageListener>();
  #applied: MetadataImage = EMPTY_IMAGE;
  #window = new RequestWindow();
  #published: MetadataImage = EMPTY_IMAGE;
  /** Callbacks whose entries are in `#applied`, in log order. */
  #completions: { readonly done: ProposalDone; readonly result: CommandResult }[] = [];
  /** Pre-encoded parts of the next snapshot. */
  #parts = new SnapshotParts();
  #flushIsDue = false;
  #flushing = false;

  constructor(options: MetadataLogOptions) {
    this.#rules = options.rules;
    this.#timers = options.timers;
    this.#proposals = new PendingProposals(options);
  }

  get image(): MetadataImage {
    return this.#published;
  }

  /** Index of the last applied entry; may be ahead of `image.appliedIndex` until the end of the event loop turn. */
  get appliedIndex(): number {
    return this.#applied.appliedIndex;
  }

  /** Proposals of this node that it has not seen applied yet. */
  get pendingProposalCount(): number {
    return this.#proposals.count;
  }

  onChange(listener: ImageListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  propose(command: MetadataCommand, options: ProposalOptions, done: ProposalDone): void {
    const rejection = checkFeatureLevel(command, this.#applied);
    if (rejection === null)
      this.#proposals.submit(command, { ...options, basisIndex: this.#applied.appliedIndex }, done);
    else this.#timers.defer(() => done(rejection));
  }

  /** Call when a new leader is known. Resends pending proposals immediately. */
  leaderChanged(): void {
    this.#proposals.resendAll();
  }

  /** Called by the Raft message loop. Throws {@link MetadataError} for an entry that cannot be applied. */
  apply(entry: Entry): void {
    const { requestId, basisIndex, command } = decodeEntry(entry);
    const verdict = this.#window.admit({ requestId, basisIndex }, entry.index);
    if (verdict === "fresh") {
      const { image, result } = applyCommand(this.#applied, command, entry.index, this.#rules);
      assertSuccessor(this.#applied, image);
      this.#applied = image;
      this.#complete(requestId, result);
    } else {
      this.#applied = { ...this.#applied, appliedIndex: entry.index };
      if (verdict === "expired") this.#proposals.renew(requestId, entry.index);
      // A duplicate. Its proposer is still waiting only if a snapshot covered the original entry.
      else this.#complete(requestId, OUTCOME_UNKNOWN);
    }
    this.#scheduleFlush();
  }

  prepareSnapshot(done: () => void): void {
    this.#parts.encode(this.#applied, this.#timers, done);
  }

  snapshot(): Uint8Array {
    const parts = this.#parts;
    this.#parts = new SnapshotParts();
    const state = { image: this.#applied, appliedRequests: this.#window.applied() };
    return encodeSnapshot(state, (topic) => parts.topic(topic));
  }

  /** Called by the Raft message loop. Throws {@link MetadataError} for an invalid snapshot. */
  restore(data: Uint8Array): void {
    SIMULATION: globalThis.chronikSometimes?.("a node restores a snapshot of the metadata log");
    const { image, appliedRequests } = decodeSnapshot(data);
    this.#applied = image;
    this.#window = new RequestWindow(appliedRequests);
    this.#scheduleFlush();
  }

  /**
   * Publishes what has been applied. Runs automatically at the end of the event loop turn, but may be called earlier.
   */
  flush(): void {
    if (this.#flushing) return;
    this.#flushing = true;
    try {
      // Listeners and callbacks may re-enter the message loop and apply more entries.
      while (this.#published !== this.#applied) this.#publish();
    } finally {
      this.#flushing = false;
    }
  }

  /** Fails pending proposals with REQUEST_TIMED_OUT and removes all listeners. */
  stop(): void {
    this.#listeners.clear();
    this.#proposals.stop();
  }

  #publish(): void {
    const before = this.#published;
    const after = this.#applied;
    const completions = this.#completions;
    this.#published = after;
    this.#completions = [];
    for (const listener of this.#listeners) listener(before, after);
    for (const { done, result } of completions) done(result);
  }

  #complete(requestId: RequestId, result: CommandResult): void {
    const done = this.#proposals.take(requestId);
    if (done !== undefined) this.#completions.push({ done, result });
  }

  #scheduleFlush(): void {
    if (this.#flushIsDue) return;
    this.#flushIsDue = true;
    this.#timers.defer(() => {
      this.#flushIsDue = false;
      this.flush();
    });
  }
}

/** Rejects commands above the cluster's feature level, which would stop any node that cannot read them. */
function checkFeatureLevel(command: MetadataCommand, { featureLevel }: MetadataImage): CommandResult | null {
  const level = levelOf(command);
  if (level <= featureLevel || command.kind === "setFeatureLevel") return null;
  const message =
    `this needs feature level ${level}, and the cluster is at ${featureLevel}: every node must be up ` +
    "and run this version first, and the upgrade must be finalized";
  return { error: errorCodes.UNSUPPORTED_VERSION, message };
}

function decodeEntry(entry: Entry): Proposal {
  try {
    return decodeProposal(entry.data);
  } catch (cause) {
    if (!(cause instanceof MetadataError)) throw cause;
    const message = `entry ${entry.index} of the metadata log: ${cause.message}`;
    throw new MetadataError(cause.code, message, { cause });
  }
}
