/** The record of a run from the service's point of view. Failure reports and the comparison of two runs read it. */
import type { ReportedEvent } from "@chronik/console/timeline/reported-events";
import type { Exit } from "../sandbox/virtual-process.ts";
import type { Trace } from "../world/trace.ts";
import type { Fault } from "./fault-plan.ts";
import type { Write } from "./store.ts";

/** Frames have no length prefix. */
export type ProcessEvent =
  | { readonly kind: "start" }
  | { readonly kind: "exit"; readonly exit: Exit }
  | { readonly kind: "output"; readonly text: string }
  /** One atomic write to the store. */
  | { readonly kind: "store"; readonly writes: readonly Write[] }
  | { readonly kind: "request"; readonly node: number; readonly frame: Uint8Array }
  | {
      readonly kind: "response";
      readonly node: number;
      readonly frame: Uint8Array;
      /** The frame of the corresponding `request` event. */
      readonly request: Uint8Array;
      /** Whether a fault dropped it. Otherwise it reached the process's host, even if the process was paused. */
      readonly isLost: boolean;
    };

export type ClusterEntry =
  | { readonly kind: "fault"; readonly fault: Fault; readonly phase: "begins" | "ends" }
  /** What a node reports. Every node reports the changes to the cluster's metadata. */
  | { readonly kind: "cluster"; readonly node: number; readonly event: ReportedEvent };

export type JournalEntry = { readonly atMs: number } & ((ProcessEvent & { readonly process: string }) | ClusterEntry);

export class Journal {
  /** In time order. */
  readonly entries: JournalEntry[] = [];
  /** Called with each new entry. */
  onEntry: ((entry: JournalEntry) => void) | undefined;
  readonly #clock: { readonly nowMs: number };
  readonly #trace: Trace;

  constructor(clock: { readonly nowMs: number }, trace: Trace) {
    this.#clock = clock;
    this.#trace = trace;
  }

  add(event: (ProcessEvent & { readonly process: string }) | ClusterEntry): void {
    const entry = { atMs: this.#clock.nowMs, ...event };
    this.entries.push(entry);
    this.onEntry?.(entry);
    if (isCompared(entry)) this.#trace.event(0, entry.kind, digestOf(entry));
  }
}

/** Whether the entry must be the same in every run of a seed. Output may contain stack traces and memory usage. */
export function isCompared(entry: JournalEntry): boolean {
  return "process" in entry && entry.kind !== "output";
}

/** Returns the FNV-1a hash of an entry's data. */
export function digestOf(entry: JournalEntry): number {
  const bytes = "frame" in entry ? entry.frame : Buffer.from(entry.kind === "store" ? entry.writes.join() : "");
  let hash = 0x811c9dc5;
  for (let at = 0; at < bytes.length; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193);
  return hash;
}
