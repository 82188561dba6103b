import type { DeadLetterList, DeadLetterView, QueueName } from "../../api.ts";
import { Action } from "../actions/dialog.tsx";
import { LimitNote } from "../actions/limit-note.tsx";
import { useActionColumn } from "../actions/permitted.ts";
import { RedriveDialog } from "../actions/redrive-dialog.tsx";
import { linkTo } from "../address.ts";
import { count, time } from "../format.ts";
import { useLive } from "../live.ts";
import { Preview } from "../parts/content.tsx";
import { Loaded } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { visibleLines } from "../text.ts";
import { pathOf } from "./counts.ts";

const COLUMNS: readonly Column<DeadLetterView>[] = [
  { head: "Job id", cell: ({ jobId }) => <Untrusted text={jobId ?? ""} />, isExtra: true, class: "w-id" },
  { head: "Name", cell: ({ name }) => <Untrusted text={name ?? ""} />, isExtra: true, class: "w-id" },
  { head: "Time", cell: ({ timeMs }) => time(timeMs), isExtra: true, class: "w-time" },
  { head: "Error", cell: ({ error }) => <Untrusted text={error ?? ""} /> },
  { head: "Value", cell: ({ value }) => <Preview content={value} />, isExtra: true },
  { head: "Attempts", cell: ({ attempts }) => attempts, isNumber: true, isExtra: true, class: "w-number" },
];

interface Props {
  readonly queue: QueueName;
  /** The id of the dead letter whose details are shown. */
  readonly chosen: string | undefined;
}

export function DeadLetters({ queue, chosen }: Props) {
  const list = useLive<DeadLetterList>(`${pathOf(queue)}/dead-letters`, 5000);
  const total = list.data?.total ?? 0;
  const linkToLetter = (letter?: string) => linkTo(["queues", queue.topic, queue.group], { letter });
  const sendOne = ({ id, timeMs }: DeadLetterView) => (
    <Action label="Send back" subject={`dead letter ${id}`} class="quiet">
      <RedriveDialog queue={queue} path={pathOf(queue)} which={{ id, timeMs }} />
    </Action>
  );
  const columns: readonly Column<DeadLetterView>[] = [
    { head: "Id", cell: ({ id }) => <a href={linkToLetter(id)}>{id}</a>, class: "w-id" },
    ...COLUMNS,
    ...useActionColumn(sendOne),
  ];
  return (
    <section aria-labelledby="dead-letters" class="dead-letters">
      <div class="title">
        <h2 id="dead-letters">Dead letters</h2>
        {total > 1 && (
          <Action label="Send all back">
            <RedriveDialog queue={queue} path={pathOf(queue)} which={{ limit: total }} />
          </Action>
        )}
      </div>
      <Loaded of={list}>
        {({ deadLetters }) => {
          if (total === 0) return <p class="muted">This queue has no dead letters.</p>;
          const letter = deadLetters.find(({ id }) => id === chosen);
          return (
            <div class={letter && "has-letter"}>
              <div>
                <LimitNote />
                <Table caption="Dead letters" columns={columns} rows={deadLetters} rowKey={({ id }) => id} />
                {total > deadLetters.length && (
                  <p class="muted">
                    Showing the oldest {deadLetters.length} of {count(total)}. chronik queues dead-letters lists more.
                  </p>
                )}
              </div>
              {letter && <Details letter={letter} closeLink={linkToLetter()} />}
            </div>
          );
        }}
      </Loaded>
    </section>
  );
}

function Details({ letter, closeLink }: { letter: DeadLetterView; closeLink: string }) {
  const { id, jobId, name, timeMs, error, stack, key, value, headers } = letter;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the region scrolls, so it must be keyboard-focusable
    <section class="record" tabIndex={0} aria-label={`Dead letter ${id}`}>
      <header>
        <h3>Dead letter {id}</h3>
        <a href={closeLink}>Close</a>
      </header>
      <p class="muted">{time(timeMs)}</p>
      <h3>Job</h3>
      <p class="short">
        Id: <Untrusted text={jobId ?? "unknown"} />
      </p>
      {name !== null && (
        <p class="short">
          Name: <Untrusted text={name} />
        </p>
      )}
      <h3>Error</h3>
      <pre class="short">{visibleLines(error ?? "")}</pre>
      {stack !== null && <pre class="short muted">{visibleLines(stack)}</pre>}
      <h3>Key</h3>
      <p class="short">
        <Preview content={key} isWhole />
      </p>
      <h3>Value</h3>
      <p class="short">
        <Preview content={value} isWhole />
      </p>
      {headers.length > 0 && <h3>Headers</h3>}
      {headers.map((header, index) => (
        <p key={index} class="short">
          <Untrusted text={header.name} />: <Preview content={header.value} isWhole />
        </p>
      ))}
    </section>
  );
}
