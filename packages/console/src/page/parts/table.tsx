import type { ComponentChildren } from "preact";
import { useRowWindow } from "./rows.ts";

export interface Column<T> {
  readonly head: string;
  readonly cell: (row: T) => ComponentChildren;
  /** Right-aligns the column. */
  readonly isNumber?: boolean;
  /** Hides the column on narrow screens. */
  readonly isExtra?: boolean;
  /** A class such as `w-name`, for a width that is independent of the content. */
  readonly class?: string;
}

interface Props<T> {
  /** For screen readers. */
  readonly caption: string;
  readonly columns: readonly Column<T>[];
  readonly rows: readonly T[];
  readonly rowKey: (row: T) => string;
  readonly rowClass?: (row: T) => string | undefined;
  readonly class?: string;
}

/** A virtualized table of any length. */
export function Table<T>({ caption, columns, rows, rowKey, rowClass, class: name = "" }: Props<T>) {
  const { body, first, end, above, below } = useRowWindow(rows.length);
  const shown = rows.slice(first, end);
  const classes = columns.map((column) =>
    [column.isNumber && "number", column.isExtra && "extra", column.class].filter(Boolean).join(" "),
  );
  return (
    <table class={name} aria-rowcount={rows.length + 1}>
      <caption class="unseen">{caption}</caption>
      <thead>
        <tr aria-rowindex={1}>
          {columns.map((column, index) => (
            <th key={column.head} scope="col" class={classes[index]}>
              {column.head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody ref={body}>
        {above > 0 && <Space height={above} />}
        {shown.map((row, index) => (
          <tr key={rowKey(row)} aria-rowindex={first + index + 2} class={rowClass?.(row)}>
            {columns.map((column, columnIndex) => (
              <td key={column.head} class={classes[columnIndex]}>
                {column.cell(row)}
              </td>
            ))}
          </tr>
        ))}
        {below > 0 && <Space height={below} />}
      </tbody>
    </table>
  );
}

function Space({ height }: { height: number }) {
  return (
    <tr class="space">
      <td style={{ height: `${height}px` }} />
    </tr>
  );
}
