/** The compatibility level and the mode, which a subject inherits from the registry unless it has its own. */
import { type Output, printOutcome } from "../output.ts";
import { withRegistry } from "./open-registry.ts";
import type { SchemaFlags } from "./schema-commands.ts";

export interface SettingFlags extends SchemaFlags {
  readonly set?: string;
  readonly reset?: true;
  readonly force?: true;
}

/** `chronik schemas compatibility`. */
export function compatibilityCommand(
  subject: string | undefined,
  flags: SettingFlags,
  output: Output,
): Promise<number> {
  return withRegistry(flags, async ({ client }) => {
    if (flags.set) await client.setCompatibility(subject ?? null, flags.set);
    else if (flags.reset) await client.resetCompatibility(subject ?? null);
    return printSetting("compatibility", subject ?? null, (each) => client.compatibility(each), flags, output);
  });
}

/** `chronik schemas mode`. */
export function modeCommand(subject: string | undefined, flags: SettingFlags, output: Output): Promise<number> {
  return withRegistry(flags, async ({ client }) => {
    // The registry's own mode cannot be removed.
    const mode = flags.set ?? (subject === undefined ? "READWRITE" : null);
    if (flags.set || flags.reset) await client.setMode(subject ?? null, mode, { force: flags.force ?? false });
    return printSetting("mode", subject ?? null, (each) => client.mode(each), flags, output);
  });
}

async function printSetting(
  name: string,
  subject: string | null,
  read: (subject: string | null) => Promise<string | null>,
  flags: SettingFlags,
  output: Output,
): Promise<number> {
  const own = await read(subject);
  const inherited = own === null;
  const value = own ?? (await read(null));
  const text = `${name} of ${subject ?? "the registry"}: ${value}${inherited ? " (the registry's default)" : ""}`;
  printOutcome(output, flags, text, { subject, [name]: value, inherited });
  return 0;
}
