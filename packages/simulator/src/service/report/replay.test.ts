import { execFileSync } from "node:child_process";
import { describe, expect, test, vi } from "vitest";
import type { Fault } from "../fault-plan.ts";
import { replayOf, selectFaults, variablesOf } from "./replay.ts";
import { commandOf, currentInvocation } from "./replay-command.ts";

describe("variables", () => {
  test.each([undefined, [], [2, 5]])("select the faults %j", (faultIds) => {
    expect(replayOf(variablesOf({ seed: 17, faultIds }))).toEqual({ seed: 17, faultIds });
  });

  test("count as unset if they are empty", () => {
    expect(replayOf({ SIMULATION_SEED: "", SIMULATION_FAULTS: "" })).toBeUndefined();
  });

  test.each([
    ["0", "", "SIMULATION_SEED must be a positive integer, but is '0'"],
    ["1e3", "", "SIMULATION_SEED must be a positive integer"],
    ["99999999999999999999", "", "SIMULATION_SEED must be a positive integer"],
    ["1", "2;5", "SIMULATION_FAULTS must be fault ids, such as 2,5, or none, but is '2;5'"],
    ["", "2", "set SIMULATION_SEED too"],
  ])("reject the seed %j with the faults %j", (seed, faults, message) => {
    expect(() => replayOf({ SIMULATION_SEED: seed, SIMULATION_FAULTS: faults })).toThrow(message);
  });

  test("must name faults of the seed", () => {
    const plan = [{ id: 1 }, { id: 2 }] as Fault[];
    expect(selectFaults(plan, { seed: 17, faultIds: [2] })).toEqual([{ id: 2 }]);
    expect(() => selectFaults(plan, { seed: 17, faultIds: [3] })).toThrow("the faults of seed 17 are: 1, 2");
  });
});

describe("the command", () => {
  const variables = variablesOf({ seed: 17, faultIds: [2, 5] });

  test("selects this test (and no other)", () => {
    vi.stubEnv("npm_lifecycle_script", "tsc -c other && vitest run --config slow.config.ts");
    expect(currentInvocation().words).toEqual([
      "npx",
      "vitest",
      "run",
      "--config",
      "slow.config.ts",
      expect.stringMatching(/report\/replay\.test\.ts$/),
      "-t",
      "the command.+selects this test .and no other.$",
    ]);
  });

  test.skipIf(process.platform === "win32")("passes its words and variables through a POSIX shell", () => {
    const script = "console.log(process.env.SIMULATION_FAULTS, process.cwd(), process.argv[1])";
    const command = commandOf({ words: [process.execPath, "-e", script, "it's $HOME"], directory: "/" }, variables);
    expect(execFileSync("sh", ["-c", command], { encoding: "utf8" })).toBe("2,5 / it's $HOME\n");
  });

  test("unsets its variables in PowerShell", () => {
    expect(commandOf({ words: ["npx", "jest", "-t", "it's $x", "test/a.js"] }, variables, "win32")).toBe(
      "$env:SIMULATION_SEED='17'; $env:SIMULATION_FAULTS='2,5'; npx jest -t 'it''s $x' test/a.js; " +
        "Remove-Item Env:SIMULATION_*",
    );
  });
});
