import type { Discovery } from "./discovery.ts";
import { messageOf } from "./errors.ts";
import type { Peer } from "./members.ts";

const CHECKING = "the leader is checking the address";
const RESULTS_MAX = 100;

/**
 * Lets the leader check that a joining node is at the address that it gives. Otherwise a mistyped address, or a second
 * process with a member's settings, would add a learner that never catches up.
 */
export class AddressChecks {
  readonly #discovery: Discovery;
  /** The problem that the last check has found, or null, by storage id and address. */
  readonly #results = new Map<string, string | null>();
  readonly #inFlight = new Set<string>();

  constructor(discovery: Discovery) {
    this.#discovery = discovery;
  }

  /** Returns null once the node has responded at its address. Until then, each call starts another check. */
  problemOf(peer: Peer): string | null {
    const key = `${peer.storage} ${peer.address}`;
    const problem = this.#results.get(key);
    if (problem === null) this.#results.delete(key);
    else if (!this.#inFlight.has(key)) void this.#check(key, peer);
    return problem === undefined ? CHECKING : problem;
  }

  async #check(key: string, { storage, address }: Peer): Promise<void> {
    this.#inFlight.add(key);
    const problem = await this.#discovery.introduce(address).then(
      (other) => (other.storage === storage ? null : `${address} leads to another process, which is node ${other.id}`),
      (error: unknown) => `the leader ${messageOf(error)}`,
    );
    this.#inFlight.delete(key);
    if (this.#results.size >= RESULTS_MAX) this.#results.clear();
    this.#results.set(key, problem);
  }
}
