import { clipped } from "../service/report/text.ts";
import type { Item } from "./items.ts";
import { digestOf, groupsOf } from "./model.ts";
import type { Rule } from "./rule.ts";

const TEXT_MAX = 300;

/** Describes the first idempotency key that was sent with requests that differ in their compared fields. */
export function reusedKeyOf(items: readonly Item[], rule: Rule): string | undefined {
  const keyed = items.filter(({ idempotency }) => idempotency !== undefined);
  for (const [key, own] of Map.groupBy(keyed, ({ idempotency }) => idempotency!.key)) {
    const [first, ...others] = Map.groupBy(own, ({ idempotency }) => idempotency!.operation).values();
    const other = others.find((each) => digestOf(each, rule) !== digestOf(first!, rule));
    if (other === undefined) continue;
    const textOf = (list: readonly Item[]) => {
      const texts = [...groupsOf(list, rule).keys()];
      return `  ${list.length > 1 ? `a batch of ${list.length}: ` : ""}${clipped(texts.join(", "), TEXT_MAX)}`;
    };
    return [
      `The idempotency key ${key} was sent with different requests. A real API drops or rejects the second:`,
      textOf(first!),
      textOf(other),
    ].join("\n");
  }
  return undefined;
}
