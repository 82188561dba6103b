import { type ConfigDefinition, GROUP_CONFIGS, NODE_CONFIGS, TOPIC_CONFIGS } from "@chronik/broker/internal";
import { withGeneratedPart, wrap } from "./markdown.ts";

type Definitions = Readonly<Record<string, ConfigDefinition<unknown>>>;

/** Returns the page with its generated lists brought up to date. */
export function configurationPage(current: string): string {
  return fill(fill(fill(current, "node", NODE_CONFIGS), "topic", TOPIC_CONFIGS), "group", GROUP_CONFIGS);
}

function fill(page: string, kind: string, definitions: Definitions): string {
  return withGeneratedPart(page, `${kind} configurations`, list(definitions));
}

function list(definitions: Definitions): string {
  const sorted = Object.entries(definitions).sort(([a], [b]) => (a < b ? -1 : 1));
  const items = sorted
    .filter(([, { kept }]) => !kept)
    .map(([name, { default: value, doc }]) => wrap(`- \`${name}\`${defaultText(value)}: ${doc}`));
  const ignored = sorted.filter(([, { kept }]) => kept).map(([name]) => `\`${name}\``);
  return [...items, "", wrap(`These are validated and stored, but have no effect: ${ignored.join(", ")}.`)].join("\n");
}

function defaultText(value: unknown): string {
  if (value === null) return "";
  return value === "" ? " (empty)" : ` (\`${value}\`)`;
}
