import type { TopicDetails } from "../../api.ts";
import { linkTo } from "../address.ts";
import { count } from "../format.ts";
import { Bar, State } from "../parts/bar.tsx";
import { Pager } from "../parts/pager.tsx";
import { type Column, Table } from "../parts/table.tsx";

export const PARTITIONS_PAGE = 1000;

type Partition = TopicDetails["partitions"][number];

export function TopicPartitions({ topic, from }: { topic: TopicDetails; from: number }) {
  const most = Math.max(1, ...topic.partitions.map((one) => Number(one.recordCount ?? 0)));
  const columns: readonly Column<Partition>[] = [
    {
      head: "Partition",
      cell: ({ partition }) => (
        <a href={linkTo(["topics", topic.name], { partition: String(partition) })}>{partition}</a>
      ),
      class: "w-id",
    },
    { head: "State", cell: (one) => <PartitionState partition={one} />, class: "w-wide-state" },
    { head: "Leader", cell: ({ leader }) => leader ?? "none", isExtra: true, class: "w-id" },
    { head: "Replicas", cell: (one) => <Replicas partition={one} />, isExtra: true },
    { head: "Records", cell: (one) => <Records partition={one} most={most} />, isNumber: true, class: "w-bar" },
    { head: "Start", cell: ({ startOffset }) => offset(startOffset), isNumber: true, isExtra: true, class: "w-offset" },
    { head: "End", cell: ({ endOffset }) => offset(endOffset), isNumber: true, isExtra: true, class: "w-offset" },
  ];
  return (
    <>
      <Table
        caption={`Partitions of ${topic.name}`}
        columns={columns}
        rows={topic.partitions}
        rowKey={(one) => String(one.partition)}
      />
      <Pager
        total={topic.partitionCount}
        from={from}
        size={PARTITIONS_PAGE}
        noun="partitions"
        linkTo={(offset) => linkTo(["topics", topic.name, "partitions"], { from: String(offset || "") })}
      />
    </>
  );
}

function offset(text: string | null) {
  return text === null ? "unknown" : count(text);
}

function PartitionState({ partition: { leader, replicas, isr, isUnderMinIsr } }: { partition: Partition }) {
  if (leader === null) return <State tone="bad">offline</State>;
  if (isUnderMinIsr) return <State tone="bad">under min ISR</State>;
  const missing = replicas.length - isr.length;
  if (missing > 0) return <State tone="warn">out of sync: {missing === 1 ? "1 replica" : `${missing} replicas`}</State>;
  return <State tone="good">in sync</State>;
}

/** Out-of-sync replicas are struck through and have a tooltip. */
function Replicas({ partition: { replicas, isr } }: { partition: Partition }) {
  return (
    <span class="replicas">
      {replicas.map((node) =>
        isr.includes(node) ? (
          <span key={node}>{node}</span>
        ) : (
          <del key={node} title={`Node ${node} is not in sync`}>
            {node}
          </del>
        ),
      )}
    </span>
  );
}

/** The offset range, which exceeds the record count if compaction or transactions left gaps. */
function Records({ partition, most }: { partition: Partition; most: number }) {
  const records = partition.recordCount;
  if (records === null) return <span class="muted">unknown</span>;
  return <Bar share={Number(records) / most}>{count(records)}</Bar>;
}
