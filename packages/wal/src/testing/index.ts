/** Tools for testing storage code against crashes and disk faults. */

// Simulated disk, time and randomness

export type { DiskDevice, DiskRequest } from "./disk-device.ts";
export type { DiskFault, DiskOperation, FailingFault, MishapFault, WrongReadFault } from "./disk-faults.ts";
export { SeededRandom } from "./random.ts";
export { SimDisk } from "./sim-disk.ts";
export { SimScheduler } from "./sim-scheduler.ts";

// Crashing code at every boundary

export {
  CrashExplorer,
  CrashFailure,
  type CrashPolicy,
  type CrashRecovery,
  type CrashSubject,
  type CrashTally,
} from "./crash-explorer.ts";

// The test suite for adapters of the `Disk` port

export { type DiskUnderTest, diskCompliance, type TestRunner } from "./disk-compliance.ts";
