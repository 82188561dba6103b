import type { NodeConfig } from "../../../config/node-config.ts";
import type { ChronikNodeOptions } from "../../../node/assembly.ts";
import type { NodeRegistry } from "../../../schema-registry/node-registry.ts";
import { Testbed } from "../testbed.ts";
import { controlRoutes } from "./control-routes.ts";

/** Returns the options that let tests control a standalone node over HTTP. */
export function controlled(
  { nodeId }: NodeConfig,
  registry: () => NodeRegistry | undefined = () => undefined,
): Pick<ChronikNodeOptions, "createBroker" | "testControls"> {
  const testbed = new Testbed();
  testbed.nodes.setRegistry(nodeId, registry);
  return { createBroker: testbed.nodes.createBroker, testControls: controlRoutes(testbed, nodeId) };
}
