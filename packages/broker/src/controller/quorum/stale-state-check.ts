/**
 * Guards against voting with outdated state. From startup until registration, the node polls the other members of the
 * metadata quorum:
 *
 * - If they know a newer state of its data directory, this one is an older copy and the node must rejoin.
 * - After a crash, the newest directory is indistinguishable from a restored snapshot of a running machine. The node
 *   therefore uses the other members' logs and terms in elections ({@link Caution}). After a timeout it stops waiting
 *   for unresponsive members, since a majority must suffice, and for members with a replaced directory, which may have
 *   the longest log but cannot be elected.
 */
import { type Configuration, type LogEnd, type MessageLoop, membersOf, type NodeId } from "@chronik/raft-core";
import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import { NO_NODE } from "../../metadata/index.ts";
import type { Address, Clock, PeerNetwork } from "../../ports.ts";
import { type Introduction, type RaftEnd, sendIntroduction } from "./peer-requests.ts";

/** Long enough for several elections, and for nodes started together to come up. */
export const SILENCE_MS_MAX = 3000;
const INTERVAL_MS = 200;

export interface StaleStateCheckInit {
  readonly introduction: () => Introduction;
  readonly configuration: () => Configuration;
  readonly addressOf: (node: NodeId) => Address | undefined;
  /** Whether the previous process did not shut down cleanly. */
  readonly hasCrashed: boolean;
  /** The last entry of this node's log. */
  readonly logEnd: () => LogEnd;
  readonly isRegistered: () => boolean;
  /** Whether this node accepts the member's votes. */
  readonly isMember: (node: NodeId) => boolean;
  readonly onOutdated: () => void;
  readonly loop: Pick<MessageLoop, "basicStatus" | "setCaution">;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly clock: Clock;
  readonly scope: Scope;
}

interface PeerState extends RaftEnd {
  readonly atMs: number;
}

export class StaleStateCheck {
  readonly #init: StaleStateCheckInit;
  readonly #responses = new Map<NodeId, PeerState>();
  /** Nodes with a request in flight. Each request may cost a TLS handshake, so more would overload a busy node. */
  readonly #inFlight = new Set<NodeId>();
  readonly #polling: TaskSlot;
  #startedMs = 0;

  constructor(init: StaleStateCheckInit) {
    this.#init = init;
    this.#polling = new TaskSlot(init.scope);
  }

  start(): void {
    this.#startedMs = this.#init.clock.monotonicMs();
    this.#polling.start(this.#poll());
  }

  /** Whether the member recently reported a log that is no longer than this node's. */
  isBehind(node: NodeId): boolean {
    const response = this.#responses.get(node);
    if (response === undefined || this.#init.clock.monotonicMs() - response.atMs >= SILENCE_MS_MAX) return false;
    const own = this.#init.logEnd();
    return further(own, response) === own;
  }

  *#poll(): Task {
    const { isRegistered, configuration, loop } = this.#init;
    while (!isRegistered()) {
      for (const node of membersOf(configuration())) this.#ask(node);
      this.#updateCaution();
      yield* sleep(INTERVAL_MS);
    }
    loop.setCaution(null);
  }

  #others(): NodeId[] {
    const { nodeId } = this.#init.introduction();
    return this.#init.configuration().voters.filter((voter) => voter !== nodeId);
  }

  #ask(node: NodeId): void {
    const { introduction, addressOf, network, onOutdated, clock } = this.#init;
    const address = addressOf(node);
    if (address === undefined || node === introduction().nodeId || this.#inFlight.has(node)) return;
    this.#inFlight.add(node);
    sendIntroduction(network, address, introduction(), (response) => {
      this.#inFlight.delete(node);
      if (!this.#polling.isRunning || response instanceof Error || response.nodeId !== node) return;
      // Another cluster's log says nothing about this one's.
      if (response.rejection === "apart") return;
      if (response.rejection === "outdated") return onOutdated();
      this.#responses.set(node, { ...response.raft, atMs: clock.monotonicMs() });
      this.#updateCaution();
    });
  }

  #updateCaution(): void {
    const { hasCrashed, loop, clock, isMember } = this.#init;
    const others = this.#others();
    if (!hasCrashed || others.length === 0) return;
    const nowMs = clock.monotonicMs();
    const hasWaited = nowMs - this.#startedMs >= SILENCE_MS_MAX;
    const received = others.flatMap((node) => {
      const response = this.#responses.get(node);
      if (response === undefined || nowMs - response.atMs >= SILENCE_MS_MAX) return [];
      return hasWaited && !isMember(node) ? [] : [response];
    });
    const isKnown = received.length === others.length || hasWaited;
    const { term, leader } = loop.basicStatus();
    // A leader elected in the meantime had a majority and will send the missing entries.
    if (leader !== NO_NODE && !isKnown) return;
    const least = isKnown ? received.reduce<LogEnd>(further, { lastTerm: 0, lastIndex: 0 }) : null;
    loop.setCaution({ least, term: Math.max(term, ...received.map((response) => response.term)) });
  }
}

function further(one: LogEnd, other: LogEnd): LogEnd {
  const ahead = other.lastTerm - one.lastTerm || other.lastIndex - one.lastIndex;
  return ahead > 0 ? { lastTerm: other.lastTerm, lastIndex: other.lastIndex } : one;
}
