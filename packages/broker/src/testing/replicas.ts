/** The replica logic without the surrounding node, for tests that explore every order of events. */
export type { CommandResult } from "../metadata/command.ts";
export { NO_LEADER } from "../metadata/image.ts";
export { registerNode, TestCluster, TOPIC_ID } from "../metadata/testing/cluster.ts";
export { ReplicaManager } from "../partitions/replica/lifecycle/replica-manager.ts";
