/** The broker on Node.js. */

// A single broker in this process

export { type RunningBroker, type StartBrokerOptions, startBroker } from "./start-broker.ts";

// Options and ports for a `BrokerNode` that you start yourself

export { nodeHashing } from "./node-hashing.ts";
export { nodePorts } from "./node-ports.ts";
export { drawKafkaUuid, nodeRandom } from "./node-random.ts";
export { type OneNodeOptions, oneNodeOptions } from "./one-node-options.ts";
