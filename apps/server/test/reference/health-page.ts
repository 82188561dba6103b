import { FINDING_DEFINITIONS, type FindingDefinition } from "@chronik/broker/internal";
import { CLIENT_FINDING_DEFINITIONS } from "@chronik/client";
import { withGeneratedPart, wrap } from "./markdown.ts";

const DEFINITIONS: Readonly<Record<string, FindingDefinition>> = {
  ...CLIENT_FINDING_DEFINITIONS,
  ...FINDING_DEFINITIONS,
};

/** Returns the page with its lists of findings brought up to date. */
export function healthPage(current: string): string {
  let text = current;
  for (const [group, entries] of Map.groupBy(Object.entries(DEFINITIONS), ([, { group }]) => group)) {
    const items = entries.map(([kind, definition]) => findingItem(kind, definition));
    text = withGeneratedPart(text, `${group} findings`, items.join("\n"));
  }
  return text;
}

function findingItem(kind: string, { severity, meaning, remedy }: FindingDefinition): string {
  const [label, condition] =
    typeof severity === "string" ? [severity, ""] : ["note or problem", `It is a problem if ${severity.problemIf}.`];
  return wrap(`- \`${kind}\` (${label}): ${meaning} ${condition} *Remedy:* ${remedy}`);
}
