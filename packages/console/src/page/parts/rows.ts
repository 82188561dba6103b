import type { RefObject } from "preact";
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

/** Lists up to this size are rendered in full, so that the browser's find works. */
const UNWINDOWED_ROWS_MAX = 200;
/** Extra rows beyond the viewport, so that Tab can reach the next row. */
const MARGIN = 20;

export interface RowWindow {
  readonly body: RefObject<HTMLTableSectionElement | null>;
  readonly first: number;
  /** Exclusive. */
  readonly end: number;
  /** The height in pixels of the rows that are not rendered. */
  readonly above: number;
  readonly below: number;
}

/**
 * Virtualizes a long table: returns the visible rows plus a margin. All rows must have the same height, which is
 * measured from the first.
 */
export function useRowWindow(total: number): RowWindow {
  const body = useRef<HTMLTableSectionElement>(null);
  const height = useRef(0);
  const [range, setRange] = useState({ first: 0, end: UNWINDOWED_ROWS_MAX });

  const measure = useCallback(() => {
    const row = body.current?.querySelector<HTMLElement>("tr:not(.space)");
    if (!row || total <= UNWINDOWED_ROWS_MAX) return;
    height.current = row.getBoundingClientRect().height || 1;
    const top = -body.current!.getBoundingClientRect().top / height.current;
    const first = clamp(Math.floor(top) - MARGIN, 0, total - 1);
    const end = clamp(Math.ceil(top + innerHeight / height.current) + MARGIN, first + 1, total);
    setRange((before) => (before.first === first && before.end === end ? before : { first, end }));
  }, [total]);

  useLayoutEffect(measure, [measure]);
  useEffect(() => {
    for (const event of ["scroll", "resize"]) addEventListener(event, measure, { passive: true });
    return () => {
      for (const event of ["scroll", "resize"]) removeEventListener(event, measure);
    };
  }, [measure]);

  if (total <= UNWINDOWED_ROWS_MAX) return { body, first: 0, end: total, above: 0, below: 0 };
  const first = Math.min(range.first, total - 1);
  const end = clamp(range.end, first + 1, total);
  return { body, first, end, above: first * height.current, below: (total - end) * height.current };
}

function clamp(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}
