import type { GroupList } from "../../api.ts";
import { counted } from "../format.ts";
import { useLags } from "../lags.ts";
import { useLive } from "../live.ts";
import { Loaded } from "../parts/notice.tsx";
import { GroupTable } from "./group-table.tsx";
import { GroupsNotice } from "./groups.tsx";

/** Each group costs a request, so show only a few and link to the rest. */
const SHOWN = 10;

export function GroupLags() {
  const groups = useLive<GroupList>(`groups?limit=${SHOWN}`, 10_000);
  const lags = useLags(groups.data?.groups.map((group) => group.groupId) ?? []);
  return (
    <section aria-labelledby="lags">
      <h2 id="lags">Groups</h2>
      <Loaded of={groups}>
        {(list) => (
          <>
            <GroupsNotice of={list} />
            {list.total > 0 && <GroupTable groups={list.groups} lags={lags} />}
            {list.total > list.groups.length && (
              <p>
                <a href="#/groups">All {counted(list.total, "group")}</a>
              </p>
            )}
          </>
        )}
      </Loaded>
    </section>
  );
}
