/** @module-tag repository */

// The reference page is a snapshot of the commands. `npm run verify reference -- --update` updates it.
import type { Command, Option } from "commander";
import { expect, test } from "vitest";
import { createProgram } from "../src/program.ts";
import { SCENARIO_DETAILS, type ScenarioName } from "../src/scenario-details.ts";

const COLUMNS = 120;

const INTRODUCTION = `# chronik-chaos reference

<!-- Generated from the code by \`npm run verify reference -- --update\`. Do not edit. -->

Each scenario is a command, as in \`chronik-chaos soak\`, whose \`--help\` prints the same text as this page. For the steps
and the cluster file, see [Test a cluster with chronik-chaos](../testing/chaos.md).`;

test("the reference matches the help of every scenario", async () => {
  await expect(referencePage(createProgram().commands)).toMatchFileSnapshot("../../../docs/reference/chaos-cli.md");
});

test("the help of a scenario says what it checks, and the list of scenarios does not", () => {
  const program = createProgram();
  const help = program.commands.find((command) => command.name() === "cold")!.helpInformation();
  expect(help.replace(/\s+/g, " ")).toContain("the committed offset must survive");
  expect(program.helpInformation()).not.toContain("committed offset");
});

function referencePage(scenarios: readonly Command[]): string {
  const lists = scenarios.map(optionsOf);
  const common = lists[0]!.filter((item) => lists.every((list) => list.includes(item)));
  const rows = scenarios.map((scenario, index) => {
    const isPortable = lists[index]!.some((item) => item.startsWith("- `--cluster"));
    return `| [\`${scenario.name()}\`](#${scenario.name()}) | ${scenario.summary()} | ${isPortable ? "yes" : "no"} |`;
  });
  const sections = scenarios.flatMap((scenario, index) => [
    `### ${scenario.name()}`,
    `${scenario.summary()}.`,
    SCENARIO_DETAILS[scenario.name() as ScenarioName].trim(),
    lists[index]!.filter((item) => !common.includes(item)).join("\n"),
  ]);
  const table = ["| Scenario | What it does | With `--cluster` |", "|---|---|---|", ...rows].join("\n");
  const blocks = [INTRODUCTION, table, "## Options of every scenario", common.join("\n"), "## Scenarios", ...sections];
  return `${blocks.join("\n\n")}\n`;
}

/** Returns a list item for each option that the help shows. */
function optionsOf(scenario: Command): string[] {
  const help = scenario.createHelp();
  const format = (option: Option): string => wrap(`- \`${option.flags}\`: ${help.optionDescription(option)}`);
  return scenario.options.filter(({ hidden }) => !hidden).map(format);
}

function wrap(item: string): string {
  const fitting = new RegExp(`\\S.{0,${COLUMNS - 3}}(?= |$)`, "g");
  return item.match(fitting)!.join("\n  ");
}
