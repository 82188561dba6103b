import type { GroupList } from "../../api.ts";
import { linkTo, type Query, queryText } from "../address.ts";
import { counted } from "../format.ts";
import { useLags } from "../lags.ts";
import { useLive } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { Empty, Loaded, NoneYet } from "../parts/notice.tsx";
import { Pager, pageOffsetIn } from "../parts/pager.tsx";
import { Search } from "../parts/search.tsx";
import { GroupTable } from "./group-table.tsx";

const PAGE = 50;

export function GroupsView({ query }: { query: Query }) {
  const { search = "" } = query;
  const from = pageOffsetIn(query.from);
  const groups = useLive<GroupList>(`groups${queryText({ search, offset: from, limit: PAGE })}`, 5000);
  const lags = useLags(groups.data?.groups.map((group) => group.groupId) ?? []);
  return (
    <>
      <div class="title">
        <h1>Groups</h1>
        <Search
          label="Search groups"
          value={search}
          onSearch={(text) => replaceAddress(["groups"], { search: text })}
        />
      </div>
      <Loaded of={groups}>
        {(data) => (
          <>
            <p class="unseen" role="status">
              {search !== "" && `${counted(data.total, "group")} found`}
            </p>
            <GroupsNotice of={data} search={search} />
            {data.total > 0 && <GroupTable groups={data.groups} lags={lags} />}
            <Pager
              total={data.total}
              from={from}
              size={PAGE}
              noun="groups"
              linkTo={(offset) => linkTo(["groups"], { search, from: String(offset || "") })}
            />
          </>
        )}
      </Loaded>
    </>
  );
}

/** Says why a list of groups is empty or incomplete. */
export function GroupsNotice({ of, search = "" }: { of: GroupList; search?: string }) {
  if (of.isIncomplete) {
    return (
      <div class="failure" role="alert">
        Groups may be missing, because a partition of __consumer_offsets is offline.
      </div>
    );
  }
  if (of.total > 0) return null;
  if (search !== "") {
    return (
      <Empty title="No matching groups">
        <a href="#/groups">Show all groups</a>
      </Empty>
    );
  }
  return (
    <NoneYet noun="groups" command="chronik consume greetings --group readers">
      Consume with a group id to create one:
    </NoneYet>
  );
}
