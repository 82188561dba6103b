/* Worker process that flips the bits that its parent requests. */
import { serve } from "@chronik/testkit/worker";
import { runBits } from "./bitflip-run.ts";

serve(runBits);
