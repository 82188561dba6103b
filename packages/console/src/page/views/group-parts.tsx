/** The tables that the pages of consumer groups and share groups have in common. */
import type { GroupDetails } from "../../api.ts";
import { linkTo } from "../address.ts";
import { count, counted } from "../format.ts";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { LagBar } from "./group-table.tsx";

export type Member = GroupDetails["members"][number];
export type Offset = GroupDetails["offsets"][number];

interface TableProps<Row> {
  readonly group: GroupDetails;
  /** The columns to add at the end. */
  readonly more: readonly Column<Row>[];
}

export function MemberTable({ group, chosen, more }: TableProps<Member> & { readonly chosen: string | undefined }) {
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
    ...more,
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

export function OffsetTable({ group, rows, more }: TableProps<Offset> & { readonly rows: readonly Offset[] }) {
  const isShare = group.type === "share";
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
          title={
            committed === null
              ? "Browse from the start"
              : `Browse from the ${isShare ? "group's start" : "committed"} offset`
          }
        >
          {partition}
        </a>
      ),
      isNumber: true,
      class: "w-number",
    },
    {
      head: isShare ? "Start" : "Committed",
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
    ...more,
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
