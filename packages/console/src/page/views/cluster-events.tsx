import type { Timeline } from "../../timeline/timeline.ts";
import { clock, counted } from "../format.ts";
import { Untrusted } from "../parts/text.tsx";
import { latestBursts } from "./latest-events.ts";

const SHOWN = 5;

export function LatestEvents({ timeline }: { timeline: Timeline }) {
  const bursts = latestBursts(timeline, SHOWN);
  return (
    <section aria-labelledby="events">
      <h2 id="events">
        Recent events <a href="#/timeline">Timeline</a>
      </h2>
      {bursts.length === 0 && <p class="muted">No events in the last few minutes.</p>}
      <ol class="events">
        {bursts.map(({ event: { atMs, node, text, sentence = text }, others }) => (
          <li key={`${atMs} ${node} ${text}`}>
            <time class="muted">{clock(atMs).slice(0, 8)}</time>
            <div>
              <p>
                <Untrusted text={sentence} />
              </p>
              {others > 0 && <p class="muted">{counted(others, "similar event")} followed.</p>}
            </div>
          </li>
        ))}
      </ol>
    </section>
  );
}
