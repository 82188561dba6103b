import type { SimMachine } from "@chronik/simulator/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { Producer } from "../client/index.ts";
import { demand } from "../invariants/index.ts";
import type { AccidentContext } from "./accident-context.ts";
import { TOPIC } from "./cluster-view.ts";
import type { Accident } from "./fault-plan.ts";
import { until } from "./until.ts";

/** Time allowed for the cluster to detect that a disk stays full and to move leadership. */
const NOTICE_MS = 8000;
/** Large enough to use up the journal's reserve quickly. */
const VALUE_BYTES = 5000;
const PAUSE_MS = 100;
const BATCH_OVERHEAD_BYTES = 150;

/**
 * Fills the disk of a partition's leader. If enough other replicas are in sync, the partition must accept records again
 * once leadership has moved and the full node has left the ISR.
 */
export function* fullLeader(
  { workload, knobs }: AccidentContext,
  machine: SimMachine,
  fault: Extract<Accident, { kind: "fullLeader" }>,
): Task {
  const { partition, fullMs } = fault;
  const boundMs = NOTICE_MS + knobs.replicaLagTimeMsMax;
  const writer = new Producer({
    ...workload.optionsForRole("writer"),
    topic: TOPIC,
    partitions: knobs.partitionCount,
    // A batch must fit in a segment.
    valueBytes: Math.min(VALUE_BYTES, knobs.segmentBytes - BATCH_OVERHEAD_BYTES),
    deliveryTimeoutMs: boundMs,
  });
  writer.start();
  machine.limitFreeBytes(0, fault);
  for (let passedMs = 0; passedMs < fullMs; passedMs += PAUSE_MS) {
    const send = writer.send(partition);
    yield* until(() => send.type !== "open", boundMs + PAUSE_MS);
    demand(
      send.type === "ok",
      "a partition is unavailable although healthy replicas are in sync",
      () =>
        `the disk of node ${machine.id} is full, and ${TOPIC}-${partition} has accepted ` +
        `no record for ${boundMs} ms`,
    );
    yield* sleep(PAUSE_MS);
  }
  writer.stop();
  machine.limitFreeBytes(Number.POSITIVE_INFINITY);
}
