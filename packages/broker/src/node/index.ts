/** Builds the subsystems, and starts and stops them. */

export { abandonNode, BrokerNode } from "./broker-node.ts";
export { checkPlacement, checkValues } from "./check-init.ts";
export { FORMAT_VERSIONS } from "./directory-format.ts";
export { expectedLogs } from "./rebuild-logs.ts";
