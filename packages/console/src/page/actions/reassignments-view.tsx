import { useState } from "preact/hooks";
import type { Cancellation, ReassignmentList } from "../../api.ts";
import { linkTo } from "../address.ts";
import { bytes, counted } from "../format.ts";
import { useLive } from "../live.ts";
import { Bar, State } from "../parts/bar.tsx";
import { Empty, Loaded } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";
import { Action, ActionDialog } from "./dialog.tsx";
import { LimitNote } from "./limit-note.tsx";
import { useActionColumn } from "./permitted.tsx";

type Reassignment = ReassignmentList["reassignments"][number];

const COLUMNS: readonly Column<Reassignment>[] = [
  {
    head: "Partition",
    cell: (each) => (
      <a href={linkTo(["topics", each.topic, "partitions"])}>
        <Untrusted text={nameOf(each)} />
      </a>
    ),
  },
  { head: "From nodes", cell: ({ from }) => from.join(", "), isExtra: true },
  { head: "To nodes", cell: ({ to }) => to.join(", "), isExtra: true },
  {
    head: "Size",
    cell: ({ sizeBytes }) => (sizeBytes === null ? "unknown" : bytes(sizeBytes)),
    isNumber: true,
    isExtra: true,
    class: "w-number",
  },
  { head: "Copied", cell: (each) => <Progress of={each} />, isNumber: true, class: "w-bar" },
  { head: "State", cell: (each) => <MoveState of={each} /> },
];

export function ReassignmentsView() {
  const list = useLive<ReassignmentList>("reassignments", 2000);
  const hiddenCount = list.data?.hiddenCount ?? 0;
  const all = list.data?.reassignments ?? [];
  const cancelOne = (each: Reassignment) => (
    <Action label="Cancel" needs="alterCluster" subject={`the reassignment of ${nameOf(each)}`} class="quiet">
      <CancelDialog reassignments={[each]} />
    </Action>
  );
  const columns = [...COLUMNS, ...useActionColumn(["alterCluster"], cancelOne)];
  return (
    <>
      <div class="title">
        <h1>Reassignments</h1>
        <p class="muted">{all.length > 0 && `${counted(all.length, "partition")} moving`}</p>
        <Action label="Cancel all" needs="alterCluster" isHidden={all.length <= 1}>
          <CancelDialog reassignments={all} />
        </Action>
      </div>
      <LimitNote />
      {hiddenCount > 0 && <p role="status">{counted(hiddenCount, "move")} of topics that you may not describe.</p>}
      <Loaded of={list}>
        {() =>
          all.length === 0 ? (
            hiddenCount === 0 && (
              <Empty title="No partitions are moving" command="chronik rebalance">
                To even out the replicas across the nodes, run:
              </Empty>
            )
          ) : (
            <Table caption="Reassignments" columns={columns} rows={all} rowKey={nameOf} />
          )
        }
      </Loaded>
    </>
  );
}

function Progress({ of: { sizeBytes, copiedBytes } }: { of: Reassignment }) {
  if (sizeBytes === null || copiedBytes === null) return <span class="muted">unknown</span>;
  const share = sizeBytes === 0 ? 1 : Math.min(1, copiedBytes / sizeBytes);
  return <Bar share={share}>{Math.floor(share * 100)}%</Bar>;
}

function MoveState({ of: { stalled, from, to } }: { of: Reassignment }) {
  const activity = to.every((node) => from.includes(node)) ? "verifying" : "copying";
  if (stalled === null) return <span class="muted">{activity}</span>;
  return (
    <span title={stalled}>
      <State tone="bad">
        stalled: <Untrusted text={stalled} />
      </State>
    </span>
  );
}

function CancelDialog(props: { reassignments: readonly Reassignment[] }) {
  // The list keeps refreshing, but the viewer confirms the moves that it had when the dialog opened.
  const [reassignments] = useState(props.reassignments);
  const only = reassignments.length === 1 ? reassignments[0]! : null;
  const what = only === null ? counted(reassignments.length, "reassignment") : `the reassignment of ${nameOf(only)}`;
  const result =
    only === null
      ? "Each partition keeps its original replicas"
      : `The partition stays on ${only.from.length === 1 ? "node" : "nodes"} ${only.from.join(", ")}`;
  const run = async () => {
    const partitions = reassignments.map(({ topic, partition, from, to }) => ({ topic, partition, from, to }));
    const done = await requestJson<Cancellation>("reassignments", { method: "DELETE", body: { partitions } });
    const remark = done.throttleProblem === null ? "" : ` The throttle was not removed: ${done.throttleProblem}.`;
    const endedCount = reassignments.length - done.canceled;
    const ended = endedCount === 0 ? "" : ` ${counted(endedCount, "reassignment")} had already ended.`;
    return { message: `Canceled ${counted(done.canceled, "reassignment")}.${ended}${remark}` };
  };
  return (
    <ActionDialog
      title={`Cancel ${what}`}
      consequence={
        `${result}, and the data that was copied to new replicas is discarded. ` +
        "Reassignments that have already completed are not reverted."
      }
      confirmLabel={only === null ? "Cancel reassignments" : "Cancel reassignment"}
      dismissLabel="Keep moving"
      isDestructive
      run={run}
    />
  );
}

function nameOf({ topic, partition }: Reassignment): string {
  return `${topic}-${partition}`;
}
