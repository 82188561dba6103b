import type { QueueCounts, QueueList, QueueName } from "../../api.ts";
import { linkTo, type Query, queryText } from "../address.ts";
import { counted } from "../format.ts";
import { useLive } from "../live.ts";
import { useLiveEach } from "../live-each.ts";
import { replaceAddress } from "../navigation.ts";
import { Empty, Loaded, NoneYet } from "../parts/notice.tsx";
import { Pager, pageOffsetIn } from "../parts/pager.tsx";
import { Search } from "../parts/search.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";
import { availableCount, COUNTS, countText, linkToQueue, pathOf } from "./counts.ts";
import { searchTextOf } from "./search-text.ts";

const PAGE = 25;

export function QueuesView({ query }: { query: Query }) {
  const search = searchTextOf(query);
  const from = pageOffsetIn(query.from);
  const list = useLive<QueueList>(`queues${queryText({ search, offset: from, limit: PAGE })}`, 10_000);
  return (
    <>
      <div class="title">
        <h1>Queues</h1>
        <Search
          label="Search queues"
          value={query.search ?? ""}
          onSearch={(text) => replaceAddress(["queues"], { search: text })}
        />
      </div>
      <Loaded of={list}>
        {({ total, queues }) => (
          <>
            <p class="unseen" role="status">
              {search !== "" && `${counted(total, "queue")} found`}
            </p>
            {total > 0 ? <QueueTable queues={queues} /> : <NoQueues isSearch={search !== ""} />}
            <Pager
              total={total}
              from={from}
              size={PAGE}
              noun="queues"
              linkTo={(offset) => linkTo(["queues"], { search, from: String(offset || "") })}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

function QueueTable({ queues }: { queues: readonly QueueName[] }) {
  const counts = useLiveEach(queues.map(pathOf), readCounts);
  const columns: readonly Column<QueueName>[] = [
    {
      head: "Topic",
      cell: (queue) => (
        <>
          <a href={linkToQueue(queue)}>
            <Untrusted text={queue.topic} />
          </a>{" "}
          {counts.get(pathOf(queue))?.isPaused && <span class="tag warn">paused</span>}
        </>
      ),
    },
    { head: "Group", cell: ({ group }) => <Untrusted text={group} /> },
    ...COUNTS.map(([head, name]): Column<QueueName> => {
      const cell = (queue: QueueName) => {
        if (!counts.has(pathOf(queue))) return "";
        const own = counts.get(pathOf(queue));
        if (!own || availableCount(own, name) === null) return <span class="muted">unknown</span>;
        return own[name] === 0 ? 0 : <a href={linkToQueue(queue, { state: name })}>{countText(own, name)}</a>;
      };
      return { head, cell, isNumber: true, isExtra: name === "active" || name === "delayed", class: "w-number" };
    }),
  ];
  return <Table caption="Queues" class="queue-list" columns={columns} rows={queues} rowKey={pathOf} />;
}

function NoQueues({ isSearch }: { isSearch: boolean }) {
  if (isSearch) {
    return (
      <Empty title="No matching queues">
        <a href="#/queues">Show all queues</a>
      </Empty>
    );
  }
  return (
    <NoneYet noun="queues" command="chronik topics create emails --config chronik.queue.enable=true">
      A queue is a topic and a share group that works on it. The Node.js package @chronik/queue creates one on first
      use. To create one yourself:
    </NoneYet>
  );
}

function readCounts(path: string, signal: AbortSignal): Promise<QueueCounts> {
  return requestJson(path, { signal });
}
