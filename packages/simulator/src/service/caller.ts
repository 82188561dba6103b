import type { VirtualProcess } from "../sandbox/virtual-process.ts";
import type { Fault, FaultKind } from "./fault-plan.ts";
import type { Effect, JournalEntry, ProcessEvent } from "./journal.ts";

/** A process, as its connections see it. */
export interface Caller {
  readonly name: string;
  readonly process: VirtualProcess;
  /** Called before each write request. The process may be killed or paused here. */
  onEffect(effect: Effect): void;
  /**
   * Counts a request or a response. Returns a fault of these kinds that has waited for it, which the caller executes.
   */
  fault(kinds: readonly FaultKind[], isWrite: boolean): Fault | undefined;
  record(event: ProcessEvent): JournalEntry;
}
