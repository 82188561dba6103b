import { booleanConfig, intConfig } from "./config-definition.ts";

export const EXPECTED_SIZE = "cluster.expected.size";

/** A dynamic configuration. Only its cluster-wide value has an effect. */
export const EXPECTED_SIZE_CONFIG = intConfig({
  default: 1,
  min: 1,
  doc:
    "The number of machines that the cluster is meant to have; set it for the whole cluster. With fewer, the cluster " +
    "is reported as unhealthy. If it is at least 3, joining nodes become voters until there are three. chronik " +
    "import sets it.",
});

export const AWAIT_REPLICAS = "cluster.await.replicas";

/** A dynamic configuration. Only its cluster-wide value has an effect. */
export const AWAIT_REPLICAS_CONFIG = booleanConfig({
  default: false,
  doc:
    "Whether a partition that is still growing to its replication factor rejects acks=all until it has " +
    "min.insync.replicas replicas, or cluster.expected.size if that is less. chronik import sets it for the whole " +
    "cluster, and the controller deletes it once all partitions have grown.",
});
