import type { TopicList, TopicUsage } from "../../api.ts";
import { CreateTopic } from "../actions/topic-actions.tsx";
import { linkTo, type Query, queryText } from "../address.ts";
import { count, counted } from "../format.ts";
import { useLive } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { State } from "../parts/bar.tsx";
import { Empty, Loaded, NoneYet } from "../parts/notice.tsx";
import { Pager, pageOffsetIn } from "../parts/pager.tsx";
import { Search } from "../parts/search.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { Toggle } from "../parts/toggle.tsx";
import { usageColumns } from "./topic-usage.tsx";

const PAGE = 100;

type Topic = TopicList["topics"][number];

const COLUMNS: readonly Column<Topic>[] = [
  {
    head: "Topic",
    cell: (topic) => (
      <>
        {topic.isReadOnly && <span class="tag extra">read-only</span>}
        <a href={linkTo(["topics", topic.name])} title={topic.name}>
          <Untrusted text={topic.name} />
        </a>
      </>
    ),
  },
  { head: "State", cell: (topic) => <TopicState topic={topic} />, class: "w-topic-state" },
  {
    head: "Partitions",
    cell: (topic) => count(topic.partitionCount),
    isNumber: true,
    isExtra: true,
    class: "w-id",
  },
  {
    head: "Replicas",
    cell: (topic) => count(topic.replicationFactor),
    isNumber: true,
    isExtra: true,
    class: "w-id",
  },
];

export function TopicsView({ query }: { query: Query }) {
  const { search = "", internal } = query;
  const from = pageOffsetIn(query.from);
  const showsInternal = internal !== undefined;
  const selection = queryText({ search, internal: String(showsInternal), offset: from, limit: PAGE });
  const topics = useLive<TopicList>(`topics${selection}`, 5000);
  const usage = useLive<TopicUsage>(`topic-usage${selection}`, 5000);
  const columns = [...COLUMNS, ...usageColumns(usage)];
  return (
    <>
      <div class="title">
        <h1 class="grows">Topics</h1>
        <Search
          label="Search topics"
          value={search}
          onSearch={(text) => replaceAddress(["topics"], { search: text, internal })}
        />
        <Toggle
          label="Show internal topics"
          isOn={showsInternal}
          onChange={(isOn) => replaceAddress(["topics"], { search, internal: isOn ? "1" : undefined })}
        />
        <CreateTopic />
      </div>
      <Loaded of={topics}>
        {(data) => (
          <>
            <p class="unseen" role="status">
              {search !== "" && `${counted(data.total, "topic")} found`}
            </p>
            {data.total === 0 ? (
              <NoTopics search={search} internalCount={data.internalCount} />
            ) : (
              <Table caption="Topics" columns={columns} rows={data.topics} rowKey={(topic) => topic.name} />
            )}
            <Pager
              total={data.total}
              from={from}
              size={PAGE}
              noun="topics"
              linkTo={(offset) => linkTo(["topics"], { search, internal, from: String(offset || "") })}
            />
            {usage.data?.sizesDenied && <p class="more muted">Sizes are hidden: {usage.data.sizesDenied}.</p>}
          </>
        )}
      </Loaded>
    </>
  );
}

function TopicState({ topic }: { topic: Topic }) {
  if (topic.offline > 0) return <State tone="bad">{count(topic.offline)} offline</State>;
  if (topic.underMinIsr > 0) return <State tone="bad">{count(topic.underMinIsr)} under min ISR</State>;
  if (topic.underReplicated > 0) return <State tone="warn">{count(topic.underReplicated)} under-replicated</State>;
  return <State tone="good">{topic.isInternal ? "in sync, internal" : "in sync"}</State>;
}

function NoTopics({ search, internalCount }: { search: string; internalCount: number }) {
  if (search !== "") {
    return (
      <Empty title="No matching topics">
        {internalCount === 0 ? (
          <a href="#/topics">Show all topics</a>
        ) : (
          <a href={linkTo(["topics"], { search, internal: "1" })}>Show {counted(internalCount, "internal topic")}</a>
        )}
      </Empty>
    );
  }
  return (
    <NoneYet noun="topics" command="echo hello | chronik produce greetings">
      Produce a record to create one:
    </NoneYet>
  );
}
