import type { TopicDetails } from "../../api.ts";
import { useLive } from "../live.ts";
import { Stale } from "../parts/notice.tsx";
import type { Baseline } from "./pages.ts";

const EVERY_MS = 3000;

interface Props {
  readonly topic: string;
  readonly baseline: Baseline;
  /** Whether new records are added to the list, so that they do not outdate it. */
  readonly isFollowing: boolean;
  readonly reload: () => void;
}

/** Polls the partitions of the record list, and offers a reload when they have changed since the list was read. */
export function ChangeNotice({ topic, baseline, isFollowing, reload }: Props) {
  const numbers = baseline.ranges.map(({ partition }) => partition);
  const first = Math.min(...numbers);
  const path = `topics/${encodeURIComponent(topic)}?offset=${first}&limit=${Math.max(...numbers) - first + 1}`;
  const { data, error, readAtMs = 0 } = useLive<TopicDetails>(path, EVERY_MS);
  // A response that is older than the list also differs from it.
  const isOutdated = data !== undefined && readAtMs >= baseline.receivedAtMs && hasChanged(baseline, data, isFollowing);
  return (
    <>
      {isOutdated && (
        <>
          <span role="status">The topic has changed.</span>
          <button type="button" class="quiet" onClick={reload}>
            Reload records
          </button>
        </>
      )}
      {error !== undefined && <Stale error={error} readAtMs={baseline.receivedAtMs} />}
    </>
  );
}

function hasChanged({ topicId, ranges }: Baseline, current: TopicDetails, isFollowing: boolean): boolean {
  if (current.topicId !== topicId) return true;
  // The offsets of an offline partition are unknown.
  const differs = (now: string | null | undefined, before: string) => (now ?? before) !== before;
  return ranges.some(({ partition, startOffset, endOffset }) => {
    const now = current.partitions.find((each) => each.partition === partition);
    return differs(now?.startOffset, startOffset) || (!isFollowing && differs(now?.endOffset, endOffset));
  });
}
