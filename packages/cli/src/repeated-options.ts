import type { Command, Option } from "commander";
import { isDestructive } from "./command-traits.ts";
import { note } from "./note.ts";

/** Whether an option collects its values. Such an option has a list as its default, or is variadic. */
export function isRepeatable(option: Option): boolean {
  return option.variadic || Array.isArray(option.defaultValue);
}

/**
 * Reports a single-valued option that is given twice with different values, or together with its negation. The messages
 * omit the values, which may be passwords.
 *
 * A destructive command fails. Any other warns and uses the last value, because aliases and wrappers append options to
 * replace their own defaults.
 */
export function checkRepeatedOptions(command: Command, exempt: readonly Option[]): void {
  const rejects = isDestructive(command);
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
      if (rejects) command.error(`error: ${problem}; remove one of them`);
      else note(`${problem}; using the last one`);
    });
  }
}
