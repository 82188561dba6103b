import type { JobList, JobState, JobView, QueueName } from "../../api.ts";
import { AllDeadLetterActions, JOB_PERMISSIONS, JobActions } from "../actions/job-actions.tsx";
import { useActionColumn } from "../actions/permitted.tsx";
import { type Query, queryText } from "../address.ts";
import { useLive } from "../live.ts";
import { Preview } from "../parts/content.tsx";
import { CursorPager } from "../parts/cursor-pager.tsx";
import { Loaded } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { linkToQueue, pathOf } from "./counts.ts";
import { FoundJob, JobDetails } from "./job-details.tsx";
import { JobTags, JobTime, TIME_LABELS } from "./job-parts.tsx";
import { MissingPartitions } from "./missing-partitions.tsx";

const PAGE = 25;

interface Props {
  readonly queue: QueueName;
  readonly state: JobState;
  /** Number of jobs in this state in the available partitions, if it is known. */
  readonly total: number | null;
  /** `cursor` selects the page. `job` and `written` select the job whose details are shown. */
  readonly query: Query;
}

/** One page of the jobs in one state. */
export function Jobs({ queue, state, total, query }: Props) {
  const { cursor, job: chosenId, written } = query;
  const path = pathOf(queue);
  const list = useLive<JobList>(`${path}/jobs${queryText({ state, cursor, limit: PAGE })}`, 5000);
  const noun = state === "dead" ? "dead letters" : `${state} jobs`;
  const closeLink = linkToQueue(queue, { state, cursor });
  const isChosen = (job: JobView) => uniqueIdOf(job) === chosenId && String(job.timeMs) === written;
  const linkToJob = (job: JobView) =>
    linkToQueue(queue, { state, cursor, job: uniqueIdOf(job), written: String(job.timeMs) });
  const actions = useActionColumn<JobView>(JOB_PERMISSIONS[state], (job) => (
    <JobActions queue={queue} path={path} job={job} isInRow />
  ));
  const hasActions = chosenId === undefined;
  const columns = [...columnsOf(state, linkToJob), ...(hasActions ? actions : [])];
  return (
    <section aria-label={noun} class="jobs">
      <Loaded of={list}>
        {(page) => {
          const { jobs, cursor: next, missingPartitions = [] } = page;
          const chosen = jobs.find(isChosen);
          return (
            <div class={chosenId === undefined ? "browser" : "browser has-record"}>
              <div class="list">
                <MissingPartitions of={page} />
                {state === "dead" && total !== null && total > 1 && (
                  <AllDeadLetterActions queue={queue} path={path} total={total} />
                )}
                {jobs.length > 0 ? (
                  <Table
                    caption={noun}
                    class={state}
                    columns={columns}
                    rows={jobs}
                    rowKey={(job) => `${job.timeMs} ${uniqueIdOf(job)}`}
                    rowClass={(job) => (job === chosen ? "chosen" : undefined)}
                  />
                ) : (
                  <p class="muted">
                    This {cursor === undefined && next === null && missingPartitions.length === 0 ? "queue" : "page"}{" "}
                    has no {noun}.
                  </p>
                )}
                <CursorPager
                  cursor={cursor}
                  next={list.isOld ? null : next}
                  noun={noun}
                  linkTo={(to) => linkToQueue(queue, { state, cursor: to })}
                />
              </div>
              {chosen !== undefined ? (
                <JobDetails key={`${written} ${chosenId}`} queue={queue} job={chosen} closeLink={closeLink} />
              ) : (
                chosenId !== undefined && <FoundJob key={chosenId} queue={queue} id={chosenId} closeLink={closeLink} />
              )}
            </div>
          );
        }}
      </Loaded>
      {list.error !== undefined && cursor !== undefined && <a href={linkToQueue(queue, { state })}>First page</a>}
    </section>
  );
}

/** A job that fails again after it was sent back has a new dead letter. */
function uniqueIdOf({ id, deadLetterId }: JobView): string {
  return deadLetterId ?? id;
}

function columnsOf(state: JobState, linkToJob: (job: JobView) => string): Column<JobView>[] {
  const idCell = (job: JobView) => (
    <>
      <JobTags job={job} />
      <a href={linkToJob(job)}>
        <Untrusted text={job.id} />
      </a>
    </>
  );
  const error: Column<JobView> = {
    head: "Error",
    cell: (job) => <Untrusted text={job.error ?? ""} />,
    class: "job-error",
  };
  return [
    { head: "Job id", cell: idCell, class: "job-id" },
    { head: "Name", cell: ({ name }) => <Untrusted text={name ?? ""} />, class: "job-name" },
    { head: TIME_LABELS[state], cell: (job) => <JobTime ms={job.dueAtMs ?? job.timeMs} />, class: "job-time" },
    ...(state === "dead" ? [error] : []),
    { head: "Data", cell: ({ value }) => <Preview content={value} />, class: "job-data" },
    {
      head: "Attempts",
      cell: ({ attemptsMade }) => attemptsMade,
      isNumber: true,
      isExtra: true,
      class: "job-attempts",
    },
  ];
}
