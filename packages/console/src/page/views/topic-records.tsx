import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { linkTo, type Query } from "../address.ts";
import { count, counted } from "../format.ts";
import { replaceAddress } from "../navigation.ts";
import { Empty, Failure } from "../parts/notice.tsx";
import { countRecords, isRecord } from "../records/arrivals.ts";
import { ChangeNotice } from "../records/change-notice.tsx";
import { useCurrentMarks } from "../records/current-marks.ts";
import { FilterHints } from "../records/filter-hints.tsx";
import { type Following, useFollowing } from "../records/follow.ts";
import { idOf, RecordTable } from "../records/list.tsx";
import { NearMissHints } from "../records/near-misses.tsx";
import { type Pages, usePages } from "../records/pages.ts";
import { RecordPanel, recordIdIn } from "../records/panel.tsx";

import { ProduceButton, ProduceDialog } from "../records/produce.tsx";
import { filtersOf, isSearching, recordQueryOf, startPositionOf } from "../records/start-position.ts";
import { Filters, Toolbar } from "../records/toolbar.tsx";
import { unavailablePartitions, unreadableText } from "../records/unreadable.ts";

interface Props {
  readonly topic: string;
  readonly partitionCount: number;
  readonly isReadOnly: boolean;
  readonly query: Query;
  readonly reloadTopic: () => void;
}

export function RecordsView({ topic, partitionCount, isReadOnly, query, reloadTopic }: Props) {
  const [isProducing, setIsProducing] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const position = startPositionOf(query);
  const recordQuery = recordQueryOf(query);
  const pages = usePages(topic, recordQuery, position === "newest");
  const isLive = query.live !== undefined;
  const filters = { ...filtersOf(query), topicId: pages.topicId };
  const following = useFollowing({
    topic,
    partition: recordQuery.partition,
    filters,
    cursor: position === "newest" ? pages.newer : undefined,
    isOn: isLive,
    isHeld: () => isBeingRead(list.current),
  });

  const path = ["topics", topic];
  const change = (changes: Readonly<Record<string, string | undefined>>) =>
    replaceAddress(path, { ...query, record: undefined, ...changes });
  const toggleFollowing = () => {
    // The topic has changed, so nothing on the page is current.
    if (following.state === "ended") return location.reload();
    // The old cursor may point to deleted records, or lack a partition.
    if (!isLive) pages.reload();
    change({ live: isLive ? undefined : "1", from: undefined, offset: undefined, time: undefined });
  };
  const reload = () => {
    reloadTopic();
    pages.reload();
  };
  const linkToRecord = (record: string | undefined) => linkTo(path, { ...query, record });
  const linkToTime = (ms: number | null) => {
    const start = ms === null ? { from: "oldest" } : { from: "time", time: new Date(ms).toJSON() };
    return linkTo(path, { ...query, record: undefined, live: undefined, ...start });
  };
  const rows = useCurrentMarks(topic, [...following.shown, ...pages.records], filters);
  const availableCount = partitionCount - unavailablePartitions(pages.unreadable).length;
  const chosen = recordIdIn(query.record);
  const close = () => {
    const row = list.current?.querySelector<HTMLElement>("a[aria-current]");
    replaceAddress(path, { ...query, record: undefined });
    row?.focus({ preventScroll: true });
  };

  return (
    <>
      <div class="record-tools">
        <Toolbar query={query} partitionCount={partitionCount} change={change} />
        <div class="actions">
          <button type="button" aria-pressed={isLive && following.state !== "ended"} onClick={toggleFollowing}>
            Follow
          </button>
          {!isReadOnly && <ProduceButton onClick={() => setIsProducing(true)} />}
        </div>
      </div>
      <Filters query={query} change={change} />
      <StatusLine pages={pages} following={following} isSearching={isSearching(query)}>
        {recordQuery.partition === undefined && (pages.partitionsRead ?? partitionCount) < availableCount && (
          <span>
            Showing the {counted(pages.partitionsRead!, "partition")} with the newest records. Select a partition to see
            any other.
          </span>
        )}
        <OrderNote of={pages} />
        {pages.baseline !== undefined && (
          <ChangeNotice topic={topic} baseline={pages.baseline} isFollowing={isLive} reload={reload} />
        )}
      </StatusLine>
      {pages.unreadable.length > 0 && (
        <div class="failure" role="alert">
          <p>{unreadableText(pages.unreadable)}</p>
        </div>
      )}
      <div class={chosen === null ? "browser" : "browser has-record"}>
        <div class="list" ref={list}>
          {rows.length > 0 && (
            <RecordTable
              topic={topic}
              rows={rows}
              chosen={query.record}
              linkTo={linkToRecord}
              linkToTime={linkToTime}
              choose={(record) => replaceAddress(path, { ...query, record })}
            />
          )}
          {rows.length === 0 && (
            <NearMissHints of={pages.nearMisses} linkTo={(changes) => linkTo(path, { ...query, ...changes })} />
          )}
          {rows.length === 0 && !pages.isLoading && <FilterHints query={query} />}
          <End
            pages={pages}
            isEmpty={rows.length === 0}
            topic={topic}
            isReadOnly={isReadOnly}
            isFiltered={isFiltered(query)}
          />
        </div>
        {chosen !== null && (
          <RecordPanel
            key={query.record}
            topic={topic}
            topicId={pages.topicId}
            id={chosen}
            known={rows.filter(isRecord).find((record) => idOf(record) === query.record)}
            close={close}
          />
        )}
      </div>
      {isProducing && (
        <ProduceDialog
          topic={topic}
          partitionCount={partitionCount}
          close={() => setIsProducing(false)}
          onWritten={pages.reload}
        />
      )}
    </>
  );
}

