import type { SubjectDetails } from "../../api.ts";
import { Select } from "../actions/select.tsx";
import { linkTo, pathSegment, type Query, queryText } from "../address.ts";
import { counted } from "../format.ts";
import { useLive } from "../live.ts";
import { goTo } from "../navigation.ts";
import { Loaded } from "../parts/notice.tsx";
import { Untrusted } from "../parts/text.tsx";
import { SCHEMA_TYPES } from "../schema-types.ts";
import { visibleLines } from "../text.ts";

export function SubjectView({ subject, query }: { subject: string; query: Query }) {
  const { version, compare = "" } = query;
  const details = useLive<SubjectDetails>(`subjects/${pathSegment(subject)}${queryText({ version, compare })}`);
  return (
    <>
      <div class="title">
        <h1>
          <Untrusted text={subject} />
        </h1>
        <p class="muted">{details.data === undefined ? "\u00a0" : summaryOf(details.data)}</p>
      </div>
      <Loaded of={details}>{(data) => <Version details={data} compare={compare} />}</Loaded>
    </>
  );
}

function summaryOf({ versions, compatibility }: SubjectDetails): string {
  return counted(versions.length, "version") + (compatibility === null ? "" : `, compatibility ${compatibility}`);
}

function Version({ details, compare }: { details: SubjectDetails; compare: string }) {
  const { subject, versions, id, type, references, schema, diff } = details;
  const version = String(details.version);
  const options = versions.map((each) => [String(each), String(each)] as const).reverse();
  const show = (changes: Query) => goTo(["schemas", subject], { version, compare, ...changes });
  return (
    <div class="subject">
      <div class="tools">
        <Select
          label="Version"
          value={version}
          options={options}
          onChange={(chosen) => show({ version: chosen, ...(chosen === compare && { compare: "" }) })}
        />
        {versions.length > 1 && (
          <Select
            label="Changes since"
            value={compare}
            options={[["", "none"], ...options.filter(([each]) => each !== version)]}
            onChange={(chosen) => show({ compare: chosen })}
          />
        )}
        <span class="muted">
          {SCHEMA_TYPES[type]}, schema id {id}
        </span>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the region scrolls, so it must be keyboard-focusable */}
      <section class="content" tabIndex={0} aria-label={diff === null ? "Schema" : "Schema changes"}>
        <pre>{diff === null ? visibleLines(schema) : diff.map(diffLine)}</pre>
      </section>
      {references.length > 0 && (
        <section>
          <h2>References</h2>
          <ul>
            {references.map((reference) => (
              <li key={reference.name}>
                <Untrusted text={reference.name} />:{" "}
                <a href={linkTo(["schemas", reference.subject], { version: String(reference.version) })}>
                  <Untrusted text={reference.subject} />, version {reference.version}
                </a>
              </li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

/** The sign is part of the text, so that color is not the only cue. */
function diffLine({ kind, text }: NonNullable<SubjectDetails["diff"]>[number], index: number) {
  const line = visibleLines(text);
  if (kind === "same") return `  ${line}\n`;
  return kind === "added" ? <ins key={index}>{`+ ${line}\n`}</ins> : <del key={index}>{`- ${line}\n`}</del>;
}
