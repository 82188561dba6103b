/** Loads the client commands on first use. Their bundle is in the same directory as the main one. */
export function loadClientCommands(): Promise<typeof import("./client-commands.ts")> {
  return import(new URL("./client-commands.js", import.meta.url).href);
}
