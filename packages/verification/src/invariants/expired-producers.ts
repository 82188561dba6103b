import { type ProducerExpiry, producerIdsIn } from "./known-producers.ts";
import type { LogShadow } from "./log-shadow.ts";
import { nameOf, type ObservedReplica } from "./observed.ts";
import { demand } from "./violation.ts";

/**
 * Reports each producer that the replica expires. A producer may expire only if its last batch is at least
 * `producer.id.expiration.ms` old, and is not part of an open transaction.
 */
export function watchProducerExpiry(
  { node, shadow }: { readonly node: number; readonly shadow: LogShadow },
  observed: ObservedReplica,
  onExpiry: (expiry: ProducerExpiry) => void,
): void {
  const { replica } = observed;
  const forget = replica.forgetIdleProducers?.bind(replica);
  if (forget === undefined) return;
  const knownIds = (): ReadonlySet<number> => {
    const captured = replica.capture();
    return captured === null ? new Set() : producerIdsIn(captured.bytes);
  };
  replica.forgetIdleProducers = (limits) => {
    const before = knownIds();
    const result = forget(limits);
    const after = knownIds();
    for (const producerId of before) {
      if (after.has(producerId)) continue;
      const isKnown = shadow.endOffset === replica.logEndOffset;
      const why = isKnown ? whyActive(shadow, producerId, limits.nowMs - limits.idleMsMax) : null;
      demand(why === null, "an active producer expires", () => `${nameOf(node, observed)}: ${producerId} ${why}`);
      onExpiry({ node, producerId, endOffset: replica.logEndOffset });
    }
    return result;
  };
}

function whyActive({ batches }: LogShadow, producerId: number, timestampMax: number): string | null {
  const last = batches.findLast((batch) => batch.producerId === producerId);
  if (last === undefined) return null;
  if (last.isTransactional && !last.isControl) return `has an open transaction at offset ${last.baseOffset}`;
  return last.maxTimestamp > timestampMax ? `had ${last.maxTimestamp - timestampMax} ms left` : null;
}
