import { useContext } from "preact/hooks";
import type { ConfigEntry, Overview } from "../../api.ts";
import { linkTo, type Query } from "../address.ts";
import { useLive } from "../live.ts";
import { Loaded } from "../parts/notice.tsx";
import { Tabs } from "../parts/tabs.tsx";
import { SessionContext } from "../session.ts";
import { Settings } from "./settings-table.tsx";

/** The settings of the node in the address, or else of the node that serves the page. */
export function SettingsView({ node, query }: { node: string | undefined; query: Query }) {
  const session = useContext(SessionContext);
  const id = node ?? String(session?.nodeId);
  const overview = useLive<Overview>("overview");
  const nodes = overview.data?.nodes.map((one) => String(one.nodeId)) ?? [id];
  const tabs = nodes.map((one) => ({
    name: `Node ${one}`,
    href: linkTo(["settings", one], query),
    isCurrent: one === id,
  }));
  return (
    <>
      <div class="title">
        <h1>Settings</h1>
      </div>
      <Tabs label="Nodes" tabs={tabs} />
      <NodeSettings key={id} id={id} query={query} />
    </>
  );
}

function NodeSettings({ id, query }: { id: string; query: Query }) {
  const settings = useLive<readonly ConfigEntry[]>(`configs/broker/${encodeURIComponent(id)}`, 10_000);
  return (
    <Loaded of={settings}>{(entries) => <Settings entries={entries} query={query} path={["settings", id]} />}</Loaded>
  );
}
