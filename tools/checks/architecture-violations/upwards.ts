// Deliberate violation: imports the entry points of the server and the broker from a lower layer.
import * as server from "../../../apps/server/src/index.ts";
import * as broker from "../../../packages/broker/src/index.ts";

export const above = [server, broker];
