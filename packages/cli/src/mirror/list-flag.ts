import { UsageError } from "@chronik/common";

/** The value of a repeatable option that empties the mirror's list. */
export const NONE = "none";

/** Returns the list that a repeatable option asks for, or null if the option is not given. */
export function requestedList(flag: string, values: readonly string[]): readonly string[] | null {
  if (!values.includes(NONE)) return values.length === 0 ? null : values;
  if (values.every((value) => value === NONE)) return [];
  throw new UsageError(`${flag} ${NONE} contradicts the other values of ${flag}; remove one or the other`);
}
