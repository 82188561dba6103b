import type { InjectedBug as SourceBug } from "@chronik/testkit/verification";
import type { FaultKind } from "../scenario/fault-plan.ts";
import type { MayHang } from "./timeouts.ts";

/** A source mutation that removes one safeguard, and how to detect it. */
export interface InjectedBug extends SourceBug, MayHang {
  /** The only fault kind that exposes the bug. The seeds then use only this kind. */
  readonly fault?: FaultKind;
  /** Whether only the seeds with a share group are tried. Default false. */
  readonly needsShareGroup?: boolean;
  /** Likewise for a schedule topic. */
  readonly needsSchedule?: boolean;
  /** Likewise for a job queue. */
  readonly needsQueue?: boolean;
  /** Likewise for a backup. */
  readonly needsBackup?: boolean;
  /** Likewise for expiry periods that end within the run. */
  readonly needsExpiry?: boolean;
  /** Likewise for losses in unclean elections. */
  readonly needsUnclean?: boolean;
  /**
   * Number of seeds to try for a bug that needs several rare events, unless the command line overrides it. Default:
   * `SEEDS_MAX`.
   */
  readonly seedsMax?: number;
  /**
   * The test that must fail, for a bug that random seeds are unlikely to trigger. `file` is relative to the repository
   * root.
   */
  readonly test?: { readonly file: string; readonly name: string };
}
