import { useEffect, useRef } from "preact/hooks";
import type { Content, RecordList, RecordView } from "../../api.ts";
import { queryText } from "../address.ts";
import { time } from "../format.ts";
import { useLive } from "../live.ts";
import { FullContent, Preview, shownOf } from "../parts/content.tsx";
import { Headers } from "../parts/headers.tsx";
import { Empty, Loaded } from "../parts/notice.tsx";
import { SchemaNote } from "./schema-note.tsx";
import { MARKS, TransactionTag } from "./transaction-tag.tsx";

export interface RecordId {
  readonly partition: string;
  readonly offset: string;
}

/** Parses a record id from the address, such as `3:1204`. */
export function recordIdIn(text: string | undefined): RecordId | null {
  const [, partition, offset] = /^(\d+):(\d+)$/.exec(text ?? "") ?? [];
  return partition === undefined || offset === undefined ? null : { partition, offset };
}

interface Props {
  readonly topic: string;
  /** The id of the topic that the list shows. Undefined until the list is loaded. */
  readonly topicId: string | undefined;
  readonly id: RecordId;
  /** The record, if the list already has it. */
  readonly known: RecordView | undefined;
  readonly close: () => void;
}

export function RecordPanel({ topic, topicId, id, known, close }: Props) {
  const shownEpoch = useRef<number | undefined>(undefined);
  if (known !== undefined) shownEpoch.current = known.leaderEpoch;
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (event.key === "Escape" && document.querySelector("dialog[open]") === null) close();
    };
    addEventListener("keydown", listen);
    return () => removeEventListener("keydown", listen);
  });
  return (
    <aside class="record" aria-label={`Record ${id.partition}:${id.offset}`}>
      <header>
        <h2>
          Partition {id.partition}, offset {id.offset}
        </h2>
        <button type="button" onClick={close}>
          Close
        </button>
      </header>
      {known === undefined ? (
        <Fetched topic={topic} topicId={topicId} id={id} shownEpoch={shownEpoch.current} />
      ) : (
        <Details topic={topic} topicId={topicId} record={known} />
      )}
    </aside>
  );
}

interface FetchedProps extends Pick<Props, "topic" | "topicId" | "id"> {
  /** The leader epoch of the record, if it left the list while the panel was open. */
  readonly shownEpoch: number | undefined;
}

/** Loads a linked record that is not in the list. */
function Fetched({ topic, topicId, id, shownEpoch }: FetchedProps) {
  const query = queryText({
    partition: id.partition,
    offset: id.offset,
    topicId,
    limit: 1,
    aborted: "true",
    logicalTypes: "true",
  });
  const result = useLive<RecordList>(`topics/${encodeURIComponent(topic)}/records${query}`);
  return (
    <Loaded of={result}>
      {({ records, topicId: loadedId }) => {
        const record = records.find((one) => one.offset === id.offset && String(one.partition) === id.partition);
        if (record === undefined)
          return <Empty title="Record not found">It may have expired or been compacted away.</Empty>;
        if (shownEpoch !== undefined && shownEpoch !== record.leaderEpoch)
          return <Empty title="Record lost">Another record now has its offset. Reload the page to see it.</Empty>;
        return <Details topic={topic} topicId={loadedId} record={record} />;
      }}
    </Loaded>
  );
}

/** Short text, like most keys, needs no frame or download link. */
function isShort({ encoding, sizeBytes }: Content): boolean {
  return sizeBytes === 0 || (encoding !== "base64" && sizeBytes <= 120);
}

function Details({ topic, topicId, record }: Pick<Props, "topic" | "topicId"> & { record: RecordView }) {
  const { partition, offset, leaderEpoch, timestampMs, key, value, transaction } = record;
  const path = `topics/${encodeURIComponent(topic)}/records/${partition}/${offset}`;
  // A pending record may be aborted by the time of the download.
  const parameters = { aborted: transaction === undefined ? undefined : "true", topicId, leaderEpoch };
  const query = queryText(parameters);
  const fileName = `${topic}-${partition}-${offset}${transaction === undefined ? "" : `-${transaction}`}`;
  return (
    <>
      {timestampMs !== null && (
        <p class="muted">
          <time>{time(timestampMs)}</time>
        </p>
      )}
      {transaction !== undefined && (
        <p>
          <TransactionTag mark={transaction} />
          {MARKS[transaction].description}
        </p>
      )}
      <h3>Key</h3>
      <SchemaNote content={key} />
      {key === null || isShort(key) ? (
        <p class="short">
          <Preview content={key} isWhole />
        </p>
      ) : (
        <FullContent content={key} path={`${path}/key`} query={query} fileName={`${fileName}-key`} label="Key" />
      )}
      <h3>Value</h3>
      <SchemaNote content={value} />
      {value === null || shownOf(value).sizeBytes === 0 ? (
        <Preview content={value} />
      ) : (
        <FullContent
          content={value}
          path={`${path}/value`}
          query={query}
          fileName={fileName + (value.encoding === "json" ? ".json" : value.encoding === "text" ? ".txt" : "")}
          label="Value"
        />
      )}
      <Headers of={record} path={path} query={parameters} fileName={fileName} />
    </>
  );
}
