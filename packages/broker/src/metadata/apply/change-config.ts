import { splitList } from "../../config/index.ts";
import type { ConfigChange } from "../command.ts";

/**
 * Applies a change to `configs`. Returns null, or the reason why it is invalid.
 *
 * @param listDefault The default of a list configuration; undefined for other types.
 */
export function changeConfig(
  configs: Map<string, string>,
  { name, operation, value }: ConfigChange,
  listDefault: string | undefined,
): string | null {
  if (operation === "delete") configs.delete(name);
  else if (operation === "set") configs.set(name, value);
  else {
    if (listDefault === undefined) return `${name} is not a list: append and subtract are not allowed`;
    const present = splitList(configs.get(name) ?? listDefault);
    const given = splitList(value);
    const items = operation === "append" ? [...present, ...given] : present.filter((item) => !given.includes(item));
    configs.set(name, [...new Set(items)].join(","));
  }
  return null;
}

export function isSameConfigs(one: ReadonlyMap<string, string>, other: ReadonlyMap<string, string>): boolean {
  return one.size === other.size && [...one].every(([name, value]) => other.get(name) === value);
}
