import { useCallback, useEffect, useRef, useState } from "preact/hooks";
import type { NearMisses, RecordList, RecordView, Unreadable } from "../../api.ts";
import { queryText } from "../address.ts";
import { asRequestError, type RequestError, requestJson } from "../request.ts";
import { filtersOf } from "./start-position.ts";

const PAGE = 100;

type RecordQuery = Readonly<Record<string, string | undefined>>;

/** The state of the topic when the first page was read. */
export interface Baseline extends Pick<RecordList, "topicId" | "ranges"> {
  readonly receivedAtMs: number;
}

type Page = RecordList & Baseline;

export interface Pages {
  /** Undefined until loaded. */
  readonly baseline: Baseline | undefined;
  /** The id of the topic that the records belong to. Undefined until loaded. */
  readonly topicId: string | undefined;
  /** In display order: newest first when reading backward. */
  readonly records: readonly RecordView[];
  /** Number of records scanned for all pages. */
  readonly scanned: number;
  /** Number of partitions read. Undefined until loaded. */
  readonly partitionsRead: number | undefined;
  /** What the pages omit because it could not be read. */
  readonly unreadable: readonly Unreadable[];
  /** The partitions that have records further down that are newer than some above them. */
  readonly partitionsWithNewer: readonly number[];
  /** The partitions for which that could not be checked. */
  readonly partitionsUnchecked: readonly number[];
  readonly nearMisses: NearMisses;
  /** Whether a next page or a new query is loading. */
  readonly isLoading: boolean;
  readonly error: RequestError | undefined;
  /** Loads the next page. Null at the end. */
  readonly more: (() => void) | null;
  /** Reloads from the first page. */
  readonly reload: () => void;
  /** The cursor after the newest record. Undefined until loaded. */
  readonly newer: string | undefined;
}

interface State {
  /** The query that the pages belong to. They stay until those of a new query arrive. */
  readonly queryKey: string;
  readonly isBackwards: boolean;
  readonly pages: readonly Page[];
  readonly isLoading: boolean;
  readonly error?: RequestError;
}

/** Reads a topic page by page. */
export function usePages(topic: string, recordQuery: RecordQuery, isBackwards: boolean): Pages {
  const queryKey = queryText(recordQuery);
  const [state, setState] = useState<State>({ queryKey, isBackwards, pages: [], isLoading: true });
  const abort = useRef(new AbortController());

  const read = useCallback(
    async (cursor: string | null, before: readonly Page[]): Promise<void> => {
      abort.current.abort();
      abort.current = new AbortController();
      const { signal } = abort.current;
      setState(({ error: _, ...old }) => ({ ...old, isLoading: true }));
      const query = cursor === null ? recordQuery : { ...filtersOf(recordQuery), cursor };
      const done = { queryKey, isBackwards, isLoading: false };
      try {
        const path = `topics/${encodeURIComponent(topic)}/records`;
        const page = await requestJson<RecordList>(path, {
          query: { ...query, limit: PAGE, logicalTypes: "true" },
          signal,
        });
        if (before.some(({ topicId }) => topicId !== page.topicId)) return await read(null, []);
        setState({ ...done, pages: [...before, { ...page, receivedAtMs: Date.now() }] });
      } catch (error) {
        if (signal.aborted) return;
        const failure = asRequestError(error);
        setState({ ...done, pages: before, error: failure });
      }
    },
    [topic, queryKey, isBackwards],
  );

  useEffect(() => {
    void read(null, []);
    return () => abort.current.abort();
  }, [read]);

  const { pages } = state;
  const isCurrent = state.queryKey === queryKey && state.isBackwards === isBackwards;
  const last = isCurrent ? pages.at(-1) : undefined;
  const cursor = last === undefined || last.isAtEnd ? null : isBackwards ? last.older : last.newer;
  return {
    baseline: isCurrent ? pages[0] : undefined,
    topicId: pages[0]?.topicId,
    records: pages.flatMap(({ records }) => (state.isBackwards ? records.toReversed() : records)),
    scanned: pages.reduce((total, { scanned }) => total + scanned, 0),
    partitionsRead: last?.partitionsRead,
    unreadable: pages.flatMap(({ unreadable }) => unreadable),
    partitionsWithNewer: [...new Set(pages.flatMap(({ partitionsWithNewer = [] }) => partitionsWithNewer))],
    partitionsUnchecked: last?.partitionsUnchecked ?? [],
    nearMisses: isCurrent ? Object.assign({}, ...pages.map(({ nearMisses }) => nearMisses)) : {},
    isLoading: state.isLoading || !isCurrent,
    error: state.error,
    more: cursor === null ? null : () => void read(cursor, pages),
    reload: () => void read(null, []),
    newer: isCurrent ? pages[0]?.newer : undefined,
  };
}
