import { ServerError } from "@chronik/common";
import { expect, it } from "vitest";
import { readConfig } from "../config/load.ts";
import { configSourcesOf, type StartFlags } from "./flags.ts";
import { exitCodeOf } from "./process-output.ts";

it.each<[Partial<StartFlags>, NodeJS.ProcessEnv, number]>([
  [{ port: "abc" }, {}, 2],
  [{ nodeId: "x", nodes: "0" }, {}, 2],
  [{ override: ["num.partitions"] }, {}, 2],
  [{}, { KAFKA_NUM_PARTITIONS: "x" }, 1],
])("start with %j and %j exits with code %i", (flags, environment, code) => {
  const sources = configSourcesOf({ override: [], logFormat: "text", logLevel: "info", ...flags });
  const { problems } = readConfig({ ...sources, environment });
  expect(problems).not.toEqual([]);
  expect(exitCodeOf(new ServerError("INVALID_CONFIGURATION", problems.join("\n")))).toBe(code);
});
