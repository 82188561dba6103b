import type { ComparedPart, Comparison, ComparisonEntry } from "@chronik/client";
import { type Address, counted, formatAddress } from "@chronik/common";

/** Per part, so that many differences in one part do not hide those in another. */
const ENTRIES_MAX = 10;

const NOUNS: Readonly<Record<ComparedPart, string>> = {
  topics: "topic",
  configs: "topic configuration",
  acls: "ACL",
  users: "user",
  quotas: "quota",
  groups: "group offset",
  schemas: "schema item",
  records: "record",
};

/** Formats a comparison, with the verdict on the last line. */
export function comparisonLines(
  comparison: Comparison,
  servers: Readonly<Record<"first" | "other", readonly Address[]>>,
): string[] {
  const { compared, skipped, differences, unchecked, notes } = comparison;
  const counts = Object.entries(compared).map(([part, count]) => counted(count, NOUNS[part as ComparedPart]));
  return [
    `first cluster: ${servers.first.map(formatAddress).join(",")}`,
    `other cluster: ${servers.other.map(formatAddress).join(",")}`,
    `compared: ${counts.join(", ")}`,
    ...(skipped.length === 0 ? [] : [`skipped: ${skipped.join(", ")}`]),
    ...section("Notes:", notes),
    ...section("Differences:", differences),
    ...section("NOT CHECKED:", unchecked),
    "",
    verdictOf(comparison),
  ];
}

function section(title: string, entries: readonly ComparisonEntry[]): string[] {
  const lines = [...Map.groupBy(entries, ({ part }) => part)].flatMap(([part, own]) => [
    ...own.slice(0, ENTRIES_MAX).map(({ subject, message }) => {
      return `  ${subject === part || part === "all" ? "" : `${part}: `}${subject}: ${message}`;
    }),
    ...(own.length > ENTRIES_MAX ? [`  ${part}: and ${own.length - ENTRIES_MAX} more, which --json lists`] : []),
  ]);
  return lines.length === 0 ? [] : ["", title, ...lines];
}

function verdictOf({ agrees, differences, unchecked }: Comparison): string {
  if (agrees) return "the clusters agree";
  const gaps = `${counted(unchecked.length, "item")} could not be checked`;
  if (differences.length > 0) {
    return `the clusters differ: ${counted(differences.length, "difference")}${unchecked.length > 0 ? `, and ${gaps}` : ""}`;
  }
  if (unchecked[0]!.part === "all") return "the comparison is incomplete: there is nothing to compare";
  return `the comparison is incomplete: ${gaps}; fix the cause, or leave it out with --skip or --topic`;
}
