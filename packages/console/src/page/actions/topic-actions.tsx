import type { NameValue, NewTopic, TopicDetails } from "../../api.ts";
import { counted } from "../format.ts";
import { FormError } from "../parts/form-error.tsx";
import { requestJson } from "../request.ts";
import { expectedInput, parseSetting } from "../setting-units.ts";
import { ConfigureDialog } from "./configure-dialog.tsx";
import { Action, ActionDialog } from "./dialog.tsx";
import { numberIn, pairsIn, textIn } from "./form.ts";
import { useJobLoss } from "./job-loss.tsx";
import { usePresentTopic } from "./present-topic.ts";

export function CreateTopic() {
  const run = async (form: FormData) => {
    const body: NewTopic = {
      name: textIn(form, "name").trim(),
      partitions: numberIn(form, "partitions"),
      replicationFactor: numberIn(form, "replicationFactor"),
      configs: pairsIn(form, "configs", "Settings").map(withoutUnits),
    };
    await requestJson("topics", { method: "POST", body });
    return { message: `Created topic ${body.name}.`, path: ["topics", body.name] };
  };
  return (
    <Action label="Create topic" needs="createTopic" class="primary">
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
          <textarea name="configs" rows={3} placeholder="retention.ms=7 days" />
        </label>
      </ActionDialog>
    </Action>
  );
}

function withoutUnits({ name, value: text }: NameValue): NameValue {
  const value = parseSetting(name, text);
  if (value === null) throw new Error(`The value of ${name} must be ${expectedInput(name)}.`);
  return { name, value };
}

export function TopicActions({ topic }: { topic: TopicDetails }) {
  const names = topic.configs.map(({ name }) => name).filter((name) => !topic.mirror?.copiedConfigs.includes(name));
  return (
    <div class="actions">
      {names.length > 0 && (
        <Action label="Configure" needs="configureTopic">
          <ConfigureDialog topic={topic} names={names} />
        </Action>
      )}
      {topic.mirror === undefined && (
        <Action label="Empty" needs="deleteTopic">
          <EmptyDialog topic={topic} />
        </Action>
      )}
      <Action label="Delete" needs="deleteTopic">
        <DeleteDialog topic={topic} />
      </Action>
    </div>
  );
}

/** Reads what emptying or deleting a topic would destroy. */
function useDestruction(topic: TopicDetails, preview: "empty-preview" | "delete-preview") {
  const { value, failure, recheck, path, query } = usePresentTopic(topic);
  const loss = useJobLoss(`${path}/${preview}`);
  return {
    path,
    query,
    partitions: counted((value ?? topic).partitionCount, "partition"),
    isKnown: value !== undefined && loss.isKnown,
    notice: failure === undefined ? loss.notice : <FormError message={failure} />,
    recheck: () =>
      Promise.all([
        recheck((shown, now) => (shown.partitionCount === now.partitionCount ? null : "The partitions have changed.")),
        loss.recheck(),
      ]),
  };
}

function EmptyDialog({ topic }: { topic: TopicDetails }) {
  const { path, query, partitions, isKnown, notice, recheck } = useDestruction(topic, "empty-preview");
  const run = async () => {
    await recheck();
    await requestJson(`${path}/records`, { method: "DELETE", query });
    return { message: `Emptied topic ${topic.name}.` };
  };
  return (
    <ActionDialog
      title="Empty topic"
      subject={topic.name}
      consequence={
        `This permanently deletes all records in ${partitions}, including those that ` +
        "consumers have not read. The topic and its settings remain, and new records continue at the current offsets."
      }
      confirmLabel="Delete all records"
      isDestructive
      requiresSubject
      isReady={isKnown}
      run={run}
    >
      {notice}
    </ActionDialog>
  );
}

function DeleteDialog({ topic }: { topic: TopicDetails }) {
  const { path, query, partitions, isKnown, notice, recheck } = useDestruction(topic, "delete-preview");
  const run = async () => {
    await recheck();
    await requestJson(path, { method: "DELETE", query });
    return { message: `Deleted topic ${topic.name}.`, path: ["topics"] };
  };
  return (
    <ActionDialog
      title="Delete topic"
      subject={topic.name}
      consequence={
        `This permanently deletes the topic with its ${partitions}, all of its records, its ` +
        "settings and the offsets that groups have committed for it. " +
        (topic.mirror
          ? "If the source has it, a running mirror copies it again."
          : "A running client may create it again automatically.")
      }
      confirmLabel="Delete topic"
      isDestructive
      requiresSubject
      isReady={isKnown}
      run={run}
    >
      {notice}
    </ActionDialog>
  );
}
