import { useState } from "preact/hooks";
import type { ConfigChanges, NewTopic, TopicDetails } from "../../api.ts";
import { counted } from "../format.ts";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";
import { Action, ActionDialog } from "./dialog.tsx";
import { numberIn, pairsIn, textIn } from "./form.ts";
import { useJobLoss } from "./job-loss.tsx";
import { Select } from "./select.tsx";

/** Settings whose new value can make the broker delete existing records. */
const DELETING_SETTINGS = /^(retention\.|cleanup\.policy$)/;

export function CreateTopic() {
  const run = async (form: FormData) => {
    const body: NewTopic = {
      name: textIn(form, "name").trim(),
      partitions: numberIn(form, "partitions"),
      replicationFactor: numberIn(form, "replicationFactor"),
      configs: pairsIn(form, "configs", "Settings"),
    };
    await requestJson("topics", { method: "POST", body });
    return { message: `Created topic ${body.name}.`, path: ["topics", body.name] };
  };
  return (
    <Action label="Create topic" class="primary">
      <ActionDialog
        title="Create a topic"
        consequence="Clients can use the topic immediately. You can add partitions later, but not remove any."
        confirmLabel="Create topic"
        run={run}
      >
        <label>
          Name
          <input name="name" required maxLength={249} />
        </label>
        <div class="pair">
          <label>
            Partitions
            <input name="partitions" type="number" min={1} placeholder="cluster default" />
          </label>
          <label>
            Replication factor
            <input name="replicationFactor" type="number" min={1} placeholder="cluster default" />
          </label>
        </div>
        <label>
          Settings <span class="muted">optional; one name=value per line</span>
          <textarea name="configs" rows={3} placeholder="retention.ms=86400000" />
        </label>
      </ActionDialog>
    </Action>
  );
}

export function TopicActions({ topic }: { topic: TopicDetails }) {
  const path = `topics/${encodeURIComponent(topic.name)}`;
  const configs = topic.configs.filter(({ name }) => !topic.mirror?.copiedConfigs.includes(name));
  return (
    <div class="actions">
      {configs.length > 0 && (
        <Action label="Configure">
          <ConfigureDialog topic={{ ...topic, configs }} path={path} />
        </Action>
      )}
      {topic.mirror === undefined && (
        <Action label="Empty">
          <EmptyDialog topic={topic} path={path} />
        </Action>
      )}
      <Action label="Delete">
        <DeleteDialog topic={topic} path={path} />
      </Action>
    </div>
  );
}

function EmptyDialog({ topic: { name, topicId, partitionCount }, path }: { topic: TopicDetails; path: string }) {
  // The topic that was shown when the dialog opened, even if another one takes its name.
  const [query] = useState({ topicId });
  const loss = useJobLoss(`${path}/empty-preview`);
  const run = async () => {
    await requestJson(`${path}/records`, { method: "DELETE", query });
    return { message: `Emptied topic ${name}.` };
  };
  return (
    <ActionDialog
      title="Empty topic"
      subject={name}
      consequence={
        `This permanently deletes all records in ${counted(partitionCount, "partition")}, including those that ` +
        "consumers have not read. The topic and its settings remain, and new records continue at the current offsets."
      }
      confirmLabel="Delete all records"
      isDestructive
      requiresSubject
      isReady={loss.isKnown}
      run={run}
    >
      {loss.notice}
    </ActionDialog>
  );
}

function DeleteDialog({
  topic: { name, topicId, partitionCount, mirror },
  path,
}: {
  topic: TopicDetails;
  path: string;
}) {
  const [query] = useState({ topicId });
  const loss = useJobLoss(`${path}/delete-preview`);
  const run = async () => {
    await requestJson(path, { method: "DELETE", query });
    return { message: `Deleted topic ${name}.`, path: ["topics"] };
  };
  return (
    <ActionDialog
      title="Delete topic"
      subject={name}
      consequence={
        `This permanently deletes the topic with its ${counted(partitionCount, "partition")}, all of its records, its ` +
        "settings and the offsets that groups have committed for it. " +
        (mirror
          ? "If the source has it, a running mirror copies it again."
          : "A running client may create it again automatically.")
      }
      confirmLabel="Delete topic"
      isDestructive
      requiresSubject
      isReady={loss.isKnown}
      run={run}
    >
      {loss.notice}
    </ActionDialog>
  );
}

function ConfigureDialog({ topic: { name: topic, topicId, configs }, path }: { topic: TopicDetails; path: string }) {
  const [query] = useState({ topicId });
  const [name, setName] = useState((configs.find((each) => each.name === "retention.ms") ?? configs[0]!).name);
  const entry = configs.find((each) => each.name === name)!;
  // Undefined until the viewer edits it. Null removes the override.
  const [edited, setEdited] = useState<string | null | undefined>(undefined);
  const current = entry.value ?? "";
  const run = async () => {
    const body: ConfigChanges = { changes: [{ name, value: edited ?? null }] };
    await requestJson(`${path}/configs`, { method: "PATCH", query, body });
    return { message: `Changed ${name} of topic ${topic}.` };
  };
  const choose = (chosen: string) => {
    setName(chosen);
    setEdited(undefined);
  };
  const canDelete = DELETING_SETTINGS.test(name);
  return (
    <ActionDialog
      title="Configure topic"
      subject={topic}
      consequence={
        <>
          {edited !== undefined && (
            <>
              {name} changes from <Value text={current} /> to{" "}
              {edited === null ? "the cluster's default" : <Value text={edited} />}.{" "}
            </>
          )}
          The change applies to all partitions immediately.
          {canDelete && " Records that the new value does not retain are deleted permanently."}
        </>
      }
      confirmLabel="Change setting"
      isDestructive={canDelete}
      isReady={edited !== undefined}
      run={run}
    >
      <Select label="Setting" value={name} options={configs.map((each) => [each.name, each.name])} onChange={choose} />
      {entry.documentation !== null && <p class="muted">{entry.documentation}</p>}
      <label>
        Value
        <input
          value={edited ?? current}
          disabled={edited === null}
          onInput={(event) => setEdited(event.currentTarget.value)}
        />
      </label>
      {entry.source === "topic" && (
        <label class="choice">
          <input
            type="checkbox"
            checked={edited === null}
            onChange={(event) => setEdited(event.currentTarget.checked ? null : undefined)}
          />
          Remove the override and use the cluster's default
        </label>
      )}
    </ActionDialog>
  );
}

function Value({ text }: { text: string }) {
  return <strong>{text === "" ? "an empty value" : <Untrusted text={text} />}</strong>;
}
