// Loads the server's build with the types of its sources, so that the type check needs no build.
import { createRequire } from "node:module";

type Server = typeof import("../../src/index.ts");

export const importBuild = (): Promise<Server> => import(new URL("../../dist/index.js", import.meta.url).href);

export const requireBuild = (): Server => createRequire(import.meta.url)("../../dist/index.cjs");
