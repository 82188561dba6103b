import type { Overview } from "../../api.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { bytes, count } from "../format.ts";
import { Sparkline } from "../parts/sparkline.tsx";

interface Props {
  readonly nodeId: number;
  readonly rates: Overview["rates"];
  /** The source of the charts. Undefined until loaded. */
  readonly timeline: Timeline | undefined;
}

/** `series` is the name in the timeline. */
const CURVES = [
  { name: "recordsInPerS", series: "Records in", text: (value: number) => `${count(value)}/s` },
  { name: "bytesInPerS", series: "Bytes in", text: (value: number) => `${bytes(value)}/s` },
  { name: "bytesOutPerS", series: "Bytes out", text: (value: number) => `${bytes(value)}/s` },
] as const;

/** The throughput of the node that serves the page. */
export function Throughput({ nodeId, rates, timeline }: Props) {
  const { fromMs = 0, toMs = 1 } = timeline ?? {};
  return (
    <section aria-labelledby="throughput">
      <h2 id="throughput">
        Throughput of node {nodeId} <span class="muted">in the last few minutes</span>
      </h2>
      <dl class="figures">
        {CURVES.map(({ name, series, text }) => (
          <div key={name}>
            <dt>{series}</dt>
            <dd>{text(rates[name])}</dd>
            <dd aria-hidden="true">
              <Sparkline
                points={timeline?.series.find((one) => one.name === series && one.node === nodeId)?.points ?? []}
                fromMs={fromMs}
                toMs={toMs}
              />
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
