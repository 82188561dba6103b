export { createTestCluster, type TestCluster, type TestClusterOptions, type TestNodeOptions } from "./test-cluster.ts";
