import { expect, test } from "vitest";
import { startNode } from "../../start.ts";

test("a 404 from controlUrl recommends only what that URL serves", async () => {
  await using kafka = await startNode({ memory: true, httpControls: true });
  const response = await fetch(`${kafka.controlUrl}/status`);
  expect([response.status, await response.text()]).toEqual([
    404,
    "not found; this port serves only the test controls, at POST <controlUrl>/test/<function>\n",
  ]);
});
