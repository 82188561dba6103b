import type { GroupDeliveries, GroupDetails } from "../../api.ts";
import { linkTo } from "../address.ts";
import { count, counted } from "../format.ts";
import { useLive } from "../live.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import type { Column } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { MemberTable, type Offset, OffsetTable } from "./group-parts.tsx";

const COUNTS = [
  ["In flight", "inFlight"],
  ["Redelivered", "redelivered"],
  ["Dead-lettered", "deadLettered"],
] as const;

interface Props {
  readonly group: GroupDetails;
  /** The member whose partitions are shown. */
  readonly chosen: string | undefined;
}

export function ShareGroup({ group, chosen }: Props) {
  const deliveries = useLive<GroupDeliveries>(`groups/${encodeURIComponent(group.groupId)}/deliveries`, 3000);
  return (
    <>
      <section aria-labelledby="deliveries">
        <h2 id="deliveries">Deliveries</h2>
        <Loaded of={deliveries}>{(data) => <Totals deliveries={data} />}</Loaded>
      </section>
      <section aria-labelledby="members">
        <h2 id="members">Members</h2>
        {group.members.length === 0 ? (
          <Empty title="No active members">Unacknowledged records are delivered when a member joins.</Empty>
        ) : (
          <MemberTable group={group} chosen={chosen} more={[]} />
        )}
      </section>
      <section aria-labelledby="offsets">
        <h2 id="offsets">Partitions</h2>
        <Partitions group={group} chosen={chosen} deliveries={deliveries.data} />
      </section>
    </>
  );
}

function Totals({ deliveries: { partitions, missingNodes, deadLetterTopic } }: { deliveries: GroupDeliveries }) {
  const totals = COUNTS.map(([head, name]) => {
    return `${count(partitions.reduce((total, each) => total + each[name], 0))} ${head.toLowerCase()}`;
  });
  return (
    <>
      <p>
        {totals.join(", ")}.
        {deadLetterTopic !== null && (
          <>
            {" Dead-letter topic: "}
            <a href={linkTo(["topics", deadLetterTopic])}>
              <Untrusted text={deadLetterTopic} />
            </a>
          </>
        )}
      </p>
      <p class="muted">
        The counts of a partition restart when its leader changes, or after the group has stopped using it.
        {missingNodes.length > 0 &&
          ` They are incomplete: ${counted(missingNodes.length, "node")} did not respond (${missingNodes.join(", ")}).`}
      </p>
    </>
  );
}

function Partitions({ group, chosen, deliveries }: Props & { readonly deliveries: GroupDeliveries | undefined }) {
  const assignment = group.members.find(({ memberId }) => memberId === chosen)?.assignment;
  const rows = group.offsets.filter(
    ({ topic, partition }) =>
      assignment?.some((own) => own.topic === topic && own.partitions.includes(partition)) ?? true,
  );
  if (rows.length === 0) {
    return <Empty title="No start offsets">Members start according to the group's share.auto.offset.reset.</Empty>;
  }
  const counts = new Map(deliveries?.partitions.map((each) => [`${each.topic}/${each.partition}`, each]));
  const columns = COUNTS.map(([head, name]): Column<Offset> => {
    const cell = ({ topic, partition }: Offset) => {
      const found = counts.get(`${topic}/${partition}`);
      return found === undefined ? <span class="muted">–</span> : count(found[name]);
    };
    return { head, cell, isNumber: true, isExtra: true, class: "w-offset" };
  });
  return <OffsetTable group={group} rows={rows} more={columns} />;
}
