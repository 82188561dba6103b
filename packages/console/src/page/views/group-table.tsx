import type { GroupList } from "../../api.ts";
import { linkTo } from "../address.ts";
import { count } from "../format.ts";
import { Bar } from "../parts/bar.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";

type Group = GroupList["groups"][number];
type Lags = ReadonlyMap<string, string | null>;

export function GroupTable({ groups, lags }: { groups: readonly Group[]; lags: Lags }) {
  const most = Math.max(...[...lags.values()].map(Number), 1);
  const columns: readonly Column<Group>[] = [
    {
      head: "Group",
      cell: ({ groupId }) => (
        <a href={linkTo(["groups", groupId])}>
          <Untrusted text={groupId} />
        </a>
      ),
    },
    { head: "Type", cell: ({ type }) => type, isExtra: true, class: "w-state" },
    { head: "State", cell: ({ state }) => formatState(state), class: "w-state" },
    {
      head: "Lag",
      cell: ({ groupId }) => <LagBar lag={lags.get(groupId)} most={most} />,
      isNumber: true,
      class: "w-bar",
    },
  ];
  return <Table caption="Groups" columns={columns} rows={groups} rowKey={(group) => group.groupId} />;
}

/** `lag` is undefined while it is loading. */
export function LagBar({ lag, most }: { lag: string | null | undefined; most: number }) {
  if (lag === undefined) return <span class="muted">…</span>;
  if (lag === null) return <span class="muted">unknown</span>;
  return <Bar share={Number(lag) / most}>{count(lag)}</Bar>;
}

/** Formats `PreparingRebalance` as `preparing rebalance`. */
export function formatState(state: string): string {
  return state.replace(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase();
}
