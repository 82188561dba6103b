import { type ConfirmFlags, confirm } from "./confirm.ts";
import type { JsonFlag, Output } from "./output.ts";
import { type Columns, table } from "./table.ts";

export const DRY_RUN = "Dry run: nothing was changed.";

const PAST_TENSE = { Abort: "aborted", Delete: "deleted", Discard: "discarded", Expire: "expired" } as const;

export interface DestructiveChange<Item> {
  readonly verb: keyof typeof PAST_TENSE;
  /** The object of the verb in the question and in the summary, such as "3 ACLs". */
  readonly what: string;
  /** What the change affects. With `--json`, each is printed with a `result` such as `deleted` or `wouldDelete`. */
  readonly items: readonly Item[];
  readonly columns: Columns<Item>;
  apply(): Promise<void>;
}

/** Shows what a change affects, and applies it unless this is a dry run or the user declines. */
export async function previewAndApply<Item extends object>(
  change: DestructiveChange<Item>,
  flags: ConfirmFlags & JsonFlag,
  output: Output,
): Promise<number> {
  const { verb, what, items, columns } = change;
  if (!flags.json) for (const line of table(items, columns)) output.line(line);
  if (!flags.dryRun) {
    output.flush?.();
    await confirm(`${verb} ${what}?`, flags);
    await change.apply();
  }
  const result = flags.dryRun ? `would${verb}` : PAST_TENSE[verb];
  if (flags.json) for (const item of items) output.json({ ...item, result });
  else output.line(flags.dryRun ? DRY_RUN : `${result} ${what}`);
  return 0;
}
