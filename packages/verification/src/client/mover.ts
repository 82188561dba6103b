import { alterPartitionReassignments } from "@chronik/kafka-protocol";
import { Admin } from "./admin.ts";
import type { ClientOptions } from "./ports.ts";
import { reassignBody } from "./request-bodies.ts";

export interface MoverOptions extends ClientOptions {
  /** Average interval between reassignments, in simulated milliseconds. */
  readonly intervalMs: number;
  /** The topics to reassign, with their partition counts. */
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  /** Targets are drawn from nodes 1 to `nodeCount`, whether they are up or not. */
  readonly nodeCount: number;
  /** Minimum number of replicas in a reassignment. */
  readonly replicaCountMin: number;
}

/** One in this many requests cancels a reassignment, whether or not one is in progress. */
const CANCELS_ONE_IN = 5;

/**
 * Simulates an operator who keeps reassigning partitions, one at a time, to random nodes in random order and number.
 */
export class Mover extends Admin<MoverOptions> {
  protected override act(): void {
    const { random, topics } = this.options;
    const { name, partitions } = random.pick(topics);
    const replicas = random.below(CANCELS_ONE_IN) === 0 ? null : this.#drawNodes();
    this.sendOnce(alterPartitionReassignments, () => reassignBody(name, random.below(partitions), replicas));
  }

  #drawNodes(): number[] {
    const { random, nodeCount, replicaCountMin } = this.options;
    const left = Array.from({ length: nodeCount }, (_, index) => index + 1);
    const count = replicaCountMin + random.below(nodeCount - replicaCountMin + 1);
    return Array.from({ length: count }, () => left.splice(random.below(left.length), 1)[0]!);
  }
}
