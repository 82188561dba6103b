import type { DiskStall } from "@chronik/broker";
import { expect, it } from "vitest";
import { STARTUP_STEPS, StartupProgress } from "./startup-progress.ts";

const logger = { debug() {}, info() {}, warn() {}, error() {} };

it.each([
  [true, "stalled"],
  [false, "ready for fetch requests only: stalled"],
])("describes a stalled disk; other nodes have taken over: %s", (isFailedOver, description) => {
  const stall: DiskStall = { directory: "/data", isRecovering: false, isFailedOver, description: "stalled" };
  const progress = new StartupProgress(
    logger,
    () => false,
    undefined,
    undefined,
    () => stall,
  );
  for (const step of STARTUP_STEPS) progress.completed(step);
  expect([progress.isReady, progress.isFailedOver, progress.description]).toEqual([true, isFailedOver, description]);
});
