import type { Disk } from "@chronik/wal";
import { Scope } from "@chronik/wal/internal";
import { expect, test } from "vitest";
import { VirtualTime } from "../metadata/testing/virtual-time.ts";
import { DiskSpaceWarning } from "./disk-space-warning.ts";

test("warns below the threshold and each time the free space has halved, but not while it hovers", () => {
  const timers = new VirtualTime();
  let usableBytes = 1000;
  const disk = { volume: () => ({ totalBytes: 1000, usableBytes }) } as Partial<Disk> as Disk;
  const lines: string[] = [];
  const at = (level: string) => () => void lines.push(`${level} ${usableBytes}`);
  const logger = { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
  const warning = new DiskSpaceWarning({ disk, logger }, "/data", 10);
  new Scope(timers).run(warning.watch());
  const low = [100, 99, 110, 90, 49, 30, 0, 0, 120, 110].map((bytes) => {
    usableBytes = bytes;
    timers.advance(60_000);
    return Number(warning.isLow);
  });
  expect(lines).toEqual(["warn 99", "warn 49", "warn 0", "info 120"]);
  expect(low).toEqual([0, 1, 1, 1, 1, 1, 1, 1, 0, 0]);
});