/** The list must not move while the viewer hovers over a row, has one focused, or has scrolled down. */
function isBeingRead(list: HTMLElement | null): boolean {
  if (list === null) return false;
  return list.querySelector("tbody:hover, tbody :focus-visible") !== null || list.getBoundingClientRect().top < 0;
}

function isFiltered(query: Query): boolean {
  const position = startPositionOf(query);
  return (
    recordQueryOf(query).partition !== undefined || isSearching(query) || position === "offset" || position === "time"
  );
}

interface StatusLineProps {
  readonly pages: Pages;
  readonly following: Following;
  readonly isSearching: boolean;
  readonly children: ComponentChildren;
}

/** A sticky status line above the list, with a constant height. */
function StatusLine({ pages, following, isSearching, children }: StatusLineProps) {
  const { state, shown, waiting, offline } = following;
  const skipped = countRecords(shown.filter((row) => !isRecord(row)));
  const show = () => {
    following.show();
    scrollTo({ top: 0 });
  };
  return (
    <div class="records-status">
      <span role="status">
        {state === "on" && followingText(offline)}
        {state === "broken" && "The node is not responding. Reconnecting…"}
        {state === "ended" && following.error}
        {state === "stopped" && "Stopped following. Newer records are not shown."}
        {state === "off" && isSearching && !pages.isLoading && searchSummary(pages)}
        {state === "off" && pages.isLoading && isSearching && "Searching…"}
      </span>
      {waiting.length > 0 && (
        <button type="button" class="quiet" onClick={show}>
          Show {counted(countRecords(waiting), "new record")}
        </button>
      )}
      {children}
      {skipped > 0 && <span class="muted">{count(skipped)} skipped at the marked rows.</span>}
    </div>
  );
}

function followingText(offline: readonly number[]): string {
  if (offline.length === 0) return "Following new records.";
  const which = offline.length === 1 ? `Partition ${offline[0]} is` : `${count(offline.length)} partitions are`;
  return `Following new records. ${which} offline; a node may be down.`;
}

function OrderNote({ of: { partitionsWithNewer: found, partitionsUnchecked: unchecked } }: { of: Pages }) {
  const partitions = found.length > 0 ? found : unchecked;
  if (partitions.length === 0) return null;
  const which = partitions.length === 1 ? `partition ${partitions[0]}` : `${count(partitions.length)} partitions`;
  if (found.length === 0) return <span>The time order of {which} could not be checked.</span>;
  return <span>Not in time order: {which} may have newer records further down.</span>;
}

function searchSummary({ records, scanned }: Pages): string {
  return `${counted(records.length, "record")} found in ${count(scanned)} scanned.`;
}

function End({
  pages,
  isEmpty,
  topic,
  isReadOnly,
  isFiltered,
}: {
  pages: Pages;
  isEmpty: boolean;
  topic: string;
  isReadOnly: boolean;
  isFiltered: boolean;
}) {
  const { isLoading, error, more } = pages;
  // The pages that are shown cannot be continued.
  if (error?.status === 410) return <Failure error={error} retry={pages.reload} />;
  if (error !== undefined) return <Failure error={error} {...(more === null ? {} : { retry: more })} />;
  if (isEmpty && isLoading) return <p class="loading">Loading…</p>;
  if (more !== null || isLoading) {
    return (
      <p class="more">
        <button type="button" onClick={more ?? undefined} disabled={isLoading}>
          {isLoading ? "Loading…" : isEmpty ? "Continue searching" : "More"}
        </button>
      </p>
    );
  }
  if (pages.unreadable.length > 0) return <p class="more muted">No {isEmpty ? "" : "more "}readable records.</p>;
  if (!isEmpty) return <p class="more muted">No more records.</p>;
  if (isFiltered) return <Empty title="No matching records">Try another partition, start position or search.</Empty>;
  if (pages.nearMisses.aborted !== undefined) return <Empty title="All records were aborted" />;
  if (isReadOnly) return <Empty title="No records yet" />;
  return <Empty title="No records yet" command={`echo hello | chronik produce ${topic}`} />;
}
