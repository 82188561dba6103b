// The seeds are split over two files, because vitest runs files in parallel.
import { simulate } from "@chronik/simulator";
import { test } from "vitest";
import { handleOrder } from "../src/handle-order.ts";
import { simulationOf } from "./simulation.ts";

test("the corrected service passes seeds 1 to 500", async ({ signal }) => {
  const seeds = Array.from({ length: 500 }, (_, index) => 1 + index);
  await simulate({ ...simulationOf(handleOrder), seeds, signal });
});
