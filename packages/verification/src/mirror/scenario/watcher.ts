import { errorCodes } from "@chronik/kafka-protocol";
import { sleep, type Task } from "@chronik/wal/internal";
import { demand } from "../../invariants/index.ts";
import { committedRecords, type PolledRecord } from "../records.ts";
import type { TaskClient, TopicPartition } from "../task-client.ts";
import { ABORTED, GROUP } from "./topics.ts";
import type { MirrorWorld } from "./world.ts";

const POLL_MS = 900;

/** A client of the mirror, which checks the records and group offsets that it sees at any time. */
export class Watcher {
  recordCount = 0;
  readonly #world: MirrorWorld;
  readonly #client: TaskClient;
  readonly #positions = new Map<string, number>();

  constructor(world: MirrorWorld) {
    this.#world = world;
    this.#client = world.rig.client("target", 500);
  }

  /** Polls until it is canceled. */
  *run(): Task {
    for (; ; yield* sleep(POLL_MS)) {
      for (const { name, partitions } of this.#client.image?.topics.values() ?? []) {
        if (!this.#world.sourceTopicIds.has(name)) continue;
        for (const { partition } of partitions) yield* this.#poll({ topic: name, partition });
      }
      yield* this.checkOffsets();
    }
  }

  /** Returns the group's offset, or undefined if there is no response. */
  *checkOffsets(): Task<number | undefined> {
    const offsets = yield* this.#client.committed(GROUP);
    const { outputEndOffset } = this.#world;
    for (const { offset, leaderEpoch, metadata } of offsets ?? []) {
      demand(leaderEpoch === -1, "a mirrored offset has the source's leader epoch", () => `${leaderEpoch}`);
      demand(
        Number(metadata) <= outputEndOffset,
        "a group's offset is ahead of its mirrored output",
        () => `input offset ${offset} needs the output up to ${metadata}, which ends at ${outputEndOffset}`,
      );
    }
    return offsets && (offsets[0]?.offset ?? -1);
  }

  checkRecords({ topic, partition }: TopicPartition, records: readonly PolledRecord[]): void {
    for (const record of records) {
      const where = () => `${topic}-${partition}: ${JSON.stringify(record)}`;
      demand(!record.headers?.id?.startsWith(ABORTED), "an aborted record is visible", where);
      const isServed = this.#world.served.has(this.#world.sourceTopicIds.get(topic)!, partition, record);
      demand(isServed, "a mirrored record was not committed at the source", where);
    }
  }

  *#poll(at: TopicPartition): Task {
    const key = `${at.topic}-${at.partition}`;
    const position = this.#positions.get(key) ?? 0;
    const response = yield* this.#client.fetch(at, position);
    if (response?.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) {
      this.#positions.set(key, Math.max(position, (yield* this.#client.offset(at, "start")) ?? 0));
    }
    if (response?.errorCode !== errorCodes.NONE) return;
    const { records, nextOffset } = committedRecords(response, position);
    this.checkRecords(at, records);
    this.recordCount += records.length;
    this.#positions.set(key, nextOffset);
  }
}
