import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { ClusterTimeline } from "../../api.ts";
import type { drawTimeline, TimelineDrawing } from "../../timeline/draw.ts";
import { linkTo, parseAddress, type Query } from "../address.ts";
import { useLive } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { Failure } from "../parts/notice.tsx";
import { Tabs } from "../parts/tabs.tsx";
import { requestJson } from "../request.ts";
import { apiQueryFor, queryFor, rangeIn, SPANS, shownIn } from "./timeline-range.ts";

const EVERY_MS = 5000;

/** Shows the cluster's events and metrics on one time axis. */
export function TimelineView({ query }: { query: Query }) {
  const range = rangeIn(query);
  const rangeKey = JSON.stringify(range);
  const read = useMemo(
    () => (path: string, options: { signal: AbortSignal }) =>
      requestJson<ClusterTimeline>(path, { ...options, query: apiQueryFor(JSON.parse(rangeKey), Date.now()) }),
    [rangeKey],
  );
  const timeline = useLive("timeline", range.kind === "last" ? EVERY_MS : null, read);
  const described = useMemo(() => timeline.data && withSentences(timeline.data), [timeline.data]);
  const { draw, error } = useDrawingCode();
  const tabs = SPANS.map(({ last, minutes, name }) => ({
    name,
    href: linkTo(["timeline"], { last }),
    isCurrent: range.kind === "last" && range.minutes === minutes,
  }));
  return (
    <>
      <div class="title">
        <h1>Timeline</h1>
      </div>
      <Tabs label="Time range" tabs={tabs} />
      {described !== undefined && draw !== undefined && <Drawn timeline={described} query={query} draw={draw} />}
      {error !== undefined && <Failure error={error} retry={() => location.reload()} />}
      {timeline.error !== undefined && <Failure error={timeline.error} retry={timeline.reload} />}
    </>
  );
}

/** Loads the code that draws the timeline on demand, because it would be a sixth of the page. */
function useDrawingCode(): { draw?: typeof drawTimeline; error?: Error } {
  const [state, setState] = useState<ReturnType<typeof useDrawingCode>>({});
  useEffect(() => {
    import("../../timeline/draw.ts").then(
      (code) => setState({ draw: code.drawTimeline }),
      (cause) => setState({ error: new Error("The code of the timeline could not be loaded.", { cause }) }),
    );
  }, []);
  return state;
}

function withSentences(timeline: ClusterTimeline): ClusterTimeline {
  return { ...timeline, events: timeline.events.map((event) => ({ ...event, text: event.sentence ?? event.text })) };
}

function isSame(one: Query, other: Query): boolean {
  return linkTo([], one) === linkTo([], other);
}

function Drawn({ timeline, query, draw }: { timeline: ClusterTimeline; query: Query; draw: typeof drawTimeline }) {
  const container = useRef<HTMLDivElement>(null);
  const drawing = useRef<TimelineDrawing>(undefined);
  const latest = useRef({ timeline, query });
  latest.current = { timeline, query };
  /** The last `shows` value that this drawing set itself. */
  const own = useRef(query.shows);

  // A layout effect, so that the drawing's callbacks never refer to an outdated state.
  useLayoutEffect(() => {
    const window = shownIn(latest.current.query);
    drawing.current = draw(container.current!, latest.current.timeline, {
      ...(window === undefined ? {} : { window }),
      onWindow: (shown) => {
        const { query: before, timeline: whole } = latest.current;
        // A navigation to another address is in progress.
        if (!isSame(parseAddress(location.hash).query, before)) return;
        const next = queryFor(before, whole, shown);
        own.current = next.shows;
        if (!isSame(next, before)) replaceAddress(["timeline"], next);
      },
    });
    return () => drawing.current?.remove();
  }, []);

  useLayoutEffect(() => drawing.current?.update(timeline), [timeline]);

  useLayoutEffect(() => {
    if (own.current === query.shows) return;
    own.current = query.shows;
    drawing.current?.show(shownIn(query) ?? timeline);
  }, [query.shows]);

  return <div ref={container} />;
}
