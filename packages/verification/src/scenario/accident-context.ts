import type { ClusterView } from "./cluster-view.ts";
import type { Knobs } from "./plan.ts";
import type { SimWorld } from "./sim-world.ts";
import type { Workload } from "./workload.ts";

/** The parts of a run that an accident uses. */
export interface AccidentContext {
  readonly world: SimWorld;
  readonly view: ClusterView;
  readonly workload: Workload;
  readonly knobs: Knobs;
}
