import type { TimelineKind } from "./timeline.ts";

export interface KindStyle {
  readonly name: string;
  /** An SVG path centered on 0, 0 that fits in a circle of radius 7. */
  readonly path: string;
}

/** The appearance of each event kind, in row order. Each has its own shape, so that color is not the only cue. */
export const KIND_STYLES: Readonly<Record<TimelineKind, KindStyle>> = {
  violation: {
    name: "violation",
    path: "M-6-3.5-3.5-6 0-2.5 3.5-6 6-3.5 2.5 0 6 3.5 3.5 6 0 2.5-3.5 6-6 3.5-2.5 0Z",
  },
  fault: { name: "fault", path: "M1.5-7-5 1.2H-.8L-2 7 5-1.6H.7Z" },
  process: { name: "process", path: "M-5-5H5V5H-5Z" },
  election: {
    name: "election",
    path: "M0-6.8 1.7-2.3 6.5-2.1 2.7.9 4 5.5 0 2.9-4 5.5-2.7.9-6.5-2.1-1.7-2.3Z",
  },
  leader: { name: "leader", path: "M0-6 6.2 5H-6.2Z" },
  isr: { name: "ISR", path: "M0-5.5A5.5 5.5 0 1 1 0 5.5 5.5 5.5 0 1 1 0-5.5M0-2A2 2 0 1 0 0 2 2 2 0 1 0 0-2Z" },
  fencing: { name: "fencing", path: "M0-6.8 6.8 0 0 6.8-6.8 0Z" },
  stall: { name: "stall", path: "M-5.5-6H5.5L1.3 0 5.5 6H-5.5L-1.3 0Z" },
  disk: { name: "disk", path: "M-6-3.5C-6-6.5 6-6.5 6-3.5V3.5C6 6.5-6 6.5-6 3.5Z" },
  rebalance: { name: "rebalance", path: "M-7 0-2-5V-1.5H2V-5L7 0 2 5V1.5H-2V5Z" },
  record: { name: "record", path: "M0 6 6.2-5H-6.2Z" },
};

export const KINDS = Object.keys(KIND_STYLES) as readonly TimelineKind[];
