import { type ExitStatus, run } from "./run-command.ts";

type ClientCommands = typeof import("./client-commands.ts");

/** Loads the client commands on first use. Their bundle is in the same directory as the main one. */
export function loadClientCommands(): Promise<ClientCommands> {
  return import(new URL("./client-commands.js", import.meta.url).href);
}

/** Returns a commander action that loads a command and calls it with the arguments, the flags and the output. */
export function lazyAction(name: Exclude<keyof ClientCommands, "readClusterNames">) {
  return (...values: unknown[]): Promise<never> =>
    run(async (output) => {
      const command = (await loadClientCommands())[name] as (...values: unknown[]) => Promise<ExitStatus>;
      // The last value from commander is its own Command object.
      return command(...values.slice(0, -1), output);
    });
}
