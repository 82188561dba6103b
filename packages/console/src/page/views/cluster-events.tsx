import type { Timeline } from "../../timeline/timeline.ts";
import { clock, count } from "../format.ts";
import { Untrusted } from "../parts/text.tsx";
import { latestBursts } from "./latest-events.ts";

const SHOWN = 4;

export function LatestEvents({ timeline }: { timeline: Timeline }) {
  const bursts = latestBursts(timeline, SHOWN);
  return (
    <section aria-labelledby="events">
      <h2 id="events">
        Recent events <a href="#/timeline">Timeline</a>
      </h2>
      {bursts.length === 0 && <p class="muted">No events in the last few minutes.</p>}
      <ol class="events">
        {bursts.map(({ first: { atMs, node, text }, count: many }) => (
          <li key={`${atMs} ${node} ${text}`}>
            <time class="muted">{clock(atMs).slice(0, 8)}</time>
            <div>
              <p class="event">
                {node !== null && `node ${node}: `}
                <Untrusted text={text} />
              </p>
              {many > 1 && <p class="muted">and {count(many - 1)} more</p>}
            </div>
          </li>
        ))}
      </ol>
    </section>
  );
}
