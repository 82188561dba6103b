/** Plain, compacted and tiered logs. */
import { trimPartitions } from "../../../../packages/client/src/index.ts";
import { expectSame, until } from "../expect.ts";
import { LogWriter, offsetAt, readLog, SEGMENT_RECORDS_MAX, type TextRecord } from "./topics.ts";
import type { Workload } from "./workload.ts";

/** Kafka's special timestamp for the first offset that is on the broker's disk. */
const EARLIEST_LOCAL = -4;
/** Inside the first batch. */
const LOG_START_OFFSET = 3;

function contentAt(offset: number) {
  return { key: offset % 7 === 0 ? null : `key ${offset}`, value: `value ${offset} `.repeat(offset % 50) };
}

export const records: Workload = {
  name: "records",
  async start({ client }) {
    const topic = "records";
    const log = await LogWriter.create(client, topic);
    await log.append(contentAt);
    await trimPartitions(client, [{ topic, partition: 0, offset: LOG_START_OFFSET }]);
    return {
      write: () => log.append(contentAt),
      async check(target) {
        expectSame(`topic ${topic}`, await readLog(target, topic), log.written.slice(LOG_START_OFFSET));
        const { offset, timestamp } = log.written[log.written.length >> 1]!;
        expectSame(`the offset at timestamp ${timestamp}`, await offsetAt(target.client, topic, timestamp), offset);
      },
    };
  },
};

export const compaction: Workload = {
  name: "compaction",
  async start({ client }) {
    const topic = "compacted";
    const configs = { "cleanup.policy": "compact", "min.cleanable.dirty.ratio": "0" };
    const log = await LogWriter.create(client, topic, configs);
    let checkedCount = 0;
    const latest = (all: readonly TextRecord[]) =>
      all.filter(({ key }, at) => all.findLastIndex((other) => other.key === key) === at);
    return {
      // Every tenth key is never overwritten, so that compacted segments are not empty.
      write: () =>
        log.append((offset) => ({
          key: offset % 10 === 0 ? `unique ${offset}` : `key ${offset % 13}`,
          value: offset % 11 === 0 ? null : `value ${offset}`,
        })),
      async check(target) {
        // The cleaner skips only the last segment. Records that the release has removed must not be enough to pass, so
        // every record that is superseded before that segment must go, including those written since the last check.
        // Replaying the journal ignores the topic's `segment.ms`, so after a kill the last segment has the new records.
        const end = (target.wasKilled ? checkedCount : log.written.length) - SEGMENT_RECORDS_MAX;
        const cleanable = log.written.slice(0, end);
        checkedCount = log.written.length;
        const kept = new Set(latest(cleanable).map(({ offset }) => offset));
        const isSuperseded = ({ offset }: TextRecord) => offset < end && !kept.has(offset);
        await until(target.signal, `${topic} to be compacted`, async () => {
          const found = await readLog(target, topic);
          expectSame(
            `topic ${topic}`,
            found,
            found.map(({ offset }) => log.written[offset]),
          );
          expectSame(`the latest record of each key in ${topic}`, latest(found), latest(log.written));
          // A backup may have superseded records.
          return target.isRestored || (found.length < log.written.length && !found.some(isSuperseded));
        });
      },
    };
  },
};

export const tiering: Workload = {
  name: "tiering",
  needs: "tiering",
  async start(context) {
    const topic = "tiered";
    const configs = { "remote.storage.enable": "true", "local.retention.ms": "1" };
    const log = await LogWriter.create(context.client, topic, configs);
    return {
      write: () => log.append(contentAt),
      async check(target) {
        // All segments but the last leave the disk, so the read below must use the bucket.
        const offset = log.written.length - SEGMENT_RECORDS_MAX;
        await until(
          target.signal,
          `the records of ${topic} before offset ${offset} to leave the disk`,
          async () => (await offsetAt(context.client, topic, EARLIEST_LOCAL)) >= offset,
        );
        expectSame(`topic ${topic}`, await readLog(target, topic), log.written);
      },
    };
  },
};
