/* Checks of ports, so that a missing one fails the call that receives it, and not a later write. */
import type { BatchFraming, Disk } from "../ports.ts";
import { requireFunction, requireIntegerIn, requireObject } from "./values.ts";

export function requirePort<Port>(name: string, port: Port, methods: readonly (keyof Port & string)[]): void {
  if (typeof port !== "function") requireObject(name, port);
  for (const method of methods) requireFunction(`${name}.${method}`, port[method]);
}

export function requireDisk(disk: Disk): void {
  requirePort("disk", disk, [
    "open",
    "exists",
    "list",
    "makeFolder",
    "rename",
    "remove",
    "syncFolder",
    "syncFolderNow",
  ]);
}

export function requireFraming(framing: BatchFraming): void {
  requirePort("framing", framing, ["frame", "verify"]);
  requireIntegerIn("framing.headerBytes", framing.headerBytes, 1);
}
