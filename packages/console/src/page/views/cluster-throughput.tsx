import type { Overview } from "../../api.ts";
import type { Timeline, TimelineSeries } from "../../timeline/timeline.ts";
import { bytes, count } from "../format.ts";
import { Sparkline } from "../parts/sparkline.tsx";
import { nodesOf } from "./cluster-headline.ts";

interface Props {
  readonly throughput: Overview["clusterThroughput"];
  /** The source of the charts. Undefined until loaded. */
  readonly timeline: Timeline | undefined;
}

/** `series` is the name in the timeline. */
const CURVES = [
  { name: "recordsInPerS", series: "Records in", text: (value: number) => `${count(value)}/s` },
  { name: "bytesInPerS", series: "Bytes in", text: (value: number) => `${bytes(value)}/s` },
  { name: "bytesOutPerS", series: "Bytes out", text: (value: number) => `${bytes(value)}/s` },
] as const;

/** The throughput of the whole cluster. */
export function Throughput({ throughput: { rates, missingNodes }, timeline }: Props) {
  return (
    <section aria-labelledby="throughput">
      <h2 id="throughput">
        Cluster throughput{" "}
        <span class="muted">
          in the last few minutes
          {missingNodes.length > 0 && `. ${nodesOf(missingNodes)} did not report any figures.`}
        </span>
      </h2>
      <dl class="figures">
        {CURVES.map(({ name, series, text }) => (
          <div key={name}>
            <dt>{series}</dt>
            <dd>{text(rates[name])}</dd>
            <dd aria-hidden="true">
              <Sparkline points={pointsOf(timeline, series)} />
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** A single node has no separate series for the cluster. */
function pointsOf(timeline: Timeline | undefined, name: string): TimelineSeries["points"] {
  const named = timeline?.series.filter((series) => series.name === name) ?? [];
  return (named.find(({ node }) => node === null) ?? named[0])?.points ?? [];
}
