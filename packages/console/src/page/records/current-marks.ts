import { useEffect, useRef, useState } from "preact/hooks";
import type { RecordList, RecordView } from "../../api.ts";
import { repeat } from "../live.ts";
import { RequestError, requestJson } from "../request.ts";
import { isRecord, type Row } from "./arrivals.ts";
import { idOf } from "./list.tsx";

const EVERY_MS = 2000;
/** Each partition costs a request, so they take turns. */
const PARTITIONS_PER_ROUND = 4;
const LIMIT = 200;

/**
 * Returns the records with their current transaction marks. A transaction can end after its records were loaded, so
 * records that wait for one are read again periodically.
 */
export function useCurrentMarks(
  topic: string,
  loaded: readonly Row[],
  filters: Readonly<Record<string, string | undefined>>,
): readonly Row[] {
  const [updates] = useState(() => new WeakMap<RecordView, RecordView>());
  const [, setVersion] = useState(0);
  const current = (record: RecordView) => updates.get(record) ?? record;
  const pending = loaded
    .filter(isRecord)
    .filter((record) => ![undefined, "aborted"].includes(current(record).transaction));
  const latest = useRef({ pending, filters });
  latest.current = { pending, filters };

  useEffect(() => {
    let turn = 0;
    return repeat(EVERY_MS, async (signal) => {
      const { pending, filters } = latest.current;
      const partitions = [...new Set(pending.map(({ partition }) => partition))];
      for (let left = Math.min(partitions.length, PARTITIONS_PER_ROUND); left > 0; left--) {
        const partition = partitions[turn++ % partitions.length]!;
        const own = pending.filter((record) => record.partition === partition);
        const offset = own.reduce((least, record) => Math.min(least, Number(record.offset)), Number.POSITIVE_INFINITY);
        const query = { ...filters, partition, offset, aborted: "true", limit: LIMIT, logicalTypes: "true" };
        try {
          const { records } = await requestJson<RecordList>(`topics/${encodeURIComponent(topic)}/records`, {
            query,
            signal,
          });
          const byId = new Map(records.map((record) => [idOf(record), record]));
          for (const record of own) {
            const found = byId.get(idOf(record));
            // After an unclean election, another record can have the offset.
            if (found !== undefined && found.leaderEpoch === record.leaderEpoch) updates.set(record, found);
          }
          setVersion((before) => before + 1);
        } catch (error) {
          // The marks stay as they are until the next round.
          if (signal.aborted || error instanceof RequestError) return;
          throw error;
        }
      }
    });
  }, [topic]);

  return loaded.map((row) => (isRecord(row) ? current(row) : row));
}
