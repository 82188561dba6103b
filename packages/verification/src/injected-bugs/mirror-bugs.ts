import type { InjectedBug } from "./injected-bug.ts";

const TESTS = "packages/verification/src/mirror";

/** Bugs of the mirror. `npm run sim` has only one cluster, so each names a test. */
export const MIRROR_BUGS: readonly InjectedBug[] = [
  {
    name: "a mirror fetches without the source's leader epoch",
    package: "broker",
    find: "lastFetchedEpoch: hasCommonRecords ? this.#sourceEpoch : -1,",
    replace: "lastFetchedEpoch: -1,",
    test: {
      file: `${TESTS}/stops.sim.test.ts`,
      name: "a topic stops if the source has replaced copied records, even under a new local leader",
    },
  },
  {
    name: "a mirror publishes group offsets before the records",
    package: "broker",
    find: "if (highWatermark >= endOffset && isConfirmed) continue;",
    replace: "if (isConfirmed) continue;",
    test: {
      file: `${TESTS}/groups.sim.test.ts`,
      name: "an input offset waits for the output that was written before it",
    },
  },
  {
    name: "a mirror keeps aborted batches",
    package: "broker",
    find: "const isKept = !aborted.has(header) && !isMarker",
    replace: "const isKept = !isMarker",
    test: { file: `${TESTS}/scenario/run.sim.test.ts`, name: "the first seeds pass, and their consumers read records" },
  },
];
