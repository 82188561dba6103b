import type { PartitionLog } from "@chronik/wal";
import type { Expiry } from "../history/index.ts";
import type { LogShadow, ShadowRecord } from "./log-shadow.ts";
import { keyOf, type ObservedReplica } from "./observed.ts";

const OFFSETS_TOPIC = "__consumer_offsets";
const TRANSACTIONS_TOPIC = "__transaction_state";
const OFFSET_KEY_TYPES: readonly number[] = [0, 1];
/** Of a classic group, and of a consumer protocol group. */
const GROUP_KEY_TYPES: readonly number[] = [2, 3];

/**
 * Finds the offsets, groups and transactional ids that have expired, from the committed tombstones in the coordinators'
 * logs. No client of a run deletes them. `history/expiry-checks.ts` decides whether each one was due.
 */
export class CoordinatorExpiries {
  readonly all: Expiry[] = [];
  /** By partition. */
  readonly #committedEndOffsets = new Map<string, number>();
  /** By partition, offset and leader epoch of a batch. */
  readonly #writtenAtMs = new Map<string, number>();
  /** The key type and name of each stored group. */
  readonly #groupRecords = new Set<string>();
  readonly #shadowOf: (log: PartitionLog) => LogShadow | undefined;
  readonly #time: { readonly nowMs: number };

  constructor(shadowOf: (log: PartitionLog) => LogShadow | undefined, time: { readonly nowMs: number }) {
    this.#shadowOf = shadowOf;
    this.#time = time;
  }

  afterStep(replicas: Iterable<ObservedReplica>): void {
    for (const replica of replicas) {
      if (replica.topic === OFFSETS_TOPIC || replica.topic === TRANSACTIONS_TOPIC) this.#scan(replica);
    }
  }

  #scan({ topic, key, replica, highWatermark }: ObservedReplica): void {
    const shadow = this.#shadowOf(replica.log);
    if (shadow === undefined) return;
    const partition = keyOf(key);
    const { nowMs } = this.#time;
    const from = shadow.indexAt(this.#committedEndOffsets.get(partition) ?? 0);
    for (const { lastOffset, leaderEpoch, records } of shadow.batches.slice(from)) {
      const batch = `${partition} ${lastOffset} ${leaderEpoch}`;
      const writtenAtMs = this.#writtenAtMs.getOrInsert(batch, nowMs);
      if (lastOffset >= highWatermark) continue;
      this.#committedEndOffsets.set(partition, lastOffset + 1);
      for (const what of this.#apply(topic, records)) this.all.push({ ...what, writtenAtMs, committedAtMs: nowMs });
    }
  }

  /** Applies a committed batch, and yields what it deletes. */
  *#apply(topic: string, records: readonly ShadowRecord[]): Generator<Pick<Expiry, "kind" | "name" | "partition">> {
    const shrunk = new Set<string>();
    for (const { key, value } of records) {
      if (key === null) continue;
      // Every key starts with its type and the name of its group or transactional id.
      const bytes = Buffer.from(key, "latin1");
      const type = bytes.readInt16BE(0);
      const name = bytes.toString("utf8", 4, 4 + bytes.readInt16BE(2));
      if (GROUP_KEY_TYPES.includes(type)) {
        if (value !== null) this.#groupRecords.add(`${type} ${name}`);
        else if (this.#groupRecords.delete(`${type} ${name}`)) shrunk.add(name);
      } else if (value === null && topic === TRANSACTIONS_TOPIC) {
        yield { kind: "transactionalId", name };
      } else if (value === null && OFFSET_KEY_TYPES.includes(type)) {
        yield { kind: "offset", name, partition: bytes.readInt32BE(bytes.length - 4) };
      }
    }
    for (const name of shrunk) {
      // A group that changes its protocol deletes only the record of the old one.
      if (!GROUP_KEY_TYPES.some((type) => this.#groupRecords.has(`${type} ${name}`))) yield { kind: "group", name };
    }
  }
}
