import type { SeededRandom } from "@chronik/testkit";
import type { TopicId } from "../../metadata/image.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import type { TopicNames } from "../topic-names.ts";

/** The topic for which offsets are committed. It grows, and is never deleted. */
export const ORDERS = "orders";
const COMING_AND_GOING = ["payments", "parcels", "people"];
const PARTITIONS_MAX = 8;

interface Image {
  /** Replaced only when a topic is created or deleted. */
  readonly ids: ReadonlyMap<string, TopicId>;
  readonly partitionCounts: ReadonlyMap<string, number>;
}

/** Simulates topics that are created, expanded and deleted. Each node sees the changes with a delay. */
export class SimTopics {
  readonly #random: SeededRandom;
  readonly #images: Image[];
  /** Index of each node's current image. */
  readonly #known: number[];

  constructor(random: SeededRandom, nodeCount: number) {
    this.#random = random;
    this.#images = [{ ids: new Map([[ORDERS, random.uuid()]]), partitionCounts: new Map([[ORDERS, 5]]) }];
    this.#known = Array.from({ length: nodeCount }, () => 0);
  }

  get names(): readonly string[] {
    return [ORDERS, ...COMING_AND_GOING];
  }

  get newest(): TopicNames {
    return topicNames(() => this.#images.at(-1)!);
  }

  seenBy(node: number): TopicNames {
    return topicNames(() => this.#images[this.#known[node]!]!);
  }

  change(): void {
    const { ids, partitionCounts } = this.#images.at(-1)!;
    const name = this.#random.pick(this.names);
    const count = partitionCounts.get(name);
    if (count === undefined) {
      const created = new Map([...ids, [name, this.#random.uuid()]]);
      this.#images.push({
        ids: created,
        partitionCounts: new Map([...partitionCounts, [name, this.#random.between(1, 4)]]),
      });
    } else if (name === ORDERS || this.#random.percent(50)) {
      const grown = Math.min(PARTITIONS_MAX, count + this.#random.between(1, 2));
      this.#images.push({ ids, partitionCounts: new Map([...partitionCounts, [name, grown]]) });
    } else {
      const isLeft = ([other]: [string, unknown]) => other !== name;
      const left = {
        ids: new Map([...ids].filter(isLeft)),
        partitionCounts: new Map([...partitionCounts].filter(isLeft)),
      };
      this.#images.push(left);
    }
  }

  /** Applies the next change, if any, on the node. */
  learn(node: number, coordinator: GroupCoordinator): void {
    const known = this.#known[node]!;
    const next = this.#images[known + 1];
    if (next === undefined) return;
    const deleted = [...this.#images[known]!.ids.keys()].filter((name) => !next.ids.has(name));
    this.#known[node] = known + 1;
    if (deleted.length > 0) coordinator.topicsDeleted(new Set(deleted));
  }

  learnAll(node: number, coordinator: GroupCoordinator): void {
    while (this.#known[node]! < this.#images.length - 1) this.learn(node, coordinator);
  }
}

function topicNames(image: () => Image): TopicNames {
  return {
    partitionCount: (topic) => image().partitionCounts.get(topic),
    idOf: (topic) => image().ids.get(topic),
    nameOf: (topicId) => [...image().ids].find(([, id]) => id === topicId)?.[0],
    all: () => image().ids,
    get version() {
      return image().ids;
    },
  };
}
