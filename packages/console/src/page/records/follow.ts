import { useEffect, useRef, useState } from "preact/hooks";
import type { ApiError, Offline, RecordView, Skipped } from "../../api.ts";
import { queryText } from "../address.ts";
import { type Arrivals, arrive, DuplicateFilter, NO_ARRIVALS, showWaiting } from "./arrivals.ts";

/** Minimum interval between list updates. */
const PAUSE_MS = 300;

export interface Following extends Arrivals {
  readonly state: "off" | "on" | "broken" | "ended";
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
  /** Undefined disables following. */
  readonly cursor: string | undefined;
  /** Whether the viewer is reading the list, in which case new records are buffered. */
  readonly isHeld: () => boolean;
}

export function useFollowing({ topic, partition, filters, cursor, isHeld }: Wanted): Following {
  const [arrivals, setArrivals] = useState(NO_ARRIVALS);
  const [status, setStatus] = useState<Pick<Following, "state" | "error">>({ state: "off", error: "" });
  const [offline, setOffline] = useState<readonly number[]>([]);
  const held = useRef(isHeld);
  held.current = isHeld;
  const selection = partition === undefined ? { all: "1" } : { partition };
  const query =
    cursor === undefined ? undefined : queryText({ ...selection, ...filters, cursor, logicalTypes: "true" });

  useEffect(() => {
    setArrivals(NO_ARRIVALS);
    if (query === undefined) {
      setStatus({ state: "off", error: "" });
      return;
    }
    const path = `/api/topics/${encodeURIComponent(topic)}/follow`;
    const source = new EventSource(path + query);
    const duplicates = new DuplicateFilter();
    let received: RecordView[] = [];
    let skipped = 0;
    source.onopen = () => {
      setStatus({ state: "on", error: "" });
      setOffline([]);
    };
    // The browser reconnects automatically.
    source.onerror = () =>
      setStatus({ state: source.readyState === EventSource.CLOSED ? "ended" : "broken", error: "" });
    source.onmessage = ({ data }) => {
      const record: RecordView = JSON.parse(data);
      if (duplicates.isNew(record)) received.push(record);
    };
    source.addEventListener("skipped", ({ data }) => {
      skipped += (JSON.parse(data) as Skipped).count;
    });
    source.addEventListener("offline", ({ data }) => setOffline((JSON.parse(data) as Offline).partitions));
    source.addEventListener("end", ({ data }) => {
      source.close();
      setStatus({ state: "ended", error: (JSON.parse(data) as ApiError).error });
    });
    const timer = setInterval(() => {
      const records = received;
      const left = skipped;
      received = [];
      skipped = 0;
      setArrivals((before) => {
        const after = records.length === 0 && left === 0 ? before : arrive(before, records, left);
        return after.waiting.length === 0 || held.current() ? after : showWaiting(after);
      });
    }, PAUSE_MS);
    return () => {
      clearInterval(timer);
      source.close();
    };
  }, [topic, query]);

  return { ...arrivals, ...status, offline, show: () => setArrivals(showWaiting) };
}
