import { type Check, checkFunction, checkName, checkNodeId, members, withMethods } from "../checks.ts";

export const checkDisk: Check = withMethods("list");

const writing = { disk: checkDisk, defer: checkFunction, timers: withMethods("set") };

/** Checks the ports that are needed to write a metadata log. */
export const checkWritePorts: Check = members(writing);
export const checkRecoveryTarget: Check = members({ ...writing, nodeId: checkNodeId, incarnation: checkName });
export const checkAdoptionTarget: Check = members({
  disk: checkDisk,
  timers: withMethods("set", "defer"),
  clock: withMethods("nowMs"),
});
