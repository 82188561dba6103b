import { whyValueIgnored } from "@chronik/broker/internal";
import { type Setting, visible } from "@chronik/common";

/** Returns a warning for each value that has no effect although a client could notice. */
export function ignoredValueWarnings(settings: readonly (readonly [name: string, setting: Setting])[]): string[] {
  return settings.flatMap(([name, { value, origin }]) => {
    const reason = whyValueIgnored(name, value);
    return reason === undefined ? [] : `${origin}: ${name}=${visible(value.trim())} has no effect: ${reason}`;
  });
}
