import type { GroupDeliveries, GroupDetails } from "../../api.ts";
import { linkTo, pathSegment } from "../address.ts";
import { count, counted } from "../format.ts";
import { useLive } from "../live.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { MemberTable, OffsetTable } from "./group-parts.tsx";

type Counts = GroupDeliveries["partitions"][number];

const COUNTS = [
  ["In flight", "inFlight"],
  ["Redelivered", "redelivered"],
  ["Dead-lettered", "deadLettered"],
] as const;

const COLUMNS: readonly Column<Counts>[] = [
  { head: "Topic", cell: ({ topic }) => <Untrusted text={topic} /> },
  { head: "Partition", cell: ({ partition }) => partition, isNumber: true, class: "w-number" },
  ...COUNTS.map(([head, name]): Column<Counts> => {
    return { head, cell: (row) => count(row[name]), isNumber: true, isExtra: name !== "inFlight", class: "w-offset" };
  }),
];

interface Props {
  readonly group: GroupDetails;
  /** The member whose partitions are shown. */
  readonly chosen: string | undefined;
}

export function ShareGroup({ group, chosen }: Props) {
  const deliveries = useLive<GroupDeliveries>(`groups/${pathSegment(group.groupId)}/deliveries`, 3000);
  return (
    <>
      <section aria-labelledby="deliveries">
        <h2 id="deliveries">Deliveries</h2>
        <Loaded of={deliveries}>{(data) => <Deliveries deliveries={data} />}</Loaded>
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
        <Partitions group={group} chosen={chosen} />
      </section>
    </>
  );
}

function Deliveries({ deliveries: { partitions, missingNodes, deadLetterTopic } }: { deliveries: GroupDeliveries }) {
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
        The counts of a partition restart when its leader changes, or after the group has stopped using it. Dead letters
        that a worker writes itself are counted under Queues.
        {missingNodes.length > 0 &&
          ` They are incomplete: ${counted(missingNodes.length, "node")} did not respond (${missingNodes.join(", ")}).`}
      </p>
      {partitions.length > 0 && (
        <Table
          caption="Deliveries"
          columns={COLUMNS}
          rows={partitions}
          rowKey={({ topic, partition }) => `${topic}/${partition}`}
        />
      )}
    </>
  );
}

function Partitions({ group, chosen }: Props) {
  const assignment = group.members.find(({ memberId }) => memberId === chosen)?.assignment;
  const rows = group.offsets.filter(
    ({ topic, partition }) =>
      assignment?.some((own) => own.topic === topic && own.partitions.includes(partition)) ?? true,
  );
  if (rows.length === 0) {
    return <Empty title="No start offsets">Members start according to the group's share.auto.offset.reset.</Empty>;
  }
  return <OffsetTable group={group} rows={rows} more={[]} />;
}
