import { useEffect, useState } from "preact/hooks";
import type { GroupDetails, NewOffsets, ResetPreview } from "../../api.ts";
import { pathSegment } from "../address.ts";
import { count, counted } from "../format.ts";
import { FormError } from "../parts/form-error.tsx";
import { Untrusted } from "../parts/text.tsx";
import { asRequestError, requestJson } from "../request.ts";
import { visible } from "../text.ts";
import { Action, ActionDialog } from "./dialog.tsx";
import { useJobLoss } from "./job-loss.tsx";
import { inLocalTime, targetOf } from "./reset-target.ts";
import { Select } from "./select.tsx";

type Offsets = ResetPreview["offsets"];

const POSITIONS = [
  ["start", "Earliest"],
  ["end", "Latest"],
  ["time", "A time"],
  ["offset", "An offset"],
] as const;
const PREVIEW_ROWS_MAX = 500;
const CONSUMER_TERMS = { offsets: "committed offsets", head: "Committed", reset: "auto.offset.reset" };
const SHARE_TERMS = {
  offsets: "start offsets, acknowledgements and delivery counts",
  head: "Start",
  reset: "share.auto.offset.reset",
};

function termsOf({ type }: GroupDetails): typeof CONSUMER_TERMS {
  return type === "share" ? SHARE_TERMS : CONSUMER_TERMS;
}

export function GroupActions({ group }: { group: GroupDetails }) {
  const path = `groups/${pathSegment(group.groupId)}`;
  return (
    <div class="actions">
      {group.offsets.length > 0 && (
        <Action label="Reset offsets" needs="resetGroup">
          <ResetDialog group={group} path={path} />
        </Action>
      )}
      <Action label="Delete" needs="deleteGroup">
        <DeleteDialog group={group} path={path} />
      </Action>
    </div>
  );
}

function DeleteDialog({ group, path }: { group: GroupDetails; path: string }) {
  const { groupId, members } = group;
  const terms = termsOf(group);
  const loss = useJobLoss(`${path}/delete-preview`);
  const remove = async () => {
    await loss.recheck();
    await requestJson(path, { method: "DELETE" });
    return { message: `Deleted group ${groupId}.`, path: ["groups"] };
  };
  return (
    <ActionDialog
      title="Delete group"
      subject={groupId}
      consequence={
        members.length > 0
          ? `The group has ${counted(members.length, "active member")}. Stop its consumers before you delete it.`
          : `This permanently deletes the group's ${terms.offsets}. A consumer that joins it later starts ` +
            `according to ${terms.reset}, so it may skip records or read them again.`
      }
      confirmLabel="Delete group"
      isDestructive
      isReady={members.length === 0 && loss.isKnown}
      run={remove}
    >
      {loss.notice}
    </ActionDialog>
  );
}

function ResetDialog({ group, path }: { group: GroupDetails; path: string }) {
  const { groupId, offsets } = group;
  const terms = termsOf(group);
  const [topic, setTopic] = useState("");
  const [position, setPosition] = useState("start");
  // Undefined until the viewer has used the field.
  const [given, setGiven] = useState<string>();
  const { to, problem } = targetOf(position, given);
  const preview = usePreview(path, topic, to, group);
  const topics = [...new Set(offsets.map((each) => each.topic))];
  // Commits exactly what the viewer has seen, even if the log has grown since.
  const run = async () => {
    const body: NewOffsets = { offsets: preview.offsets! };
    await requestJson(`${path}/offsets`, { method: "PATCH", body });
    return { message: `Reset ${counted(body.offsets.length, "offset")} of group ${groupId}.` };
  };
  const onInput = (event: { currentTarget: HTMLInputElement }) => setGiven(event.currentTarget.value);
  const choose = (chosen: string) => {
    setPosition(chosen);
    setGiven(undefined);
  };
  return (
    <ActionDialog
      title="Reset offsets of group"
      subject={groupId}
      consequence={`This replaces the ${terms.offsets}. ${preview.effect ? effectOf(preview.effect) : ""}`}
      confirmLabel="Reset offsets"
      isDestructive
      isReady={preview.offsets !== undefined}
      run={run}
    >
      <div class="pair">
        <Select
          label="Topic"
          value={topic}
          options={[["", "All topics"], ...topics.map((name) => [name, name] as const)]}
          onChange={setTopic}
        />
        <Select label="Reset to" value={position} options={POSITIONS} onChange={choose} />
      </div>
      {position === "time" && (
        <label>
          Local time ({Intl.DateTimeFormat().resolvedOptions().timeZone})
          {/* An incomplete time causes no input event. */}
          <input type="datetime-local" step={1} aria-invalid={problem !== null} onInput={onInput} onBlur={onInput} />
        </label>
      )}
      {position === "offset" && (
        <label>
          Offset
          <input inputMode="numeric" aria-invalid={problem !== null} onInput={onInput} />
        </label>
      )}
      <FormError message={problem ?? (preview.failure && inLocalTime(preview.failure, to))} />
      {to !== null && preview.offsets === undefined && preview.failure === undefined && (
        <p role="status">Loading the preview…</p>
      )}
      {preview.notes?.map((sentence) => (
        <p key={sentence} role="status">
          Note: {visible(inLocalTime(sentence, to))}.
        </p>
      ))}
      {preview.offsets !== undefined && <PreviewTable offsets={preview.offsets} head={terms.head} />}
    </ActionDialog>
  );
}

interface Preview extends Partial<ResetPreview> {
  readonly failure?: string;
}

/**
 * Fetches the preview, and never returns that of an earlier choice.
 *
 * A change of the group's members or offsets fetches it again. A group with members cannot be reset.
 */
function usePreview(path: string, topic: string, to: string | null, { members, offsets }: GroupDetails): Preview {
  const positions = members.length > 0 ? null : offsets.map(({ committed }) => committed);
  const key = JSON.stringify([topic, to, members.length, positions]);
  const [known, setKnown] = useState<Preview & { readonly key?: string }>({});
  useEffect(() => {
    if (to === null) return;
    const abort = new AbortController();
    requestJson<ResetPreview>(`${path}/reset-preview`, { query: { topic, to }, signal: abort.signal }).then(
      (preview) => setKnown({ key, ...preview }),
      (error) => abort.signal.aborted || setKnown({ key, failure: asRequestError(error).message }),
    );
    return () => abort.abort();
  }, [key]);
  return known.key === key ? known : {};
}

function effectOf({ repeated, skipped }: ResetPreview["effect"]): string {
  const effects = [
    repeated > 0 && `read up to ${counted(repeated, "record")} again`,
    skipped > 0 && `skip up to ${counted(skipped, "record")}`,
  ].filter(Boolean);
  return effects.length === 0 ? "No record is skipped or read again." : `Consumers will ${effects.join(" and ")}.`;
}

function PreviewTable({ offsets, head }: { offsets: Offsets; head: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it
    <section class="preview" aria-label="Preview" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">Partition</th>
            <th scope="col" class="number">
              {head}
            </th>
            <th scope="col" class="number">
              New offset
            </th>
          </tr>
        </thead>
        <tbody>
          {offsets.slice(0, PREVIEW_ROWS_MAX).map(({ topic, partition, committed, offset }) => (
            <tr key={`${topic}-${partition}`}>
              <td>
                <Untrusted text={`${topic}-${partition}`} />
              </td>
              <td class="number">{committed === null ? "none" : count(committed)}</td>
              <td class="number">{count(offset)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {offsets.length > PREVIEW_ROWS_MAX && (
        <p class="muted">and {counted(offsets.length - PREVIEW_ROWS_MAX, "more partition")}</p>
      )}
    </section>
  );
}
