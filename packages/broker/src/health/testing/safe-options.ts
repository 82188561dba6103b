import { STANDARD_TOPIC_CONFIG } from "../../config/index.ts";
import type { RiskOptions } from "../setting-risks.ts";

/** The options of node 1 with every setting that the guarantees require. */
export const SAFE_OPTIONS: RiskOptions = {
  nodeId: 1,
  topicDefaults: { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas: 2 },
  replicationFactorDefault: null,
  offsetsTopicReplicationFactor: 3,
  transactions: { topicReplicationFactor: 3, topicMinInsyncReplicas: 2 },
  nodeConfigs: new Map(),
};
