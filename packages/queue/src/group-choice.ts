import { ClientError, type Cluster, findDefaultGroups, within } from "@chronik/client";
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

  /** @throws ClientError, also if the topic has several groups and none is the default. */
  async choose(): Promise<string> {
    if (nodeClock.monotonicMs() >= this.#expiresAtMs) this.#groups = this.#find();
    const groups = await this.#groups;
    if (groups.length <= 1) return groups[0] ?? this.#topic;
    const advice = `choose one with the option group: ${groups.join(", ")}`;
    throw new ClientError("REFUSED", `topic ${this.#topic} has several share groups; ${advice}`);
  }

  /** Reports why it cannot choose a group in time, and then returns the one that is named after the topic. */
  async chooseOrWarn(timeoutMs: number, onWarning: (warning: string) => void): Promise<string> {
    try {
      return await within(timeoutMs, this.choose());
    } catch (error) {
      if (!(error instanceof ClientError) || this.#cluster.isAborted) throw error;
      onWarning(`using group ${this.#topic}, which may not be the workers' group: ${error.message}`);
      return this.#topic;
    }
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
