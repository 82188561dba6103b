import type { ScheduleList } from "../../api.ts";
import { pathSegment } from "../address.ts";
import { count, localZoneAt, time } from "../format.ts";
import { useLive } from "../live.ts";
import { Loaded } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { describeDuration } from "../setting-units.ts";

const SCHEDULE_COLUMNS: readonly Column<ScheduleList["schedules"][number]>[] = [
  { head: "Schedule", cell: ({ id }) => <Untrusted text={id} /> },
  {
    head: "Repeats",
    cell: ({ cron, timezone, everyMs }) =>
      cron === null ? (
        <span title={`${count(everyMs!)} ms`}>every {describeDuration(everyMs!)}</span>
      ) : (
        <Untrusted text={`${cron} (${timezone})`} />
      ),
  },
  // The browser's zone may differ from the zone of the schedule beside it.
  { head: "Next job", cell: ({ nextAtMs }) => `${time(nextAtMs)} ${localZoneAt(nextAtMs)}`, isExtra: true },
];

export function Schedules({ topic }: { topic: string }) {
  const list = useLive<ScheduleList>(`topics/${pathSegment(topic)}/schedules`, 5000);
  return (
    <section aria-labelledby="schedules">
      <h2 id="schedules">Schedules</h2>
      <Loaded of={list}>
        {({ total, schedules }) =>
          total === 0 ? (
            <p class="muted">This queue has no repeating jobs.</p>
          ) : (
            <>
              <Table caption="Schedules" columns={SCHEDULE_COLUMNS} rows={schedules} rowKey={({ id }) => id} />
              {total > schedules.length && (
                <p class="muted">
                  Showing {count(schedules.length)} of {count(total)}. chronik queues describe lists all.
                </p>
              )}
            </>
          )
        }
      </Loaded>
    </section>
  );
}
