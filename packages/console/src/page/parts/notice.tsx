import { type ComponentChildren, createContext } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import { zonedTime } from "../format.ts";
import type { Live } from "../live.ts";
import type { RequestError } from "../request.ts";
import { SessionContext } from "../session.ts";
import { Command } from "./text.tsx";

/** An empty state with a hint on what to do next. */
export function Empty({ title, command, children }: { title: string; command?: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <p class="empty-title">{title}</p>
      {children !== undefined && <p>{children}</p>}
      {command !== undefined && <Command line={command} />}
    </div>
  );
}

/** The empty state of a list from which ACLs may hide entries. */
export function NoneYet({ noun, command, children }: { noun: string; command: string; children: ComponentChildren }) {
  const { needsSignIn } = useContext(SessionContext)!;
  return (
    <Empty title={needsSignIn ? `No ${noun} that you may see` : `No ${noun} yet`} command={command}>
      {children}
    </Empty>
  );
}

/**
 * Renders the children once data has loaded. An error replaces them, or is shown as a banner if earlier data exists.
 */
export function Loaded<T>({ of, children }: { of: Live<T>; children: (data: T) => ComponentChildren }) {
  const { data, error, isOld, readAtMs, reload } = of;
  const report = useContext(UnreachableNode);
  // Before the paint, so that the notice appears with its time and does not grow afterward.
  useLayoutEffect(() => (readAtMs === undefined ? undefined : report?.(readAtMs)), [report, readAtMs]);
  if (data === undefined && error === undefined) return <p class="loading">Loading…</p>;
  if (data === undefined || (error !== undefined && error.status !== 0 && isOld)) {
    return <Failure error={error!} retry={reload} />;
  }
  return (
    <div aria-busy={isOld} class={isOld ? "is-old" : undefined}>
      {children(data)}
      {error !== undefined && <Stale error={error} readAtMs={readAtMs} />}
    </div>
  );
}

export function Failure({ error, retry }: { error: Pick<RequestError, "message">; retry?: () => void }) {
  return (
    <div class="failure" role="alert">
      <p>{error.message}</p>
      {retry !== undefined && (
        <button type="button" onClick={retry}>
          Try again
        </button>
      )}
    </div>
  );
}

/**
 * Set while the node that serves the console does not respond. One notice then covers the whole page, and each part
 * reports to it when its data was read. The returned function withdraws the report.
 */
export const UnreachableNode = createContext<((readAtMs: number) => () => void) | null>(null);

interface StaleProps {
  readonly error: RequestError;
  readonly readAtMs: number | undefined;
  readonly children?: ComponentChildren;
}

/** Marks data whose refresh has failed. */
export function Stale(props: StaleProps) {
  return useContext(UnreachableNode) ? null : <StaleNotice {...props} />;
}

/** An overlay, so that the layout does not shift when the node disconnects and reconnects. */
export function StaleNotice({ error, readAtMs, children }: StaleProps) {
  return (
    <p class="stale" role="status">
      {error.message.replace(/\.?$/, ".")} Showing the last known data
      {readAtMs !== undefined && `, read at ${zonedTime(readAtMs)}`}. {children}
    </p>
  );
}
