/** The built server, for tools that must measure or test what is published. */
import { fileURLToPath } from "node:url";
import type * as Server from "../apps/server/src/index.ts";

const DIST = new URL("../apps/server/dist/", import.meta.url);

/** Path of the `chronik` command. */
export const CHRONIK = fileURLToPath(new URL("chronik.js", DIST));

export function importServer(): Promise<typeof Server> {
  return import(new URL("index.js", DIST).href);
}
