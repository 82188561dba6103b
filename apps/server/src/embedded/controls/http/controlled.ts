import type { NodeConfig } from "../../../config/node-config.ts";
import type { ChronikNodeOptions } from "../../../node/assembly.ts";
import { Testbed } from "../testbed.ts";
import { controlRoutes } from "./control-routes.ts";

/** Returns the options that let tests control a standalone node over HTTP. */
export function controlled({ nodeId }: NodeConfig): Pick<ChronikNodeOptions, "createBroker" | "testControls"> {
  const testbed = new Testbed();
  return { createBroker: testbed.nodes.createBroker, testControls: controlRoutes(testbed, nodeId) };
}
