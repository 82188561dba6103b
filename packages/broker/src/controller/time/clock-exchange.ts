/**
 * Periodically asks the other nodes for their wall clock and passes the readings to {@link ClusterClock}. A reading is
 * attributed to the midpoint of its round trip, so a shorter round trip is more accurate.
 */

import type { NodeId } from "@chronik/raft-core";
import { sleep, type Task } from "@chronik/wal/internal";
import { sendPeerRequest } from "../../peers/index.ts";
import type { Address, PeerNetwork } from "../../ports.ts";
import { CLOCK } from "../quorum/peer-requests.ts";
import type { ClusterClock } from "./cluster-clock.ts";

/** Interval once a majority agrees on the time. */
const INTERVAL_MS = 30_000;
/** Initial interval. It backs off, because a node may be down for long. */
const FIRST_INTERVAL_MS = 1000;
/** A reading with a longer round trip is too inaccurate to use. */
const ROUND_TRIP_MS_MAX = 10_000;

export interface ClockExchangeOptions {
  readonly clock: ClusterClock;
  /** The other nodes of the cluster. */
  readonly others: () => readonly NodeId[];
  /** Whether these other nodes and this one include a majority of the voters. */
  readonly isVoterMajority: (others: readonly NodeId[]) => boolean;
  /** Returns undefined if the address is unknown. */
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly network: Pick<PeerNetwork, "ask">;
}

export class ClockExchange {
  readonly #options: ClockExchangeOptions;

  constructor(options: ClockExchangeOptions) {
    this.#options = options;
    options.clock.compareWithOthers(() => options.others().length > 0);
  }

  *run(): Task {
    let intervalMs = FIRST_INTERVAL_MS;
    for (let delayMs = intervalMs; ;) {
      yield* sleep(delayMs);
      // The next round does not wait for this one, whose result therefore sets the interval after that.
      delayMs = intervalMs;
      this.ask((isSettled) => {
        // Scheduled records wait for an agreement from the moment that a second node joins.
        if (this.#options.others().length === 0) intervalMs = FIRST_INTERVAL_MS;
        else intervalMs = isSettled ? INTERVAL_MS : Math.min(2 * intervalMs, INTERVAL_MS);
      });
    }
  }

  /** Calls `done` once a majority agrees or all requests have completed; immediately if there are no other nodes. */
  ask(done: (isSettled: boolean) => void): void {
    const { clock, others, isVoterMajority, addressOf } = this.#options;
    const nodes = others();
    if (nodes.length === 0) {
      clock.alone();
      return done(true);
    }
    const readings = { leadsMs: [] as number[], memberCount: nodes.length + 1 };
    const responders: NodeId[] = [];
    const reachable = nodes.filter((node) => addressOf(node) !== undefined);
    let open = reachable.length;
    let isOver = false;
    const end = () => {
      const isSettled = clock.isSettledBy(readings);
      if (isOver || (open > 0 && !isSettled)) return;
      isOver = true;
      clock.observe(readings, isVoterMajority(responders));
      done(isSettled);
    };
    for (const node of reachable) {
      this.#askOne(addressOf(node)!, (leadMs) => {
        open--;
        if (leadMs !== null) {
          readings.leadsMs.push(leadMs);
          responders.push(node);
        }
        end();
      });
    }
    end();
  }

  #askOne(address: Address, done: (leadMs: number | null) => void): void {
    const { clock, network } = this.#options;
    const sentMs = clock.monotonicMs();
    sendPeerRequest(CLOCK, { network }, address, null, (response) => {
      const receivedMs = clock.monotonicMs();
      if (response instanceof Error || receivedMs - sentMs > ROUND_TRIP_MS_MAX) return done(null);
      done(response.wallMs - (sentMs + receivedMs) / 2);
    });
  }
}
