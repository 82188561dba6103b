import type { PartitionLog, ReplicationMessage } from "@chronik/wal";
import { expect, it } from "vitest";
import { LargeArrivals } from "./large-arrivals.ts";

it("prepares only the batches that the log selects", () => {
  const steps: string[] = [];
  const ahead = {
    isWorthwhile: (sizeBytes: number) => sizeBytes > 1000,
    verify: (batch: Uint8Array) => steps.push(`verify ${batch.length}`),
  };
  const arrivals = new LargeArrivals(
    () => ({ ahead, logEndOffset: 0 }) as unknown as PartitionLog,
    () => steps.push("receive"),
  );
  for (const sizeBytes of [10, 2000]) {
    arrivals.receive(1, { kind: "batches", baseOffset: 0, payload: new Uint8Array(sizeBytes) } as ReplicationMessage);
  }
  expect(steps).toEqual(["receive", "verify 2000"]);
});
