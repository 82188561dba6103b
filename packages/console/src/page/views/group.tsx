import type { GroupDetails } from "../../api.ts";
import { GroupActions } from "../actions/group-actions.tsx";
import type { Query } from "../address.ts";
import { pathSegment } from "../address.ts";
import { count, sum } from "../format.ts";
import { readGroup } from "../group-reader.ts";
import { useLive } from "../live.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import type { Column } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { type Member, MemberTable, type Offset, OffsetTable } from "./group-parts.tsx";
import { formatState, LagBar } from "./group-table.tsx";
import { ShareGroup } from "./share-group.tsx";

export function GroupView({ groupId, query }: { groupId: string; query: Query }) {
  const group = useLive<GroupDetails>(`groups/${pathSegment(groupId)}`, 3000, readGroup);
  return (
    <>
      <div class="title">
        <h1>
          <Untrusted text={groupId} />
        </h1>
        <p class="muted">{group.data === undefined ? "\u00a0" : factsOf(group.data)}</p>
        {group.data !== undefined && <GroupActions group={group.data} />}
      </div>
      <Loaded of={group}>
        {(data) =>
          data.type === "share" ? (
            <ShareGroup key={data.groupId} group={data} chosen={query.member} />
          ) : (
            <>
              <section aria-labelledby="members">
                <h2 id="members">Members</h2>
                <ConsumerMembers group={data} chosen={query.member} />
              </section>
              <section aria-labelledby="offsets">
                <h2 id="offsets">Partitions</h2>
                <Offsets group={data} member={query.member} />
              </section>
            </>
          )
        }
      </Loaded>
    </>
  );
}

function factsOf({ type, state, totalLag, isLagPartial, coordinator }: GroupDetails): string {
  const lag = totalLag === null ? "" : `, total lag ${isLagPartial ? "at least " : ""}${count(totalLag)}`;
  return `${type === "share" ? "share group, " : ""}${formatState(state)}${lag}, coordinated by node ${coordinator}`;
}

function ConsumerMembers({ group, chosen }: { group: GroupDetails; chosen: string | undefined }) {
  if (group.members.length === 0) {
    return <Empty title="No active members">The group resumes from its committed offsets when a member joins.</Empty>;
  }
  const lags = new Map(group.members.map((member) => [member.memberId, lagOf(group, member)]));
  const most = Math.max(1, ...[...lags.values()].map(Number));
  const lag: Column<Member> = {
    head: "Lag",
    cell: ({ memberId }) => <LagBar lag={lags.get(memberId)} most={most} />,
    isNumber: true,
    class: "w-bar",
  };
  return <MemberTable group={group} chosen={chosen} more={[lag]} />;
}

/** Returns null if one of its partitions is offline, or if none has a known lag. */
function lagOf({ offsets }: GroupDetails, { memberId }: Member): string | null {
  const own = offsets.filter((offset) => offset.memberId === memberId);
  if (own.some(({ lag, end }) => lag === null && end === null)) return null;
  return own.length > 0 && own.every(({ lag }) => lag === null) ? null : String(sum(own.map(({ lag }) => lag)));
}

function Offsets({ group, member }: { group: GroupDetails; member: string | undefined }) {
  const clients = new Map(group.members.map((one) => [one.memberId, one.clientId || one.memberId]));
  const rows = member === undefined ? group.offsets : group.offsets.filter((offset) => offset.memberId === member);
  if (rows.length === 0) {
    return (
      <Empty title="No committed offsets">Until the group commits, members start according to auto.offset.reset.</Empty>
    );
  }
  const consumer: Column<Offset> = {
    head: "Consumer",
    cell: ({ memberId }) =>
      memberId === null ? (
        <span class="muted">unassigned</span>
      ) : (
        <Untrusted text={clients.get(memberId) ?? memberId} />
      ),
    isExtra: true,
  };
  return <OffsetTable group={group} rows={rows} more={[consumer]} />;
}
