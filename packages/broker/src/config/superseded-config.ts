import { booleanConfig } from "./config-definition.ts";

export const SUPERSEDED = "cluster.superseded";

/** A dynamic configuration. Only its cluster-wide value has an effect. */
export const SUPERSEDED_CONFIG = booleanConfig({
  default: false,
  doc:
    "Whether the cluster rejects all writes to its partitions. A node sets it for the whole cluster when it meets an " +
    "older cluster with the same id.",
});

/** Returns the value among the cluster-wide dynamic configurations. */
export function isSuperseded(configs: ReadonlyMap<string, string> | undefined): boolean {
  const value = configs?.get(SUPERSEDED);
  if (value === undefined) return false;
  const parsed = SUPERSEDED_CONFIG.parse(value);
  return parsed.ok && parsed.value;
}
