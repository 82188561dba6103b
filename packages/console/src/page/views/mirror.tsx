import type { Mirror, MirrorTopic } from "../../api.ts";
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
import { ageText, MIRROR_EVERY_MS, MIRROR_PATH, MirrorSummary, TOPIC_STATES } from "./mirror-summary.tsx";

/** Few enough that the table renders all rows, which may then differ in height. */
const PAGE = 100;

const COLUMNS: readonly Column<MirrorTopic>[] = [
  {
    head: "Topic",
    cell: ({ name, reason }) => (
      <>
        <a href={linkTo(["topics", name])} title={name}>
          <Untrusted text={name} />
        </a>
        {reason !== null && (
          <p class="mirror-reason muted">
            <Untrusted text={reason} />
          </p>
        )}
      </>
    ),
  },
  {
    head: "State",
    cell: ({ state }) => <State tone={TOPIC_STATES[state].tone}>{TOPIC_STATES[state].name}</State>,
    class: "w-mirror-state",
  },
  { head: "Lag", cell: ({ lag }) => lag && ageText(lag.ms), isNumber: true, class: "w-number" },
  {
    head: "Offsets behind",
    cell: ({ lag }) => lag && (lag.offsets === null ? "unknown" : count(lag.offsets)),
    isNumber: true,
    isExtra: true,
    class: "w-offset",
  },
];

export function MirrorView({ query }: { query: Query }) {
  const { search = "" } = query;
  const from = pageOffsetIn(query.from);
  const mirror = useLive<Mirror | null>(`mirror${queryText({ search, offset: from, limit: PAGE })}`, MIRROR_EVERY_MS);
  return (
    <>
      <div class="title">
        <h1 class="grows">Mirror</h1>
        {mirror.data && (
          <Search
            label="Search topics"
            value={search}
            onSearch={(text) => replaceAddress(MIRROR_PATH, { search: text })}
          />
        )}
      </div>
      <Loaded of={mirror}>
        {(data) =>
          data === null ? (
            <Empty title="This cluster has no mirror" />
          ) : (
            <div class="cluster">
              <MirrorSummary mirror={data} />
              <Problems mirror={data} />
              <section aria-labelledby="mirror-topics">
                <h2 id="mirror-topics">Topics</h2>
                <p class="unseen" role="status">
                  {search !== "" && `${counted(data.total, "topic")} found`}
                </p>
                {data.total === 0 ? (
                  <Empty title={search === "" ? "No topics yet" : "No matching topics"} />
                ) : (
                  <Table caption="Mirror topics" columns={COLUMNS} rows={data.topics} rowKey={(topic) => topic.name} />
                )}
                <Pager
                  total={data.total}
                  from={from}
                  size={PAGE}
                  noun="topics"
                  linkTo={(offset) => linkTo(MIRROR_PATH, { search, from: String(offset || "") })}
                />
              </section>
            </div>
          )
        }
      </Loaded>
    </>
  );
}

function Problems({ mirror: { problems, problemCount } }: { mirror: Mirror }) {
  if (problemCount === 0) return null;
  return (
    <section aria-labelledby="mirror-problems">
      <h2 id="mirror-problems">Problems</h2>
      <ul class="mirror-problems">
        {/* Problems that are hidden from the viewer have the same text. */}
        {[...new Set(problems)].map((message) => (
          <li key={message}>
            <Untrusted text={message} />
          </li>
        ))}
      </ul>
      {problemCount > problems.length && (
        <p class="muted">
          <code>chronik mirror status</code> lists {count(problemCount - problems.length)} more.
        </p>
      )}
    </section>
  );
}
