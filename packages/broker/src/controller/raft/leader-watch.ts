import type { NodeId } from "@chronik/raft-core";
import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import { NO_NODE } from "../../metadata/index.ts";
import type { Random } from "../../ports.ts";

/** Time that the leader has to reconnect before it is presumed dead. */
const FORGET_AFTER_MS = 60;
/** Random spread that avoids split votes. The base delay lets the other voters forget the leader too. */
const CAMPAIGN_SPREAD_MS = 150;
const CAMPAIGN_AFTER_MS = 100;

export interface LeaderWatchOptions {
  readonly scope: Scope;
  readonly random: Random;
  /** Whether the node is connected. */
  readonly isConnected: (node: NodeId) => boolean;
  /** The leader known to this node. */
  readonly leader: () => NodeId;
  readonly forgetLeader: () => void;
  readonly campaign: () => void;
}

/**
 * Speeds up failover: a killed leader's connections close immediately, long before the election timeout.
 *
 * This is only a hint. The campaign starts with a pre-vote, which nodes that still hear from the leader reject, so a
 * broken connection between two live nodes causes no election.
 */
export class LeaderWatch {
  readonly #options: LeaderWatchOptions;
  readonly #failover: TaskSlot;

  constructor(options: LeaderWatchOptions) {
    this.#options = options;
    this.#failover = new TaskSlot(options.scope);
  }

  /** Called when a node has closed its connection to this node. A ping timeout does not count. */
  connectionBroke(node: NodeId): void {
    if (node === this.#options.leader()) this.#failover.start(this.#replace(node));
  }

  *#replace(node: NodeId): Task {
    const { random, isConnected, leader, forgetLeader, campaign } = this.#options;
    yield* sleep(FORGET_AFTER_MS);
    if (isConnected(node) || node !== leader()) return;
    forgetLeader();
    yield* sleep(CAMPAIGN_AFTER_MS - FORGET_AFTER_MS + random.below(CAMPAIGN_SPREAD_MS));
    if (!isConnected(node) && leader() === NO_NODE) campaign();
  }
}
