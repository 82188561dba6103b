import type { TopicDetails } from "../../api.ts";
import { TopicActions } from "../actions/topic-actions.tsx";
import { linkTo, type Query } from "../address.ts";
import { counted } from "../format.ts";
import { useLive } from "../live.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import { pageOffsetIn } from "../parts/pager.tsx";
import { Tabs } from "../parts/tabs.tsx";
import { Untrusted } from "../parts/text.tsx";
import { MIRROR_PATH } from "./mirror-summary.tsx";
import { Settings } from "./settings-table.tsx";
import { PARTITIONS_PAGE, TopicPartitions } from "./topic-partitions.tsx";
import { RecordsView } from "./topic-records.tsx";

const TABS = [
  { part: undefined, name: "Records" },
  { part: "partitions", name: "Partitions" },
  { part: "settings", name: "Settings" },
] as const;

export function TopicView({ name, part, query }: { name: string; part: string | undefined; query: Query }) {
  const from = part === "partitions" ? pageOffsetIn(query.from) : 0;
  const limit = part === "partitions" ? PARTITIONS_PAGE : 1;
  const path = `topics/${encodeURIComponent(name)}?offset=${from}&limit=${limit}`;
  const topic = useLive<TopicDetails>(path, part === undefined ? null : 3000);
  const partitionCount = topic.data?.partitionCount;
  return (
    <>
      <div class="title">
        <h1>
          <Untrusted text={name} />
        </h1>
        <p class="muted">
          {/* Reserve the line, so that the layout does not shift when the data loads. */}
          {partitionCount === undefined ? "\u00a0" : counted(partitionCount, "partition")}
        </p>
        {topic.data !== undefined && <TopicActions topic={topic.data} />}
      </div>
      {topic.data?.mirror && (
        <p class="limit-note muted">
          <span class="tag">read-only</span>
          This topic is a <a href={linkTo(MIRROR_PATH, { search: name })}>mirror</a> of a topic in another cluster.
          Until it is promoted, its records and its copied settings can be changed only there.
        </p>
      )}
      <Tabs
        label={`Views of ${name}`}
        tabs={TABS.map((tab) => ({
          name: tab.name,
          href: linkTo(["topics", name, ...(tab.part === undefined ? [] : [tab.part])]),
          isCurrent: tab.part === part,
        }))}
      />
      <Loaded of={topic}>
        {(data) =>
          part === "partitions" ? (
            <TopicPartitions topic={data} from={from} />
          ) : part === "settings" && data.configsDenied !== null ? (
            <Empty title="You are not authorized to view this topic's settings">{data.configsDenied}</Empty>
          ) : part === "settings" ? (
            <Settings entries={data.configs} query={query} path={["topics", name, "settings"]} />
          ) : (
            <RecordsView
              topic={name}
              partitionCount={data.partitionCount}
              isReadOnly={data.mirror !== undefined}
              query={query}
              reloadTopic={topic.reload}
            />
          )
        }
      </Loaded>
    </>
  );
}
