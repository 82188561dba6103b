import { formatDuration } from "@chronik/diagnostics";
import type { Mirror, MirrorTopic } from "../../api.ts";
import { linkTo } from "../address.ts";
import { counted } from "../format.ts";
import { useLive } from "../live.ts";
import { State } from "../parts/bar.tsx";
import { Loaded } from "../parts/notice.tsx";
import { Untrusted } from "../parts/text.tsx";

export const MIRROR_PATH = ["cluster", "mirror"] as const;
export const MIRROR_EVERY_MS = 5000;

export const TOPIC_STATES = {
  lateWrites: { tone: "bad", name: "late writes" },
  stopped: { tone: "bad", name: "stopped" },
  failing: { tone: "warn", name: "failing" },
  following: { tone: "good", name: "following" },
  promoted: { tone: "good", name: "promoted" },
} as const satisfies Record<MirrorTopic["state"], object>;

const MIRROR_STATES = {
  following: "This cluster follows",
  stopped: "This cluster has stopped following",
  promoted: "This cluster was promoted, and watches for late writes to",
} as const;

/** The mirror's section of the overview. */
export function MirrorSection() {
  const mirror = useLive<Mirror | null>("mirror?limit=0", MIRROR_EVERY_MS);
  if (mirror.data === null) return null;
  return (
    <section aria-labelledby="mirror">
      <h2 id="mirror">Mirror {mirror.data && <a href={linkTo(MIRROR_PATH)}>Details</a>}</h2>
      {mirror.error?.status === 403 ? (
        <p class="muted">{mirror.error.message}</p>
      ) : (
        <Loaded of={mirror}>{(data) => data && <MirrorSummary mirror={data} />}</Loaded>
      )}
    </section>
  );
}

export function MirrorSummary({ mirror }: { mirror: Mirror }) {
  const { state, sourceClusterId, lagMs, offsetsAgeMs, counts, problemCount } = mirror;
  return (
    <div class="mirror-summary">
      <p>
        {MIRROR_STATES[state]} cluster <Untrusted text={sourceClusterId} />.
      </p>
      {state === "following" && (
        <dl class="figures">
          <div>
            <dt>Greatest lag of a topic</dt>
            <dd>{ageText(lagMs)}</dd>
          </div>
          <div>
            <dt>Age of the group offsets</dt>
            <dd>{offsetsAgeMs === undefined ? "not copied" : ageText(offsetsAgeMs)}</dd>
          </div>
        </dl>
      )}
      <p class="mirror-counts">
        {counts.map((each) => (
          <State key={each.state} tone={TOPIC_STATES[each.state].tone}>
            {counted(each.count, "topic")} {each.state === "lateWrites" && "with "}
            {TOPIC_STATES[each.state].name}
          </State>
        ))}
        {problemCount > 0 && <State tone="bad">{counted(problemCount, "problem")}</State>}
      </p>
    </div>
  );
}

export function ageText(ms: number | null): string {
  return ms === null ? "unknown" : formatDuration(ms);
}
