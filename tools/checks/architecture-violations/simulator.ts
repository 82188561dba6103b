// Deliberate violation: imports a part of the simulator that is not published.
import * as operation from "../../../packages/simulator/src/history/operation.ts";

export const unpublished = operation;
