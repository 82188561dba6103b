import type { ResourceOperation } from "../../ports.ts";
import { OPERATION } from "./acls.ts";

/**
 * The "authorized operations" bit fields (KIP-430) for a client with all permissions: one bit per applicable operation,
 * at Kafka's operation code. The rules in this directory clear the bits that a client lacks.
 */
type Operation = keyof typeof OPERATION;

/** The client did not request authorized operations. */
export const OPERATIONS_NOT_ASKED = -2147483648;

export const TOPIC_OPERATIONS = bits([
  "read",
  "write",
  "create",
  "delete",
  "alter",
  "describe",
  "describeConfigs",
  "alterConfigs",
]);

export const CLUSTER_OPERATIONS = bits([
  "create",
  "alter",
  "describe",
  "clusterAction",
  "describeConfigs",
  "alterConfigs",
  "idempotentWrite",
]);

export const GROUP_OPERATIONS = bits(["read", "delete", "describe", "describeConfigs", "alterConfigs"]);

function bits(operations: readonly Operation[]): number {
  return operations.reduce((sum, operation) => sum | (1 << OPERATION[operation]), 0);
}

/** Filters a bit field of operations. */
export function operationsThat(passes: (operation: ResourceOperation) => boolean, operations: number): number {
  if (operations === OPERATIONS_NOT_ASKED) return operations;
  const all = Object.keys(OPERATION) as Operation[];
  return bits(all.filter((operation) => (operations & (1 << OPERATION[operation])) !== 0 && passes(operation)));
}
