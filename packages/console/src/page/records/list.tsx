import type { RecordView } from "../../api.ts";
import { clock, counted, day, time } from "../format.ts";
import { Preview } from "../parts/content.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { isRecord, type Row } from "./arrivals.ts";
import { SchemaTag } from "./schema-note.tsx";
import { TransactionTag } from "./transaction-tag.tsx";

interface Props {
  readonly topic: string;
  readonly rows: readonly Row[];
  /** The id of the record that is open in the side panel. */
  readonly chosen: string | undefined;
  readonly linkTo: (id: string) => string;
  /** Links to the records from a time on, or from the oldest one. */
  readonly linkToTime: (ms: number | null) => string;
  readonly choose: (id: string) => void;
}

export function idOf({ partition, offset }: RecordView): string {
  return `${partition}:${offset}`;
}

export function RecordTable({ topic, rows, chosen, linkTo, linkToTime, choose }: Props) {
  const columns: readonly Column<RecordView>[] = [
    { head: "Time", cell: (record) => <Time ms={record.timestampMs} />, class: "w-time" },
    {
      head: "Partition:\u200boffset",
      cell: (record) => (
        <a class="row-link" href={linkTo(idOf(record))} aria-current={idOf(record) === chosen ? "true" : undefined}>
          <span class="muted">{record.partition}:</span>
          {record.offset}
        </a>
      ),
      class: "w-position",
    },
    { head: "Key", cell: (record) => <Preview content={record.key} />, isExtra: true, class: "w-key" },
    {
      head: "Value",
      cell: (record) => (
        <>
          <TransactionTag mark={record.transaction} />
          <SchemaTag content={record.value} />
          <Preview content={record.value} />
        </>
      ),
    },
  ];
  // Gaps never touch, so the row below one is a record.
  const recordBelow = (gap: Row) => rows[rows.indexOf(gap) + 1] as RecordView | undefined;
  const keyOf = (row: Row | undefined): string =>
    row === undefined ? "end" : isRecord(row) ? idOf(row) : `above ${keyOf(recordBelow(row))}`;
  const withGaps = columns.map((column): Column<Row> => {
    const cell = (row: Row) => {
      if (isRecord(row)) return column.cell(row);
      if (column !== columns.at(-1)) return null;
      return <a href={linkToTime(recordBelow(row)?.timestampMs ?? null)}>{counted(row.skipped, "record")} skipped</a>;
    };
    return { ...column, cell };
  });
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the links inside do the same for the keyboard
    <div onClick={openRow} onKeyDown={(event) => moveBetweenRows(event, chosen !== undefined, choose)}>
      <Table
        class="records"
        caption={`Records of ${topic}`}
        columns={withGaps}
        rows={rows}
        rowKey={keyOf}
        rowClass={(row) => (!isRecord(row) ? "gap" : idOf(row) === chosen ? "chosen" : undefined)}
      />
    </div>
  );
}

/** Includes the date if the screen is wide enough. */
function Time({ ms }: { ms: number | null }) {
  if (ms === null) return <span class="muted">none</span>;
  return (
    <time title={time(ms)}>
      <span class="day">{day(ms)} </span>
      {clock(ms).slice(0, 8)}
      <span class="ms">{clock(ms).slice(8)}</span>
    </time>
  );
}

/** Makes a click anywhere in a row act as one on its link, unless the viewer is selecting text. */
function openRow(event: MouseEvent): void {
  const target = event.target as HTMLElement;
  const link = target.closest("tr")?.querySelector<HTMLAnchorElement>("a.row-link");
  if (!link || (target.closest("a") === null && getSelection()?.type === "Range")) return;
  // The arrow keys continue from here. Safari does not focus a link on a click.
  link.focus({ preventScroll: true });
  if (target.closest("a") === null) link.click();
}

/** Moves between records with the arrow keys. If a record is open, opens the next one. */
function moveBetweenRows(event: KeyboardEvent, isOpen: boolean, choose: (id: string) => void): void {
  const step = { ArrowDown: "nextElementSibling", ArrowUp: "previousElementSibling" }[event.key];
  const row = (event.target as HTMLElement).closest?.("tr");
  if (step === undefined || !row) return;
  const neighbor = row[step as "nextElementSibling"];
  const target = neighbor?.matches(".gap") ? neighbor[step as "nextElementSibling"] : neighbor;
  const next = target?.querySelector<HTMLAnchorElement>("a.row-link");
  if (!next) return;
  event.preventDefault();
  next.focus();
  if (isOpen) choose(new URLSearchParams(next.hash.split("?")[1]).get("record") ?? "");
}
