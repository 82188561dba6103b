import { encodeBatch, isControlBatch, readBatches } from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { MemoryPartitionLog } from "../../testing/memory-partition-log.ts";
import { checkProducedBatch } from "../replica/append/produced-batch.ts";
import { ReplicaState } from "../replica/log/replica-state.ts";
import { markerBatch } from "../replica/transactions/marker-batch.ts";
import type { CleaningRules } from "./batch-cleaner.ts";
import { CleanedTransactions } from "./cleaned-transactions.ts";
import { KeyHash } from "./key-hash.ts";
import { KeyOffsets } from "./key-offsets.ts";
import { UnreadableBatches } from "./unreadable-batches.ts";

const DELETE_RETENTION_MS = 60;

let replica: ReplicaState;
/** The remaining batches of the log. */
let log: Uint8Array[];
/** Producers whose last batches are needed for duplicate detection. */
let active: Set<number>;

beforeEach(() => {
  replica = new ReplicaState(new MemoryPartitionLog());
  replica.load();
  log = [];
  active = new Set();
});

/** Writes one transactional record. */
function write(producerId: number, key: string): void {
  const records = [{ timestamp: 1, key: Buffer.from(key), value: Uint8Array.of(1) }];
  const producer = { producerId, producerEpoch: 0, baseSequence: replica.logEndOffset, transactional: true };
  const checked = checkProducedBatch(encodeBatch({ records, ...producer }), { bytesMax: 1e6 });
  if (checked.kind === "refused") throw new Error(`rejected: ${checked.message}`);
  replica.appendAsLeader(checked.batch, 0, () => {});
  log.push(checked.batch.bytes);
}

function end(producerId: number, result: "commit" | "abort"): void {
  const batch = markerBatch({ producerId, producerEpoch: 0, coordinatorEpoch: 1, result, transactionVersion: 1 }, 1);
  replica.appendAsLeader(batch, 0, () => {});
  log.push(batch.bytes);
}

/**
 * Runs a pass and lists the remaining batches as `offset`, or `(offset)` if empty.
 * @param latest The latest offset of each key.
 */
function pass(latest: Record<string, number> = {}, changed: Partial<CleaningRules> = {}): string[] {
  const keys = KeyOffsets.make(new KeyHash([1, 2, 3, 4]), { bytesMax: 1e6, keysMax: 10 });
  for (const [key, offset] of Object.entries(latest)) keys.set(Buffer.from(key), offset);
  const nowMs = changed.nowMs ?? 1000;
  const rules: CleaningRules = {
    keys,
    endOffset: 100,
    nowMs,
    stampMs: nowMs,
    deleteRetentionMs: DELETE_RETENTION_MS,
    tombstonesMayGo: true,
    needsHeader: (producerId) => active.has(producerId),
    compression: { compress: (_, bytes) => bytes, decompress: (_, bytes) => bytes },
    unreadable: new UnreadableBatches(),
    ...changed,
  };
  const transactions = new CleanedTransactions(replica);
  log = log.flatMap((batch) => {
    const { header } = [...readBatches(batch)][0]!;
    const cleaned = transactions.clean(batch, header, rules);
    transactions.cleaned(header, cleaned !== null);
    return cleaned === null ? [] : [cleaned];
  });
  transactions.retain(0, 100);
  return log.map((batch) => {
    const { baseOffset, recordsCount, attributes } = [...readBatches(batch)][0]!.header;
    const text = isControlBatch(attributes) ? `end ${baseOffset}` : `${baseOffset}`;
    return recordsCount > 0 ? text : `(${text})`;
  });
}

describe("a pass over transactions", () => {
  it("removes the records of aborted transactions and no other records of their producers", () => {
    write(7, "a");
    write(8, "a");
    end(7, "abort");
    end(8, "commit");
    write(7, "b");
    end(7, "commit");
    expect(pass({ a: 1, b: 4 })).toEqual(["1", "end 2", "end 3", "4", "end 5"]);
  });

  it("keeps a marker until its transaction has no batches, and delete.retention.ms after that", () => {
    write(7, "a");
    end(7, "commit");
    expect(pass({ a: 0 }, { nowMs: 1000 })).toEqual(["0", "end 1"]);
    expect(pass({ a: 50 }, { nowMs: 2000 })).toEqual(["end 1"]);
    expect(pass({}, { nowMs: 2059 })).toEqual(["end 1"]);
    expect(pass({}, { nowMs: 2060, tombstonesMayGo: false })).toEqual(["end 1"]);
    expect(pass({}, { nowMs: 2060 })).toEqual([]);
  });

  it("keeps the marker of a batch that was reduced to its header", () => {
    write(7, "a");
    end(7, "abort");
    active.add(7);
    expect([pass({}, { nowMs: 1000 }), pass({}, { nowMs: 5000 })]).toEqual([
      ["(0)", "end 1"],
      ["(0)", "end 1"],
    ]);
    active.clear();
    expect([pass({}, { nowMs: 6000 }), pass({}, { nowMs: 7000 })]).toEqual([["end 1"], []]);
  });

  it("keeps a marker that is the only record of its producer's epoch", () => {
    end(7, "commit");
    active.add(7);
    expect([pass({}, { nowMs: 1000 }), pass({}, { nowMs: 5000 })]).toEqual([["end 0"], ["end 0"]]);
  });

  it("forgets an aborted transaction with its marker", () => {
    write(7, "a");
    end(7, "abort");
    write(8, "b");
    end(8, "abort");
    pass({}, { nowMs: 1000 });
    expect(replica.abortedTransactions(0, 100)).toHaveLength(2);
    active.add(8);
    pass({}, { nowMs: 2000 });
    expect(replica.abortedTransactions(0, 100)).toEqual([{ producerId: 8, firstOffset: 2, lastOffset: 3 }]);
  });

  it("changes nothing past its end offset", () => {
    write(7, "a");
    end(7, "abort");
    expect(pass({}, { endOffset: 0 })).toEqual(["0", "end 1"]);
  });
});
