import type { SubjectList } from "../../api.ts";
import { linkTo, type Query, queryText } from "../address.ts";
import { counted } from "../format.ts";
import { useLive } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import { Pager, pageOffsetIn } from "../parts/pager.tsx";
import { Search } from "../parts/search.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { SCHEMA_TYPES } from "../schema-types.ts";

const PAGE = 50;

const COLUMNS: readonly Column<SubjectList["subjects"][number]>[] = [
  {
    head: "Subject",
    cell: ({ subject }) => (
      <a class="row-link" href={linkTo(["schemas", subject])}>
        <Untrusted text={subject} />
      </a>
    ),
  },
  { head: "Type", cell: ({ latest }) => latest && SCHEMA_TYPES[latest.type], isExtra: true, class: "w-schema" },
  { head: "Latest version", cell: ({ latest }) => latest?.version, isNumber: true, class: "w-schema" },
  { head: "Schema id", cell: ({ latest }) => latest?.id, isNumber: true, isExtra: true, class: "w-schema" },
];

export function SubjectsView({ query }: { query: Query }) {
  const { search = "" } = query;
  const from = pageOffsetIn(query.from);
  const list = useLive<SubjectList>(`subjects${queryText({ search, offset: from, limit: PAGE })}`, 15_000);
  return (
    <>
      <div class="title">
        <h1>Schemas</h1>
        <Search
          label="Search subjects"
          value={search}
          onSearch={(text) => replaceAddress(["schemas"], { search: text })}
        />
      </div>
      <Loaded of={list}>
        {({ total, subjects }) => (
          <>
            <p class="unseen" role="status">
              {search !== "" && `${counted(total, "subject")} found`}
            </p>
            {total === 0 ? (
              <NoSubjects search={search} />
            ) : (
              <Table caption="Subjects" columns={COLUMNS} rows={subjects} rowKey={({ subject }) => subject} />
            )}
            <Pager
              total={total}
              from={from}
              size={PAGE}
              noun="subjects"
              linkTo={(offset) => linkTo(["schemas"], { search, from: String(offset || "") })}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

function NoSubjects({ search }: { search: string }) {
  if (search === "") return <Empty title="No subjects">The registry has no subjects that you may view.</Empty>;
  return (
    <Empty title="No matching subjects">
      <a href="#/schemas">Show all subjects</a>
    </Empty>
  );
}
