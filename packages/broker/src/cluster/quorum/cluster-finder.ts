/**
 * Finds the cluster for a node that nobody talks to: one that is to join, or one whose address has changed. It introduces itself to one after the
 * other of those that it could reach, for as long as it knows no leader; whoever leads then knows where to find it.
 * It also keeps asking, at a lower rate, while registered addresses are unconfirmed (see `peer-book.ts`).
 */
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import type { Address, Logger, PeerNetwork, Timers } from "../../ports.ts";
import {
  decodeIntroductionAnswer,
  encodePeerQuestion,
  type Introduction,
  type IntroductionAnswer,
  type Refusal,
} from "./peer-questions.ts";

const INTERVAL_MS = 500;
/** While it looks for somebody. */
const SEARCH_INTERVAL_MS = 100;
/** Where it has members to wait for: by then an election should have been over. */
const PATIENCE_INTERVALS = 6;

/** By then whoever was started together with this node is up. */
const TELL_AFTER_INTERVALS = 50;

export interface ClusterFinderOptions {
  readonly introduction: () => Introduction;
  /** Where somebody may listen, as of now. */
  readonly addresses: () => readonly Address[];
  /** Whether the node has members of its own to hear from. */
  readonly hasMembers: () => boolean;
  readonly leaderIsKnown: () => boolean;
  /** Whether the registered address of some node still has to be confirmed. */
  readonly hasUnconfirmedAddresses: () => boolean;
  /** Another node knows this one from now on. */
  readonly letInBy: (answer: IntroductionAnswer) => void;
  /** The other node belongs to another cluster under the same id. */
  readonly onApart: (node: NodeId) => void;
  /** The cluster knows a newer state of the node's data folder. */
  readonly onOutdated: () => void;
  /** The node is no part of the cluster any more, and will not be. */
  readonly onRemoved: () => void;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly timers: Timers;
  readonly logger: Logger;
}

const DUPLICATE_NODE_ID =
  "the cluster rejects this node: another node with this id is running. Stop this process, or it joins as soon as " +
  "the other one stops. To add a node, use an unused node.id and an empty data directory. To start a copy of a " +
  "cluster, first run chronik fork on the copied data directories";
const UPGRADE_REQUIRED =
  "the cluster refuses this node: some nodes of the cluster run a version that does not support joining";

export class ClusterFinder {
  readonly #options: ClusterFinderOptions;
  #timer: TimerHandle | null = null;
  #lostIntervals = 0;
  #asked = 0;
  #toldRefusal: Refusal | null = null;
  #hasLoggedDuplicate = false;
  /** Why nobody could be asked, as far as it was said. */
  readonly #toldSilence = new Set<string>();

  constructor(options: ClusterFinderOptions) {
    this.#options = options;
  }

  start(): void {
    this.#look();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #look(): void {
    const { timers, leaderIsKnown, hasMembers, hasUnconfirmedAddresses } = this.#options;
    this.#lostIntervals = leaderIsKnown() ? 0 : this.#lostIntervals + 1;
    const searches = this.#lostIntervals > (hasMembers() ? PATIENCE_INTERVALS : 0);
    this.#timer = timers.set(searches ? SEARCH_INTERVAL_MS : INTERVAL_MS, () => this.#look());
    if (searches || hasUnconfirmedAddresses()) this.#introduce();
  }

  #introduce(): void {
    const { addresses, introduction, network } = this.#options;
    const known = addresses();
    const address = known[this.#asked++ % known.length];
    if (address === undefined) return;
    network.ask(address, encodePeerQuestion(introduction()), (result) => {
      // After the end nobody is to be found any more.
      if (this.#timer === null) return;
      if (result instanceof Error) this.#unanswered(result);
      else this.#answered(result);
    });
  }

  /** Where this node has members to hear from, the network says itself who cannot be reached. */
  #unanswered({ message: reason }: Error): void {
    const { logger, hasMembers } = this.#options;
    const isOrdinary = this.#lostIntervals < TELL_AFTER_INTERVALS || hasMembers() || this.#toldSilence.has(reason);
    logger[isOrdinary ? "debug" : "warn"]("no cluster found to join yet", { reason });
    if (!isOrdinary) this.#toldSilence.add(reason);
  }

  #answered(bytes: Uint8Array): void {
    const { letInBy, onRemoved, onApart, onOutdated, logger } = this.#options;
    let answer: IntroductionAnswer;
    try {
      answer = decodeIntroductionAnswer(bytes);
    } catch (error) {
      logger.warn("invalid answer from another node", { reason: (error as Error).message });
      return;
    }
    const { refusal } = answer;
    if (refusal === "removed") return onRemoved();
    if (refusal === "apart") return onApart(answer.nodeId);
    if (refusal === "outdated") return onOutdated();
    if (refusal === "taken") return this.#logDuplicate(answer.nodeId);
    if (refusal === null) letInBy(answer);
    else if (refusal !== this.#toldRefusal) logger.warn(UPGRADE_REQUIRED);
    this.#toldRefusal = refusal;
  }

  /** Logs only a lasting rejection: after a crash, peers need a moment to close the old process's connections. */
  #logDuplicate(rejectedBy: NodeId): void {
    if (this.#hasLoggedDuplicate || this.#lostIntervals < TELL_AFTER_INTERVALS) return;
    this.#hasLoggedDuplicate = true;
    this.#options.logger.error(DUPLICATE_NODE_ID, { nodeId: this.#options.introduction().nodeId, rejectedBy });
  }
}
