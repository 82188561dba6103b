import type { QueueCounts, QueueName, ScheduleList } from "../../api.ts";
import { linkTo, pathSegment, type Query } from "../address.ts";
import { count, time } from "../format.ts";
import { useLive } from "../live.ts";
import { Loaded } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { COUNTS, pathOf } from "./counts.ts";
import { DeadLetters } from "./dead-letters.tsx";

const SCHEDULE_COLUMNS: readonly Column<ScheduleList["schedules"][number]>[] = [
  { head: "Schedule", cell: ({ id }) => <Untrusted text={id} /> },
  {
    head: "Repeats",
    cell: ({ cron, timezone, everyMs }) =>
      cron === null ? `every ${count(everyMs!)} ms` : <Untrusted text={`${cron} (${timezone})`} />,
  },
  { head: "Next job", cell: ({ nextAtMs }) => `${time(nextAtMs)} ${localZoneAt(nextAtMs)}`, isExtra: true },
];

/** Times are shown in the browser's zone, which may differ from the zone of the schedule beside them. */
function localZoneAt(ms: number): string {
  const date = new Date(ms);
  if (Number.isNaN(date.getTime())) return "";
  const parts = new Intl.DateTimeFormat("en", { timeZoneName: "shortOffset" }).formatToParts(date);
  return parts.find(({ type }) => type === "timeZoneName")!.value;
}

export function QueueView({ queue, query }: { queue: QueueName; query: Query }) {
  const counts = useLive<QueueCounts>(pathOf(queue), 3000);
  return (
    <>
      <div class="title">
        <h1>
          <Untrusted text={queue.topic} />
        </h1>
        <p class="muted">
          <a href={linkTo(["topics", queue.topic])}>Topic</a> and share group{" "}
          <a href={linkTo(["groups", queue.group])}>
            <Untrusted text={queue.group} />
          </a>
        </p>
      </div>
      <Loaded of={counts}>
        {(data) => (
          <>
            <Counts of={data} />
            {data.dead !== null && <DeadLetters queue={queue} chosen={query.letter} />}
            {/* Last, because this list can be far longer than that of the dead letters. */}
            {data.delayed !== null && <Schedules topic={queue.topic} />}
          </>
        )}
      </Loaded>
    </>
  );
}

function Counts({ of }: { of: QueueCounts }) {
  return (
    <section aria-label="Jobs">
      <dl class="figures job-counts">
        {COUNTS.map(([head, name]) => (
          <div key={name}>
            <dt>{head}</dt>
            <dd>{of[name] === null ? "unknown" : count(of[name])}</dd>
          </div>
        ))}
      </dl>
      {of.warnings?.map((warning) => (
        <p key={warning} role="status">
          Warning: <Untrusted text={warning} />
        </p>
      ))}
    </section>
  );
}

function Schedules({ topic }: { topic: string }) {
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
