import type { Health, Overview } from "../../api.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { linkTo } from "../address.ts";
import { count, counted } from "../format.ts";
import { type Live, useLive } from "../live.ts";
import { Bar, State } from "../parts/bar.tsx";
import { Empty, Loaded, Stale } from "../parts/notice.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { LatestEvents } from "./cluster-events.tsx";
import { Findings } from "./cluster-findings.tsx";
import { backupText, currentHealth, headlineOf, quorumText, STALE_HEADLINE } from "./cluster-headline.ts";
import { GroupLags } from "./cluster-lags.tsx";
import { Throughput } from "./cluster-throughput.tsx";
import { MirrorSection } from "./mirror-summary.tsx";

const EVERY_MS = 2000;
const TIMELINE_EVERY_MS = 5000;

type ClusterNode = Overview["nodes"][number];

const NODE_STATES = {
  online: { tone: "good", description: "online" },
  fenced: { tone: "warn", description: "offline" },
  diskFull: { tone: "bad", description: "disk full" },
  diskStalled: { tone: "bad", description: "disk stalled" },
} as const;

/** The cluster at a glance. */
export function ClusterView() {
  const overview = useLive<Overview>("overview", EVERY_MS);
  const live = useLive<Health>("health", EVERY_MS);
  const health = currentHealth(live.data, live.error);
  const timeline = useLive<Timeline>("timeline", TIMELINE_EVERY_MS).data;
  const isStale = overview.error !== undefined;
  return (
    <Loaded of={health?.isQuorumLost ? withoutController(overview) : overview}>
      {(data) => (
        <div class="cluster">
          <Headline overview={data} health={health} isStale={isStale} />
          <Findings findings={live.data?.findings ?? []} />
          {data.hasMirror && <MirrorSection />}
          <Throughput throughput={data.clusterThroughput} timeline={timeline} />
          {data.topicCount === data.internalTopicCount && !health?.isRestricted && (
            <Empty title="No topics yet" command="echo hello | chronik produce greetings">
              Produce a record to create one:
            </Empty>
          )}
          <div class="columns">
            <section aria-labelledby="nodes">
              <h2 id="nodes">Nodes</h2>
              <Nodes overview={data} isStale={isStale} />
            </section>
            <section aria-labelledby="partitions">
              <h2 id="partitions">
                Partitions {data.internalTopicCount > 0 && <span class="muted">including internal topics</span>}
              </h2>
              <Partitions of={data.partitions} isStale={isStale} />
            </section>
          </div>
          <div class="columns">
            <GroupLags />
            {timeline !== undefined && <LatestEvents timeline={timeline} />}
          </div>
          {live.data && live.error && !overview.error && <Stale error={live.error} readAtMs={live.readAtMs} />}
        </div>
      )}
    </Loaded>
  );
}

/** A node that knows no leader names itself as the controller, because Kafka clients need one. */
function withoutController(overview: Live<Overview>): Live<Overview> {
  return overview.data === undefined ? overview : { ...overview, data: { ...overview.data, controller: null } };
}

function Headline({ overview, health, isStale }: { overview: Overview; health: Health | undefined; isStale: boolean }) {
  const { tone, title, description } = isStale ? STALE_HEADLINE : headlineOf(overview, health);
  const topics = counted(overview.topicCount - overview.internalTopicCount, "topic");
  return (
    <div class={`headline ${tone}`}>
      <h1>{title}</h1>
      <p>{description}</p>
      <p class="muted">
        {counted(overview.nodes.length, "node")},{" "}
        {health?.isRestricted ? <a href={linkTo(["topics"])}>{topics} that you may see</a> : topics}
        {overview.controller === null ? "." : `, node ${overview.controller} is the controller.`}
        {health?.quorum && !health.isQuorumLost && ` ${quorumText(health.quorum)}`}
        {health?.backup && ` ${backupText(health.backup)}`}
      </p>
    </div>
  );
}

function Nodes({ overview, isStale }: { overview: Overview; isStale: boolean }) {
  const { total } = overview.partitions;
  const hasRacks = overview.nodes.some((node) => node.rack !== null);
  const columns: Column<ClusterNode>[] = [
    {
      head: "Node",
      cell: (node) => <a href={linkTo(["settings", String(node.nodeId)])}>{node.nodeId}</a>,
      class: "w-id",
    },
    { head: "Address", cell: (node) => <Untrusted text={`${node.host}:${node.port}`} />, isExtra: true },
    ...(hasRacks
      ? [{ head: "Rack", cell: (node: ClusterNode) => <Untrusted text={node.rack ?? "none"} />, isExtra: true }]
      : []),
    {
      head: "State",
      cell: (node) => <NodeState node={node} hasController={overview.controller !== null} isStale={isStale} />,
      class: "w-state",
    },
    {
      head: "Leaders",
      cell: (node) => <Bar share={node.leaderCount / total}>{count(node.leaderCount)}</Bar>,
      isNumber: true,
      class: "w-bar",
    },
    { head: "Replicas", cell: (node) => count(node.replicaCount), isNumber: true, isExtra: true, class: "w-number" },
  ];
  return <Table caption="Nodes" columns={columns} rows={overview.nodes} rowKey={(node) => String(node.nodeId)} />;
}

function NodeState({ node, hasController, isStale }: { node: ClusterNode; hasController: boolean; isStale: boolean }) {
  // Only a controller marks a node as offline.
  if (isStale || (!hasController && node.state === "online")) return <State tone="warn">unknown</State>;
  const { tone, description } = NODE_STATES[node.state];
  return <State tone={tone}>{description}</State>;
}

function Partitions({ of, isStale }: { of: Overview["partitions"]; isStale: boolean }) {
  const { inSync } = of;
  const stopped = Math.max(of.underMinIsr, of.offline);
  const rows = [
    { name: "in sync", number: inSync, tone: "good" },
    { name: "under-replicated", number: of.underReplicated, tone: "warn" },
    { name: "under min ISR", number: of.underMinIsr, tone: "bad" },
    { name: "offline", number: of.offline, tone: "bad" },
  ] as const;
  return (
    <>
      <div class={isStale ? "strip is-stale" : "strip"} aria-hidden="true">
        {Object.entries({ good: inSync, warn: of.total - inSync - stopped, bad: stopped }).map(
          ([tone, flexGrow]) => flexGrow > 0 && <span key={tone} class={tone} style={{ flexGrow }} />,
        )}
      </div>
      <dl class="counts">
        {rows.map(({ name, number, tone }) => (
          <div key={name} class={number > 0 && !isStale ? tone : "none"}>
            <dt>{name}</dt>
            <dd>{count(number)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
