/** Describes what a comparison that has passed does not show. */
import { counted } from "@chronik/common";
import type { Reporter } from "../service/report/reporter.ts";
import type { Comparison } from "./comparison.ts";

export function seedWarningsOf({ failedStatuses, inconclusive }: Comparison, reporter: Reporter): string[] {
  const warnings = [...inconclusive].map((seed) => {
    const statuses = failedStatuses.get(seed) ?? [];
    const counts =
      statuses.length === 0 ? "" : ` ${counted(statuses.length, "request")} failed (${countsOf(statuses)}).`;
    return (
      `Seed ${seed} is inconclusive and not counted, because too many of its requests failed, or serial ids that the ` +
      `input names shifted.${counts} Replay it with: ${reporter.replayCommand(seed)}`
    );
  });
  const rejections = [...failedStatuses]
    .map(([seed, statuses]) => ({
      seed,
      statuses: statuses.filter((each) => each !== null && each >= 400 && each < 500),
    }))
    .filter(({ statuses }) => statuses.length > 0);
  if (rejections.length === 0) return warnings;
  const all = rejections.flatMap(({ statuses }) => statuses);
  return [
    ...warnings,
    `Warning: ${counted(all.length, "request")} in ${counted(rejections.length, "seed")} got a 4xx status that differs ` +
      `from the status without faults (${countsOf(all)}). That is correct after an earlier request has failed, but may ` +
      `also mean that the service has lost state. Replay the first with: ${reporter.replayCommand(rejections[0]!.seed)}`,
  ];
}

function countsOf(statuses: readonly (number | null)[]): string {
  const groups = Map.groupBy(statuses, (status) => (status === null ? "no response" : `status ${status}`));
  return [...groups].map(([status, { length }]) => `${length} with ${status}`).join(", ");
}
