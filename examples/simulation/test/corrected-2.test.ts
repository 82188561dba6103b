// The seeds are split over two files, because vitest runs files in parallel.
import { simulate } from "@chronik/simulator";
import { test } from "vitest";
import { handleOrder } from "../src/handle-order.ts";
import { simulationOf } from "./simulation.ts";

test("the corrected service passes seeds 501 to 1,000", async ({ signal }) => {
  const seeds = Array.from({ length: 500 }, (_, index) => 501 + index);
  await simulate({ ...simulationOf(handleOrder), seeds, signal });
});
