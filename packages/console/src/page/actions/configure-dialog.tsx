import { useState } from "preact/hooks";
import type { ConfigChanges, ConfigEntry, TopicDetails } from "../../api.ts";
import { FormError } from "../parts/form-error.tsx";
import { SettingValue } from "../parts/setting-value.tsx";
import { requestJson } from "../request.ts";
import { editableValue, expectedInput, parseSetting } from "../setting-units.ts";
import { ActionDialog } from "./dialog.tsx";
import { usePresentTopic } from "./present-topic.ts";
import { Select } from "./select.tsx";

/** Settings whose new value can make the broker delete existing records. */
const DELETING_SETTINGS = /^(retention\.|cleanup\.policy$)/;

/** @param names The settings that can be changed. */
export function ConfigureDialog({ topic, names }: { topic: TopicDetails; names: readonly string[] }) {
  const { value: present, failure, recheck, path, query } = usePresentTopic(topic);
  const [name, setName] = useState(names.includes("retention.ms") ? "retention.ms" : names[0]!);
  const entryIn = (details: TopicDetails | undefined) => details?.configs.find((each) => each.name === name);
  const entry = entryIn(present);
  // Undefined until the viewer edits it.
  const [edited, setEdited] = useState<string>();
  const [wantsDefault, setWantsDefault] = useState(false);
  const removes = wantsDefault && entry?.source === "topic";
  const value = removes || edited === undefined ? null : parseSetting(name, edited);
  const isReady = entry !== undefined && (removes || value !== null);
  const isInvalid = !removes && edited !== undefined && value === null;
  const run = async () => {
    await recheck((shown, now) =>
      JSON.stringify(entryIn(shown)) === JSON.stringify(entryIn(now)) ? null : `The value of ${name} has changed.`,
    );
    const body: ConfigChanges = { changes: [{ name, value }] };
    await requestJson(`${path}/configs`, { method: "PATCH", query, body });
    return { message: `Changed ${name} of topic ${topic.name}.` };
  };
  const choose = (chosen: string) => {
    setName(chosen);
    setEdited(undefined);
    setWantsDefault(false);
  };
  const canDelete = DELETING_SETTINGS.test(name);
  const expected = expectedInput(name);
  const unreadable = present && !entry ? (present.configsDenied ?? `The topic no longer has ${name}.`) : failure;
  return (
    <ActionDialog
      title="Configure topic"
      subject={topic.name}
      consequence={
        <>
          {isReady && <Change entry={entry} to={value} />}
          The change applies to all partitions immediately.
          {canDelete && " Records that the new value does not retain are deleted permanently."}
        </>
      }
      confirmLabel="Change setting"
      isDestructive={canDelete}
      isReady={isReady}
      run={run}
    >
      <Select label="Setting" value={name} options={names.map((each) => [each, each])} onChange={choose} />
      {entry?.documentation && <p class="muted">{entry.documentation}</p>}
      <label>
        Value {expected !== null && <span class="muted">{expected}</span>}
        <input
          value={edited ?? editableValue(name, entry?.value ?? "")}
          disabled={entry === undefined || removes}
          aria-invalid={isInvalid}
          onInput={(event) => setEdited(event.currentTarget.value)}
        />
      </label>
      <FormError message={isInvalid ? `The value must be ${expected}.` : unreadable} />
      {entry?.source === "topic" && (
        <label class="choice">
          <input type="checkbox" checked={removes} onChange={(event) => setWantsDefault(event.currentTarget.checked)} />
          Remove the override and use the cluster's default
        </label>
      )}
    </ActionDialog>
  );
}

/** @param to Null if the override is removed. */
function Change({ entry: { name, value, inherited }, to }: { entry: ConfigEntry; to: string | null }) {
  const target = to === null ? inherited : { name, value: to };
  return (
    <>
      {name} changes from <Value name={name} value={value ?? ""} /> to{" "}
      {to === null && `the cluster's default${target ? ", " : ""}`}
      {target && <Value {...target} />}.{" "}
    </>
  );
}

function Value({ name, value }: { name: string; value: string }) {
  return <strong>{value === "" ? "an empty value" : <SettingValue name={name} value={value} />}</strong>;
}
