import { RaftNodeError } from "./errors.ts";
import { describeStalledLog } from "./failures.ts";
import type { NodeEvents } from "./node-events.ts";
import { describeUnfinishedChange, memberInfos, type NodeParts } from "./node-status.ts";
import { ELECTION_TIMEOUT_TICKS } from "./timing.ts";

export interface ReportedParts extends NodeParts {
  readonly store: NodeParts["store"] & { readonly isBusy: boolean; readonly lastProgressMs: number };
  readonly digests: { readonly lastProgressMs: number };
}

/** Watches a node, and emits its changes of membership and the warnings about what has stalled. */
export class Reporter {
  readonly #parts: ReportedParts;
  readonly #events: NodeEvents;
  #ticksAsLearner = 0;
  #membersIndex = 0;
  #metadata: unknown;

  constructor(parts: ReportedParts, events: NodeEvents) {
    this.#parts = parts;
    this.#events = events;
  }

  tick(): void {
    const { log, ports } = this.#parts;
    if (log.isStalled) this.#events.warn(new RaftNodeError("storageSlow", describeStalledLog(ports.storage)));
    this.#warnOfStalledMachine();
    this.#warnOfUnfinishedChange();
    this.#reportMembers();
  }

  #warnOfStalledMachine(): void {
    const { settings, replica, store, digests } = this.#parts;
    const { timeoutMs } = settings;
    const { activity } = replica;
    const sinceMs = Math.max(activity?.sinceMs ?? 0, store.isBusy ? store.lastProgressMs : 0, digests.lastProgressMs);
    if ((activity === null && !store.isBusy) || performance.now() - sinceMs < timeoutMs) return;
    const message = `${activity?.what ?? "a snapshot"} has made no progress for ${timeoutMs} ms in the state machine`;
    this.#events.warn(new RaftNodeError("machineSlow", message));
  }

  #warnOfUnfinishedChange(): void {
    const { settings, store } = this.#parts;
    const message = describeUnfinishedChange(this.#parts);
    // A call usually waits for a long restore, and promotes the node soon after it.
    this.#ticksAsLearner = message === null || store.isBusy ? 0 : this.#ticksAsLearner + 1;
    if ((this.#ticksAsLearner * settings.electionTimeoutMs) / ELECTION_TIMEOUT_TICKS <= settings.timeoutMs) return;
    this.#events.warn(new RaftNodeError("changeUnfinished", message!));
  }

  #reportMembers(): void {
    const { loop, replica, bootstrap } = this.#parts;
    const { metadata } = replica.state;
    const { configurationIndex, commit, configuration } = loop.status();
    const isFinal = configurationIndex <= commit && configuration.votersOutgoing.length === 0;
    const hasNewMembers = configurationIndex > this.#membersIndex;
    if (!isFinal || configurationIndex === 0 || (!hasNewMembers && metadata === this.#metadata)) return;
    this.#membersIndex = configurationIndex;
    this.#metadata = metadata;
    this.#events.reportMembers(memberInfos(this.#parts));
    if (hasNewMembers) bootstrap.warnIfOutgrown();
  }
}
