// Deliberate violation: imports the broker's top-level module from a lower layer.
import * as broker from "../../../packages/broker/src/index.ts";

export const above = broker;
