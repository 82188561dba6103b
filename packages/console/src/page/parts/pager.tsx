import { useEffect, useRef } from "preact/hooks";
import { count } from "../format.ts";

interface Props {
  readonly total: number;
  readonly from: number;
  readonly size: number;
  /** The plural noun for the items, such as `topics`. */
  readonly noun: string;
  readonly linkTo: (from: number) => string;
}

/** Renders nothing if all items fit on one page. */
export function Pager({ total, from, size, noun, linkTo }: Props) {
  const last = useRef(from);
  useEffect(() => {
    // Start a new page at the top.
    if (last.current !== from) scrollTo({ top: 0 });
    last.current = from;
  }, [from]);
  if (total <= size && from === 0) return null;
  const end = Math.min(from + size, total);
  return (
    <nav class="pager" aria-label={`Pages of ${noun}`}>
      {from > 0 ? <a href={linkTo(Math.max(0, from - size))}>Previous</a> : <span class="muted">Previous</span>}
      <span>
        {count(Math.min(from + 1, total))}–{count(end)} of {count(total)}
      </span>
      {end < total ? <a href={linkTo(end)}>Next</a> : <span class="muted">Next</span>}
    </nav>
  );
}

/** Parses a paging offset from the address. Returns 0 if it is missing or invalid. */
export function pageOffsetIn(text: string | undefined): number {
  const offset = Number(text ?? 0);
  return Number.isSafeInteger(offset) && offset > 0 ? offset : 0;
}
