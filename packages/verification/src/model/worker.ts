/* Worker process that runs the explorations that its parent requests. */
import { serve } from "@chronik/testkit/worker";
import type { Bounds } from "./bounds.ts";
import { explore, type Limits } from "./explore.ts";

export interface ModelTask {
  readonly bounds: Bounds;
  readonly limits: Limits;
}

serve(({ bounds, limits }: ModelTask) => explore(bounds, limits, () => performance.now()));
