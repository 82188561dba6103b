/**
 * Passes what a client produces to `_schemas` to the schema registry, once the registry has used an id. The
 * registry appends the records itself, if they cannot change the meaning of an id (ADR 48).
 */
import { decodeRecords, errorCodes, isTransactionalBatch, ProtocolError } from "@chronik/kafka-protocol";
import { howToUnprotect } from "@chronik/kafka-protocol/internal";
import { isReservedForRegistry, SCHEMAS_TOPIC, topicNamed } from "../../metadata/index.ts";
import type { RequestOrigin } from "../../ports.ts";
import { type FramedBatch, type RejectedBatch, rejected } from "../replica/append/produced-batch.ts";
import type { PartitionServices } from "../services.ts";

/** A batch is decoded in one step. */
const RECORDS_BYTES_MAX = 8 * 1024 * 1024;
const RECORDS_MAX = 20_000;

type Services = Pick<PartitionServices, "image" | "ports">;

export function isForRegistry({ image, ports }: Services, topic: string): boolean {
  if (topic !== SCHEMAS_TOPIC || ports.subjects?.addRecords === undefined) return false;
  const found = topicNamed(image(), topic);
  return found !== undefined && isReservedForRegistry(image(), found);
}

/** Calls `done` once, possibly synchronously, with null if the records are committed. */
export function passToRegistry(
  { ports }: Services,
  { bytes, header }: FramedBatch,
  origin: Pick<RequestOrigin, "principal" | "clientHost">,
  done: (rejection: RejectedBatch | null) => void,
): void {
  if (isTransactionalBatch(header.attributes)) return done(violation("the records are in a transaction"));
  if (header.recordsCount > RECORDS_MAX) return done(violation(`the batch has more than ${RECORDS_MAX} records`));
  let records: ReturnType<typeof decodeRecords>;
  try {
    records = decodeRecords(bytes, 0, { compression: ports.decompression, decompressedBytesMax: RECORDS_BYTES_MAX });
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    return done(violation(error.message));
  }
  ports.subjects!.addRecords!(records, origin, (result) => {
    // All clients retry NOT_ENOUGH_REPLICAS, and adding the same records again changes nothing.
    if (result instanceof Error) done(rejected(errorCodes.NOT_ENOUGH_REPLICAS, result.message));
    else done(result === null ? null : violation(result));
  });
}

function violation(reason: string): RejectedBatch {
  const rule = `producers can only add new schemas to ${SCHEMAS_TOPIC}, but ${reason}`;
  return rejected(errorCodes.POLICY_VIOLATION, `${rule}; ${howToUnprotect(SCHEMAS_TOPIC)}`);
}
