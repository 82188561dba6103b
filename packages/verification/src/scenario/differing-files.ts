/**
 * Restarts two nodes with other configurations than the cluster has: one lacks the settings that decide for the
 * cluster, and the other has the weakest values. The invariants keep judging by the plan's values, so they fail if
 * either node deletes a record earlier, commits with fewer replicas, or ignores an ACL.
 */
import { type BrokerOptions, STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import { SeededRandom } from "@chronik/wal/testing";
import type { Knobs, Plan } from "./plan.ts";

type Options = Partial<BrokerOptions> & Pick<BrokerOptions, "topicDefaults">;

/** In a third of all runs with three or more nodes, the files differ. */
export function withDifferingFiles(plan: Plan): Plan {
  const random = new SeededRandom(Math.imul(plan.seed, 0x6b43a9b5));
  const { nodeCount } = plan.knobs;
  if (nodeCount < 3 || !random.chance(1 / 3)) return plan;
  const first = random.below(nodeCount);
  const differingFiles = { omits: first + 1, weakens: ((first + 1) % nodeCount) + 1 };
  return { ...plan, knobs: { ...plan.knobs, differingFiles } };
}

/** Returns the options with which a node restarts. */
export function restartOptions(options: Options, node: number, files: Knobs["differingFiles"]): Options {
  if (node !== files?.omits && node !== files?.weakens) return options;
  SIMULATION: globalThis.chronikSometimes?.("a node restarts with another configuration than the others");
  const { acls: _, topicDefaults, ...others } = options;
  const { retentionMs, retentionBytes, minInsyncReplicas } =
    node === files.omits ? STANDARD_TOPIC_CONFIG : { retentionMs: 0, retentionBytes: 0, minInsyncReplicas: 1 };
  return {
    ...others,
    topicDefaults: { ...topicDefaults, retentionMs, retentionBytes, minInsyncReplicas },
    replicationFactorDefault: node === files.omits ? null : 1,
  };
}
