import type { Command, Option } from "commander";
import { note } from "./note.ts";

/** Whether an option collects its values. Such an option has a list as its default, or is variadic. */
export function isRepeatable(option: Option): boolean {
  return option.variadic || Array.isArray(option.defaultValue);
}

/**
 * Rejects a single-valued option that is given twice with different values, or together with its negation. Commander
 * would keep the last one. The messages omit the values, which may be passwords.
 *
 * Commands that take a node's settings only warn. There, as with `--override`, wrappers append options to replace their
 * own defaults.
 */
export function checkRepeatedOptions(command: Command, exempt: readonly Option[]): void {
  const allowsOverrides = command.options.some(({ long }) => long === "--override");
  const given = new Map<string, { readonly option: Option; readonly text: unknown }>();
  for (const option of command.options.filter((each) => !isRepeatable(each) && !exempt.includes(each))) {
    command.on(`option:${option.name()}`, (text: unknown) => {
      const earlier = given.get(option.attributeName());
      given.set(option.attributeName(), { option, text });
      if (earlier === undefined || (earlier.option === option && earlier.text === text)) return;
      const problem =
        earlier.option === option
          ? `${option.long} is given more than once, with different values`
          : `${option.long} contradicts ${earlier.option.long}`;
      if (allowsOverrides) note(`${problem}; using the last one`);
      else command.error(`error: ${problem}; remove one of them`);
    });
  }
}
