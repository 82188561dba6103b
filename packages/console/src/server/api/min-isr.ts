import { type Cluster, readMinInSync } from "@chronik/client";
import { nodeClock } from "@chronik/common";

const KEPT_MS = 60_000;

/**
 * Caches each topic's `min.insync.replicas` briefly. While a node is down, every viewer may need it for every topic.
 */
export class MinIsr {
  #known = new Map<string, number>();
  #sinceMs = Number.NEGATIVE_INFINITY;

  /**
   * Returns a lookup by topic.
   *
   * @param byDefault The value for topics whose configuration the viewer may not describe.
   */
  async of(cluster: Cluster, topics: readonly string[], byDefault: number): Promise<(topic: string) => number> {
    if (nodeClock.monotonicMs() - this.#sinceMs > KEPT_MS) {
      this.#known = new Map();
      this.#sinceMs = nodeClock.monotonicMs();
    }
    const known = this.#known;
    const unknown = topics.filter((topic) => !known.has(topic));
    for (const [topic, replicas] of await readMinInSync(cluster, unknown)) known.set(topic, replicas);
    return (topic) => known.get(topic) ?? byDefault;
  }
}
