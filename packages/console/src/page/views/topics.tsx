import type { TopicList } from "../../api.ts";
import { CreateTopic } from "../actions/topic-actions.tsx";
import { linkTo, type Query, queryText } from "../address.ts";
import { count, counted } from "../format.ts";
import { useLive } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { State } from "../parts/bar.tsx";
import { Empty, Loaded } from "../parts/notice.tsx";
import { Pager, pageOffsetIn } from "../parts/pager.tsx";
import { Search } from "../parts/search.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";

const PAGE = 100;

type Topic = TopicList["topics"][number];

const COLUMNS: readonly Column<Topic>[] = [
  {
    head: "Topic",
    cell: (topic) => (
      <a href={linkTo(["topics", topic.name])}>
        <Untrusted text={topic.name} />
      </a>
    ),
  },
  { head: "State", cell: (topic) => <TopicState topic={topic} />, class: "w-wide-state" },
  { head: "Partitions", cell: (topic) => count(topic.partitionCount), isNumber: true, class: "w-number" },
  {
    head: "Replicas",
    cell: (topic) => count(topic.replicationFactor),
    isNumber: true,
    isExtra: true,
    class: "w-number",
  },
];

export function TopicsView({ query }: { query: Query }) {
  const { search = "" } = query;
  const from = pageOffsetIn(query.from);
  const topics = useLive<TopicList>(`topics${queryText({ search, offset: from, limit: PAGE })}`, 5000);
  return (
    <>
      <div class="title">
        <h1>Topics</h1>
        <Search
          label="Search topics"
          value={search}
          onSearch={(text) => replaceAddress(["topics"], { search: text })}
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
              <NoTopics search={search} />
            ) : (
              <Table caption="Topics" columns={COLUMNS} rows={data.topics} rowKey={(topic) => topic.name} />
            )}
            <Pager
              total={data.total}
              from={from}
              size={PAGE}
              noun="topics"
              linkTo={(place) => linkTo(["topics"], { search, from: String(place || "") })}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

function TopicState({ topic }: { topic: Topic }) {
  if (topic.offline > 0) return <State tone="bad">{count(topic.offline)} offline</State>;
  if (topic.underReplicated > 0) return <State tone="warn">{count(topic.underReplicated)} under-replicated</State>;
  return <State tone="good">{topic.isInternal ? "in sync, internal" : "in sync"}</State>;
}

function NoTopics({ search }: { search: string }) {
  if (search !== "") {
    return (
      <Empty title="No matching topics">
        <a href="#/topics">Show all topics</a>
      </Empty>
    );
  }
  return (
    <Empty title="No topics yet" command="echo hello | chronik produce greetings">
      Produce a record to create one:
    </Empty>
  );
}
