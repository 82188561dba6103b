import type { ConfigEntry } from "../../api.ts";
import type { Query } from "../address.ts";
import { counted } from "../format.ts";
import { replaceAddress } from "../navigation.ts";
import { Empty } from "../parts/notice.tsx";
import { Search } from "../parts/search.tsx";
import { SettingValue } from "../parts/setting-value.tsx";
import { inUnits } from "../setting-units.ts";

const SOURCES: Record<ConfigEntry["source"], string> = {
  topic: "topic override",
  dynamic: "dynamic",
  static: "static",
  default: "default",
};

interface Props {
  readonly entries: readonly ConfigEntry[];
  readonly query: Query;
  /** The path of the address. */
  readonly path: readonly string[];
}

/** Lists overridden settings before the defaults. */
export function Settings({ entries, query, path }: Props) {
  const { search = "" } = query;
  const wanted = search.toLowerCase();
  const found = entries.filter(({ name, value }) =>
    [name, value, value && inUnits(name, value)].some((text) => text?.toLowerCase().includes(wanted)),
  );
  const set = found.filter((entry) => entry.source !== "default");
  const defaults = found.filter((entry) => entry.source === "default");
  return (
    <>
      <div class="tools">
        <Search label="Search settings" value={search} onSearch={(text) => replaceAddress(path, { search: text })} />
        <p class="muted" role="status">
          {counted(found.length, "setting")}
        </p>
      </div>
      {found.length === 0 && <Empty title="No matching settings" />}
      {set.length > 0 && <Group title="Overridden" entries={set} />}
      {defaults.length > 0 && <Group title="Defaults" entries={defaults} />}
    </>
  );
}

function Group({ title, entries }: { title: string; entries: readonly ConfigEntry[] }) {
  return (
    <section>
      <h2>{title}</h2>
      <dl class="settings">
        {entries.map((entry) => (
          <div key={entry.name}>
            <dt>
              <code>{entry.name}</code>
              {entry.source !== "default" && <span class="source">{SOURCES[entry.source]}</span>}
            </dt>
            <dd class="value">
              <Value of={entry} />
            </dd>
            {entry.documentation !== null && <dd class="documentation">{entry.documentation}</dd>}
          </div>
        ))}
      </dl>
    </section>
  );
}

function Value({ of: { name, value } }: { of: ConfigEntry }) {
  if (value === null) return <span class="muted">sensitive</span>;
  if (value === "") return <span class="muted">empty</span>;
  return (
    <code>
      <SettingValue name={name} value={value} />
    </code>
  );
}
