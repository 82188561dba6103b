import type { SeededRandom } from "@chronik/wal/testing";
import type { Fault, FaultKind } from "./fault-plan.ts";
import type { TargetPicker } from "./target-picker.ts";

/** The random generator for each kind of fault. */
export type FaultGenerators<Kinds extends FaultKind> = {
  readonly [Kind in Kinds]: (random: SeededRandom, aim: TargetPicker) => Extract<Fault, { kind: Kind }>;
};
