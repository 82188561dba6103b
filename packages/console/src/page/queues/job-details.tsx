import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import type { Content, JobSearch, JobView, OutcomeView, QueueName } from "../../api.ts";
import { JobActions } from "../actions/job-actions.tsx";
import { queryText } from "../address.ts";
import { useLive } from "../live.ts";
import { FullContent, Preview } from "../parts/content.tsx";
import { Headers } from "../parts/headers.tsx";
import { Loaded } from "../parts/notice.tsx";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";
import { visibleLines } from "../text.ts";
import { pathOf } from "./counts.ts";
import { JobTags, JobTime, TIME_LABELS } from "./job-parts.tsx";
import { paceSearches } from "./search-pace.ts";

interface Props {
  readonly queue: QueueName;
  readonly closeLink: string;
}

/** Looks up a job in all states. */
export function FoundJob({ queue, id, closeLink }: Props & { readonly id: string }) {
  const read = useMemo(() => paceSearches(requestJson<JobSearch>), []);
  const result = useLive(`${pathOf(queue)}/job${queryText({ id })}`, 5000, read);
  const { job, outcome, warning } = result.data ?? {};
  const state = (job ?? outcome)?.state;
  return (
    <Panel id={job?.id ?? id} closeLink={closeLink}>
      <p class="unseen" role="status">
        {result.data && (state ? `The job is ${state}` : "No job found")}
      </p>
      <Loaded of={result}>
        {() =>
          job ? (
            // The key closes an open dialog if another job takes the id.
            <Fields key={`${job.state} ${job.timeMs}`} queue={queue} job={job} />
          ) : outcome ? (
            <OutcomeFields key={outcome.timeMs} queue={queue} outcome={outcome} />
          ) : (
            <p>
              No waiting, active, delayed or dead job has this id.{" "}
              <span class="muted">
                The job may have completed or been removed. A completed job is found only if it was added with{" "}
                <code>keepOutcome</code>. The id must match exactly.
              </span>
            </p>
          )
        }
      </Loaded>
      {warning !== undefined && (
        <p>
          Warning: <Untrusted text={warning} />
        </p>
      )}
    </Panel>
  );
}

export function JobDetails({ queue, job, closeLink }: Props & { readonly job: JobView }) {
  return (
    <Panel id={job.id} closeLink={closeLink}>
      <Fields queue={queue} job={job} />
    </Panel>
  );
}

export function OutcomeDetails({ queue, outcome, closeLink }: Props & { readonly outcome: OutcomeView }) {
  return (
    <Panel id={outcome.id} closeLink={closeLink}>
      <OutcomeFields queue={queue} outcome={outcome} />
    </Panel>
  );
}

function Panel({ id, closeLink, children }: { id: string; closeLink: string; children: ComponentChildren }) {
  const header = useRef<HTMLElement>(null);
  // On a narrow screen, the panel replaces a list that may have been scrolled.
  useEffect(() => void header.current!.scrollIntoView({ block: "nearest" }), []);
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.key === "Escape" && document.querySelector("dialog[open]") === null) location.hash = closeLink;
    };
    addEventListener("keydown", listen);
    return () => removeEventListener("keydown", listen);
  }, [closeLink]);
  return (
    <aside class="record job" aria-label="Job details">
      <header ref={header}>
        <h2>
          Job <Untrusted text={id} />
        </h2>
        <a href={closeLink}>Close</a>
      </header>
      {children}
    </aside>
  );
}

function Fields({ queue, job }: { queue: QueueName; job: JobView }) {
  const { state, name, timeMs, attemptsMade, dueAtMs, principal, heldReason, deadLetterId } = job;
  const path = pathOf(queue);
  const parameters = { id: deadLetterId ?? job.id, timeMs };
  const query = queryText(parameters);
  const show = (content: Content | null, part: string, label: string) =>
    content === null || content.sizeBytes === 0 ? (
      <Preview content={content} />
    ) : (
      <FullContent
        content={content}
        path={`${path}/job/${part}`}
        query={query}
        fileName={`job-${part}`}
        label={label}
      />
    );
  return (
    <div class="job-fields">
      <dl>
        <Field label="State">
          {state} <JobTags job={job} />
        </Field>
        {heldReason !== null && <Field label="Held because" text={heldReason} />}
        {dueAtMs !== null && (
          <Field label="Due">
            <JobTime ms={dueAtMs} isExact />
          </Field>
        )}
        <Field label={state === "delayed" ? "Scheduled" : TIME_LABELS[state]}>
          <JobTime ms={timeMs} isExact />
        </Field>
        {name !== null && <Field label="Name" text={name} />}
        {principal !== null && <Field label="Author" text={principal} />}
        <Field label="Attempts">{attemptsMade}</Field>
        {deadLetterId !== null && <Field label="Dead letter" text={deadLetterId} />}
      </dl>
      <JobActions queue={queue} path={path} job={job} />
      <JobError of={job} />
      <h3>Data</h3>
      {show(job.value, "value", "Data")}
      {job.key !== null && <h3>Key</h3>}
      {job.key !== null && show(job.key, "key", "Key")}
      <Headers of={job} path={`${path}/job`} query={parameters} fileName="job" />
    </div>
  );
}

function OutcomeFields({ queue, outcome }: { queue: QueueName; outcome: OutcomeView }) {
  const { id, state, name, timeMs, attemptsMade, result, resultError } = outcome;
  const download = { path: `${pathOf(queue)}/result`, query: queryText({ id, timeMs }), fileName: "job-result" };
  return (
    <div class="job-fields">
      <dl>
        <Field label="State">{state}</Field>
        <Field label="Finished">
          <JobTime ms={timeMs} isExact />
        </Field>
        {name !== null && <Field label="Name" text={name} />}
        <Field label="Attempts">{attemptsMade}</Field>
      </dl>
      <JobError of={outcome} />
      {state === "completed" && <h3>Result</h3>}
      {result !== null && <FullContent content={result} label="Result" {...download} />}
      {state === "completed" && result === null && (
        <p class="muted">
          <Untrusted text={resultError === null ? "The handler returned nothing." : `Not stored: ${resultError}`} />
        </p>
      )}
    </div>
  );
}

function JobError({ of: { error, stack } }: { of: Pick<JobView, "error" | "stack"> }) {
  return (
    <>
      {(error ?? stack) !== null && <h3>Error</h3>}
      {error !== null && <pre class="short">{visibleLines(error)}</pre>}
      {stack !== null && <pre class="short muted">{visibleLines(stack)}</pre>}
    </>
  );
}

function Field({ label, text, children }: { label: string; text?: string; children?: ComponentChildren }) {
  return (
    <div>
      <dt class="muted">{label}</dt>
      <dd>{text === undefined ? children : <Untrusted text={text} />}</dd>
    </div>
  );
}
