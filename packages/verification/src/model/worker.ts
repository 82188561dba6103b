/* The worker that runs the explorations that its parent requests. */
import type { Bounds } from "./bounds.ts";
import { type Exploration, explore, type Limits } from "./explore.ts";

export interface ModelTask {
  readonly bounds: Bounds;
  readonly limits: Limits;
}

export default function runModel({ bounds, limits }: ModelTask): Exploration {
  return explore(bounds, limits, () => performance.now());
}
