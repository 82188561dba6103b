import { useEffect, useRef } from "preact/hooks";

/** The link to the page before each page that was reached with Next. A cursor leads only forward. */
const previousLinks = new Map<string, string>();

interface Props {
  /** Undefined on the first page. */
  readonly cursor: string | undefined;
  /** Null on the last page. */
  readonly next: string | null;
  /** The plural noun for the items, such as `dead letters`. */
  readonly noun: string;
  readonly linkTo: (cursor: string | undefined) => string;
}

/** Pages through a list that has cursors instead of offsets. Renders nothing if all items fit on one page. */
export function CursorPager({ cursor, next, noun, linkTo }: Props) {
  const last = useRef(cursor);
  useEffect(() => {
    // Start a new page at the top.
    if (last.current !== cursor) scrollTo({ top: 0 });
    last.current = cursor;
  }, [cursor]);
  if (cursor === undefined && next === null) return null;
  const here = linkTo(cursor);
  const previous = previousLinks.get(here);
  return (
    <nav class="pager" aria-label={`Pages of ${noun}`}>
      {cursor !== undefined ? <a href={linkTo(undefined)}>First</a> : <span class="muted">First</span>}
      {previous !== undefined ? <a href={previous}>Previous</a> : <span class="muted">Previous</span>}
      {next !== null ? (
        <a href={linkTo(next)} onClick={() => previousLinks.set(linkTo(next), here)}>
          Next
        </a>
      ) : (
        <span class="muted">Next</span>
      )}
    </nav>
  );
}
