import type { GroupDetails } from "../../api.ts";
import { GroupActions } from "../actions/group-actions.tsx";
import { linkTo, type Query } from "../address.ts";
import { count, counted, sum } from "../format.ts";
import { readGroup } from "../group-reader.ts";
import { useLive } from "../live.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { formatState, LagBar } from "./group-table.tsx";

type Member = GroupDetails["members"][number];
type Offset = GroupDetails["offsets"][number];

export function GroupView({ groupId, query }: { groupId: string; query: Query }) {
  const group = useLive<GroupDetails>(`groups/${encodeURIComponent(groupId)}`, 3000, readGroup);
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
        {(data) => (
          <>
            <section aria-labelledby="members">
              <h2 id="members">Members</h2>
              <Members group={data} chosen={query.member} />
            </section>
            <section aria-labelledby="offsets">
              <h2 id="offsets">Partitions</h2>
              <Offsets group={data} member={query.member} />
            </section>
          </>
        )}
      </Loaded>
    </>
  );
}

function factsOf({ state, totalLag, coordinator }: GroupDetails): string {
  const lag = totalLag === null ? "" : `, total lag ${count(totalLag)}`;
  return `${formatState(state)}${lag}, coordinated by node ${coordinator}`;
}

function Members({ group, chosen }: { group: GroupDetails; chosen: string | undefined }) {
  if (group.members.length === 0) {
    return <Empty title="No active members">The group resumes from its committed offsets when a member joins.</Empty>;
  }
  const lags = new Map(group.members.map((member) => [member.memberId, lagOf(group, member)]));
  const most = Math.max(1, ...[...lags.values()].map(Number));
  const columns: readonly Column<Member>[] = [
    {
      head: "Member",
      cell: (member) => (
        <a
          href={linkTo(["groups", group.groupId], member.memberId === chosen ? {} : { member: member.memberId })}
          aria-current={member.memberId === chosen ? "true" : undefined}
          title={member.memberId}
        >
          <Untrusted text={member.clientId || member.memberId} />
        </a>
      ),
    },
    { head: "Host", cell: ({ host }) => <Untrusted text={host.replace(/^\//, "")} />, isExtra: true },
    { head: "Protocol", cell: ({ protocol }) => protocol, isExtra: true },
    { head: "Partitions", cell: (member) => count(partitionsOf(member)), isNumber: true, class: "w-number" },
    {
      head: "Lag",
      cell: ({ memberId }) => <LagBar lag={lags.get(memberId)} most={most} />,
      isNumber: true,
      class: "w-bar",
    },
  ];
  return (
    <Table
      caption="Members"
      columns={columns}
      // The coordinator returns members in no particular order.
      rows={group.members.toSorted((one, other) => nameOf(one).localeCompare(nameOf(other)))}
      rowKey={(member) => member.memberId}
      rowClass={(member) => (member.memberId === chosen ? "chosen" : undefined)}
    />
  );
}

function nameOf({ clientId, memberId }: Member): string {
  return `${clientId || memberId} ${memberId}`;
}

function partitionsOf({ assignment }: Member): number {
  return assignment.reduce((total, { partitions }) => total + partitions.length, 0);
}

/** Returns null if none of its partitions has a known end offset. */
function lagOf({ offsets }: GroupDetails, { memberId }: Member): string | null {
  const own = offsets.filter((offset) => offset.memberId === memberId);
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
  const most = Math.max(1, ...rows.map(({ lag }) => Number(lag)));
  const columns: readonly Column<Offset>[] = [
    {
      head: "Topic",
      cell: ({ topic }) => (
        <a href={linkTo(["topics", topic])}>
          <Untrusted text={topic} />
        </a>
      ),
    },
    {
      head: "Partition",
      cell: ({ topic, partition, committed }) => (
        <a
          href={linkTo(["topics", topic], { partition: String(partition), from: "offset", offset: committed ?? "0" })}
          title={committed === null ? "Browse from the start" : "Browse from the committed offset"}
        >
          {partition}
        </a>
      ),
      isNumber: true,
      class: "w-number",
    },
    {
      head: "Committed",
      cell: ({ committed }) => (committed === null ? "none" : count(committed)),
      isNumber: true,
      isExtra: true,
      class: "w-offset",
    },
    {
      head: "End",
      cell: ({ end }) => (end === null ? "unknown" : count(end)),
      isNumber: true,
      isExtra: true,
      class: "w-offset",
    },
    { head: "Lag", cell: ({ lag }) => <LagBar lag={lag} most={most} />, isNumber: true, class: "w-bar" },
    {
      head: "Consumer",
      cell: ({ memberId }) =>
        memberId === null ? (
          <span class="muted">unassigned</span>
        ) : (
          <Untrusted text={clients.get(memberId) ?? memberId} />
        ),
      isExtra: true,
    },
  ];
  return (
    <>
      {group.offsets.length < group.offsetCount && (
        <p class="muted">
          Showing the first {counted(group.offsets.length, "partition")} of {count(group.offsetCount)}.
        </p>
      )}
      <Table
        caption="Partitions"
        columns={columns}
        rows={rows}
        rowKey={({ topic, partition }) => `${topic}/${partition}`}
      />
    </>
  );
}
