import { ClientError, type Cluster, findDefaultGroups } from "@chronik/client";
import { nodeClock } from "@chronik/common";

/** How long a result is reused, because finding the groups takes requests to every node. */
const CACHE_MS = 5000;
/** Shorter, because the first worker of a new queue may be about to start. */
const CACHE_WITHOUT_GROUP_MS = 1000;

/** Chooses the group for the calls of a queue that has no `group` option. */
export class GroupChoice {
  readonly #cluster: Cluster;
  readonly #topic: string;
  #groups: Promise<readonly string[]> = Promise.resolve([]);
  #expiresAtMs = Number.NEGATIVE_INFINITY;

  constructor(cluster: Cluster, topic: string) {
    this.#cluster = cluster;
    this.#topic = topic;
  }

  /** Returns the groups that a call may mean. @throws ClientError */
  async candidates(): Promise<readonly string[]> {
    if (nodeClock.monotonicMs() >= this.#expiresAtMs) this.#groups = this.#find();
    const groups = await this.#groups;
    return groups.length === 0 ? [this.#topic] : groups;
  }

  /** @throws ClientError, also if the topic has several groups and none is the default. */
  async choose(): Promise<string> {
    const groups = await this.candidates();
    if (groups.length === 1) return groups[0]!;
    const advice = `choose one with the option group: ${groups.join(", ")}`;
    throw new ClientError("REFUSED", `topic ${this.#topic} has several share groups; ${advice}`);
  }

  async #find(): Promise<readonly string[]> {
    // Calls that arrive meanwhile share this search.
    this.#expiresAtMs = Number.POSITIVE_INFINITY;
    try {
      const { groups, isFinal } = await findDefaultGroups(this.#cluster, this.#topic);
      const cacheMs = groups.length === 0 ? CACHE_WITHOUT_GROUP_MS : CACHE_MS;
      if (!isFinal) this.#expiresAtMs = nodeClock.monotonicMs() + cacheMs;
      return groups;
    } catch (error) {
      this.#expiresAtMs = Number.NEGATIVE_INFINITY;
      throw error;
    }
  }
}
