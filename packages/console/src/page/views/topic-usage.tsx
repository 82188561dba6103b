import type { ComponentChildren } from "preact";
import type { TopicUsage } from "../../api.ts";
import { linkTo } from "../address.ts";
import { bytes, count } from "../format.ts";
import type { Live } from "../live.ts";
import type { Column } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";

type Usage = TopicUsage["topics"][number];

const GROUPS_SHOWN = 2;

/** Returns the columns of the topic list that load separately. Omits the size if the viewer may not read it. */
export function usageColumns({ data, error }: Live<TopicUsage>): Column<{ readonly name: string }>[] {
  const byName = new Map(data?.topics.map((usage) => [usage.name, usage]));
  /** @param render Returns false if the value is unknown. */
  const cellOf = (render: (usage: Usage) => ComponentChildren) => (topic: { readonly name: string }) => {
    const usage = byName.get(topic.name);
    if (usage === undefined && error === undefined) return <span class="muted">…</span>;
    return (usage && render(usage)) || <span class="muted">unknown</span>;
  };
  const size = cellOf(({ sizeBytes }) => sizeBytes !== null && bytes(sizeBytes));
  return [
    {
      head: "Records",
      cell: cellOf(({ recordCount }) => recordCount !== null && count(recordCount)),
      isNumber: true,
      class: "w-count",
    },
    ...(data?.sizesDenied ? [] : [{ head: "Size", cell: size, isNumber: true, isExtra: true, class: "w-id" }]),
    { head: "Groups", cell: cellOf(groupsOf), isExtra: true, class: "w-groups" },
  ];
}

function groupsOf({ groups, groupCount }: Usage): ComponentChildren {
  if (groupCount === null) return false;
  if (groupCount === 0) return <span class="muted">none</span>;
  return (
    <span title={groups.join(", ")}>
      {groups.slice(0, GROUPS_SHOWN).map((groupId, index) => (
        <span key={groupId}>
          {index > 0 && ", "}
          <a href={linkTo(["groups", groupId])}>
            <Untrusted text={groupId} />
          </a>
        </span>
      ))}
      {groupCount > GROUPS_SHOWN && <span class="muted"> and {count(groupCount - GROUPS_SHOWN)} more</span>}
    </span>
  );
}
