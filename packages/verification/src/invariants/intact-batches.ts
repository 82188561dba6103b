import { kafkaBatchFraming } from "@chronik/broker";
import { verifyRead } from "@chronik/wal/internal";
import { Violation } from "./violation.ts";

/**
 * A leader sends only intact batches. A follower rejects others and subscribes again, which would hide that the leader
 * has sent from a released buffer.
 */
export function requireIntactBatches(node: number, batches: Uint8Array): void {
  const { verifiedBytes } = verifyRead(kafkaBatchFraming, batches);
  if (verifiedBytes === batches.length) return;
  throw new Violation("replicated batches are intact", `node ${node} got a corrupt batch at byte ${verifiedBytes}`);
}
