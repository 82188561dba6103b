import type { Command } from "./arguments.ts";

/** Returns the source of a `node:test` file that does what the command does, in the same working directory. */
export function testFileOf({ processes, inputFiles, postgres, options }: Command, hasRequests: boolean): string {
  const setupFile = postgres?.setupFile;
  const defaults = hasRequests ? `, ${literal({ to: Object.keys(processes)[0] })}` : "";
  const database = setupFile === undefined ? "{}" : `{ setup: readFileSync(${literal(setupFile)}, "utf8") }`;
  return [
    'import { readInput, simulateAndCompare } from "@chronik/simulator";',
    ...(setupFile === undefined ? [] : ['import { readFileSync } from "node:fs";']),
    'import { test } from "node:test";',
    "",
    'test("faults do not change the result", async ({ signal }) => {',
    "  await simulateAndCompare({",
    `    ...readInput(${literal(inputFiles.length === 1 ? inputFiles[0] : inputFiles)}${defaults}),`,
    "    processes: {",
    ...Object.entries(processes).map((entry) => `      ${property(entry)},`),
    "    },",
    ...(postgres === undefined ? [] : [`    postgres: ${database},`]),
    ...Object.entries(options).map((entry) => `    ${property(entry)},`),
    "    signal,",
    "  });",
    "});",
  ].join("\n");
}

function literal(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  return `{ ${Object.entries(value).map(property).join(", ")} }`;
}

function property([name, value]: [string, unknown]): string {
  return `${/^[a-z_]\w*$/i.test(name) ? name : JSON.stringify(name)}: ${literal(value)}`;
}
