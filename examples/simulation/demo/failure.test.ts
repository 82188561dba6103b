// Fails on purpose, to show a failure report. Import another handler from src/bugs to see its report.
import { simulate } from "@chronik/simulator";
import { test } from "vitest";
import { nonAtomicWrite } from "../src/bugs/non-atomic-write.ts";
import { simulationOf } from "../test/simulation.ts";

test("every order is charged and invoiced", async ({ signal }) => {
  await simulate({ ...simulationOf(nonAtomicWrite), timeline: "timeline.html", signal });
});
