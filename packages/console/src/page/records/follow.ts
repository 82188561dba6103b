import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { ApiError, Offline, RecordView, Skipped } from "../../api.ts";
import { queryText } from "../address.ts";
import { asRequestError, type RequestError, send } from "../request.ts";
import { type Arrivals, arrive, DuplicateFilter, isRecord, NO_ARRIVALS, type Row, showWaiting } from "./arrivals.ts";

/** Minimum interval between list updates. */
const PAUSE_MS = 300;
const RETRY_MS = 2000;
const OFF = { state: "off", error: "" } as const;

export interface Following extends Arrivals {
  /** `stopped` keeps the rows that have arrived, until the list is loaded again. */
  readonly state: "off" | "stopped" | "on" | "broken" | "ended";
  /** Why the stream ended. */
  readonly error: string;
  /** The followed partitions that have no leader. */
  readonly offline: readonly number[];
  readonly show: () => void;
}

interface Wanted {
  readonly topic: string;
  readonly partition: string | undefined;
  readonly filters: Readonly<Record<string, string | undefined>>;
  /** The position after the loaded records. Undefined if new records do not belong above them. */
  readonly cursor: string | undefined;
  readonly isOn: boolean;
  /** Whether the viewer is reading the list, in which case new records are buffered. */
  readonly isHeld: () => boolean;
}

export function useFollowing({ topic, partition, filters, cursor, isOn, isHeld }: Wanted): Following {
  const [arrivals, setArrivals] = useState(NO_ARRIVALS);
  const [status, setStatus] = useState<Pick<Following, "state" | "error">>(OFF);
  const [offline, setOffline] = useState<readonly number[]>([]);
  /** The stream that the arrivals came from. A list that is loaded again has the same records, and another URL. */
  const followed = useRef<string | undefined>(undefined);
  const held = useRef(isHeld);
  held.current = isHeld;
  const selection = partition === undefined ? { all: "1" } : { partition };
  const path = `topics/${encodeURIComponent(topic)}/follow`;
  const urlOf = (from: string) => path + queryText({ ...selection, ...filters, cursor: from, logicalTypes: "true" });
  const url = cursor === undefined ? undefined : urlOf(cursor);

  useLayoutEffect(() => {
    if (!isOn && url !== undefined && url === followed.current) return;
    followed.current = isOn ? url : undefined;
    setArrivals(NO_ARRIVALS);
    setStatus(OFF);
    if (!isOn || url === undefined) return;
    const duplicates = new DuplicateFilter();
    let received: Row[] = [];
    let source: EventSource;
    let retry: ReturnType<typeof setTimeout> | undefined;
    const stop = new AbortController();
    const reopen = async (resumeUrl: string) => {
      const rejection = await findRejection(resumeUrl, stop.signal);
      if (stop.signal.aborted) return;
      if (rejection === null) retry = setTimeout(() => open(resumeUrl), RETRY_MS);
      else setStatus({ state: "ended", error: rejection.message });
    };
    const open = (openedUrl: string) => {
      let resumeUrl = openedUrl;
      const receive = (row: Row, { lastEventId }: MessageEvent) => {
        if (!isRecord(row) || duplicates.isNew(row)) received.push(row);
        if (lastEventId !== "") resumeUrl = urlOf(lastEventId);
      };
      source = new EventSource(`api/${openedUrl}`);
      source.onopen = () => {
        setStatus({ state: "on", error: "" });
        setOffline([]);
      };
      source.onerror = () => {
        setStatus({ state: "broken", error: "" });
        // The browser gives up after any error status, including the 503 of a node that is still starting.
        if (source.readyState === EventSource.CLOSED) return void reopen(resumeUrl);
        // The browser would reconnect at the first cursor, and the node would report the same gaps again.
        if (resumeUrl === openedUrl) return;
        source.close();
        open(resumeUrl);
      };
      source.onmessage = (event) => receive(JSON.parse(event.data) as RecordView, event);
      source.addEventListener("skipped", (event) =>
        receive({ skipped: (JSON.parse(event.data) as Skipped).count }, event),
      );
      source.addEventListener("offline", ({ data }) => setOffline((JSON.parse(data) as Offline).partitions));
      source.addEventListener("end", ({ data }) => {
        source.close();
        setStatus({ state: "ended", error: (JSON.parse(data) as ApiError).error });
      });
    };
    const update = (isKeptBack: () => boolean) => {
      const rows = received;
      received = [];
      setArrivals((before) => {
        const after = rows.length === 0 ? before : arrive(before, rows);
        return after.waiting.length === 0 || isKeptBack() ? after : showWaiting(after);
      });
    };
    open(url);
    const timer = setInterval(() => update(held.current), PAUSE_MS);
    return () => {
      clearInterval(timer);
      clearTimeout(retry);
      stop.abort();
      source.close();
      update(() => false);
      setStatus({ state: "stopped", error: "" });
    };
  }, [url, isOn]);

  const show = () => setArrivals(showWaiting);
  return { ...(url === followed.current ? arrivals : NO_ARRIVALS), ...status, offline, show };
}

/** Returns why the node rejects a stream, which `EventSource` does not report, or null if a retry can succeed. */
async function findRejection(url: string, signal: AbortSignal): Promise<RequestError | null> {
  try {
    await (await send(url, { signal })).body?.cancel();
    return null;
  } catch (error) {
    const failure = asRequestError(error);
    return failure.status >= 400 && failure.status < 500 && failure.status !== 429 ? failure : null;
  }
}
