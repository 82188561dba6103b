/** The device files to which services write their logs. */
import { dirname } from "node:path";
import type { Volume } from "memfs";
import { writeOutput } from "./output.ts";
import type { VirtualProcess } from "./virtual-process.ts";

const DEVICE = /^\/(dev\/(null|stdin|stdout|stderr)|(dev|proc\/(self|1))\/fd\/[012])$/;
const DISCARDS = /(null|stdin|0)$/;

export function isDevice(path: string): boolean {
  return DEVICE.test(path) || path === "/dev";
}

/** Creates a file that stays empty. What is written to it is discarded, or becomes the output of the process. */
export function createDevice(volume: InstanceType<typeof Volume>, path: string, process: VirtualProcess): void {
  volume.mkdirSync(path === "/dev" ? path : dirname(path), { recursive: true });
  if (path === "/dev") return;
  volume.writeFileSync(path, "");
  // Every kind of write ends in this method: by path, by descriptor, and through a file handle.
  volume._core.getResolvedLinkOrThrow(path).getNode().write = (data, offset = 0, length = data.length) => {
    if (!DISCARDS.test(path)) writeOutput(process, data.toString("utf8", offset, offset + length));
    return length;
  };
}
