import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findCommand } from "@chronik/cli";
import type { Command } from "commander";
import { createProgram } from "../../src/commands/program.ts";
import { commandsOf, inlineCode, type Page } from "./markdown.ts";

/** Where the commands of package.json and of the packages read their flags. */
const SOURCES: Readonly<Record<string, string>> = {
  chaos: "packages/chaos-cli/src/program.ts",
  "chaos:kafka": "tools/compat/chaos/main.ts",
  "chronik-simulate": "packages/simulator/src/compare/arguments.ts",
  clients: "tools/compat/clients/main.ts",
  "clients -- security": "tools/compat/security/main.ts",
  "clients -- import": "tools/compat/import/main.ts",
  "clients -- mirror": "tools/compat/mirror/main.ts",
  "clients -- rollback": "tools/compat/rollback/main.ts",
  "clients -- admin": "tools/compat/admin.ts",
  "clients -- schemas": "tools/compat/schemas/main.ts",
  examples: "tools/docs/examples/main.ts",
  fuzz: "tools/fuzz/requests/main.ts",
  mirror: "packages/verification/src/mirror/scenario/main.ts",
  model: "packages/verification/src/model/flags.ts",
  queue: "tools/compat/queue-seeds.ts",
  producers: "tools/compat/producers/main.ts",
  "raft:bugs": "tools/fuzz/raft/arguments.ts",
  "raft:fuzz": "tools/fuzz/raft/arguments.ts",
  "raft:linearizable": "tools/fuzz/linearizable/main.ts",
  "raft:tla": "tools/fuzz/tla/main.ts",
  reference: "apps/server/test/reference.test.ts",
  registry: "tools/compat/registry/main.ts",
  "release -- check": "tools/release/rehearsal/main.ts",
  "release -- pack": "tools/release/pack.ts",
  "release -- switch-to-npm": "tools/release/switch-to-npm.ts",
  runtimes: "tools/compat/runtimes/main.ts",
  sim: "packages/verification/src/command/flags.ts",
  "sim:bugs": "packages/verification/src/command/flags.ts",
  simulation: "tools/compat/simulation/main.ts",
  site: "site/main.ts",
  surface: "tools/release/surface.ts",
  upgrade: "tools/compat/upgrade/main.ts",
  "wal:bitflip": "packages/verification/src/storage/flags.ts",
  "wal:crash": "packages/verification/src/storage/flags.ts",
  "wal:disk": "tools/fuzz/real-disk/main.ts",
};

/** Knows the commands of the project, and finds those of a page that there are not. */
export class Commands {
  readonly #root: string;
  readonly #chronik = createProgram("0.0.0");
  readonly #scripts: Readonly<Record<string, string>>;

  constructor(root: string) {
    this.#root = root;
    this.#scripts = (JSON.parse(this.#read("package.json")) as { scripts: Record<string, string> }).scripts;
  }

  /** A sentence for each command, or flag, that there is not. */
  unknownOn(page: Page): string[] {
    const problems = commandsOf(page).flatMap((words) => this.#problemsOf(words));
    return [...problems, ...this.#unknownFlags(page)];
  }

  #problemsOf([program, ...words]: readonly string[]): string[] {
    if (program === "chronik") return chronikProblems(this.#chronik, words);
    if (program === "chronik-chaos") return this.#toolProblems("npm run chaos", SOURCES.chaos!, words);
    if (program === "node" && words[0] === SOURCES.site)
      return this.#toolProblems(`node ${SOURCES.site}`, SOURCES.site!, words.slice(1));
    if (program !== "npm") return [];
    const args = words.filter((word) => word !== "-s" && word !== "--silent");
    const behind = args.slice(args.indexOf("--") + 1);
    if (args[0] === "start") return args.includes("--") ? chronikProblems(this.#chronik, behind) : [];
    const isCheck = args[0] === "run" && args[1] === "verify" && args[2] !== undefined;
    if (isCheck) args.splice(1, 1);
    const script = args[0] === "run" ? args[1] : args[0] === "test" ? "test" : undefined;
    if (script === undefined) return [];
    const command = `npm run ${isCheck ? "verify " : ""}${script}`;
    if (!(isCheck ? this.#hasCheck(script) : Object.hasOwn(this.#scripts, script))) return [`there is no ${command}`];
    if (!args.includes("--")) return [];
    if (script === "bench") return this.#benchProblems(behind);
    const ofVerb = SOURCES[`${script} -- ${behind[0]}`];
    if (ofVerb !== undefined) return this.#toolProblems(`${command} -- ${behind[0]}`, ofVerb, behind.slice(1));
    const source = SOURCES[script];
    return source === undefined ? [`${command} takes no arguments`] : this.#toolProblems(command, source, behind);
  }

  #hasCheck(name: string): boolean {
    return new RegExp(`^  "?${name}"?: "`, "m").test(this.#read("scripts/run.ts"));
  }

  #benchProblems([name = "", ...words]: readonly string[]): string[] {
    const file = new RegExp(`\\b${name}"?: \\{[^}]*?file: "(.+?)"`).exec(this.#read("scripts/run.ts"))?.[1];
    return file === undefined
      ? [`there is no benchmark ${name}`]
      : this.#toolProblems(`npm run bench ${name}`, file, words);
  }

  /** Each tool names its flags in its help, and its verbs in its source. */
  #toolProblems(tool: string, file: string, words: readonly string[]): string[] {
    const source = this.#read(file);
    const flags = words.filter((word) => word.startsWith("--") && !new RegExp(`${word}\\b`).test(source));
    const verb = words[0]?.startsWith("-") === false ? [words[0]] : [];
    const unknown = [...verb.filter((word) => !new RegExp(`"${word}"|^ +${word}[: ]`, "m").test(source)), ...flags];
    return unknown.map((word) => `${tool} does not know ${word}`);
  }

  /** Flags that stand alone have to be those of some command, but for lines about Kafka's tools. */
  #unknownFlags(page: Page): string[] {
    const lines = page.text.split("\n").filter((line) => !line.includes("`kafka-"));
    const code = inlineCode({ ...page, text: lines.join("\n") });
    const flags = code.flatMap((one) => /^--[a-z][\w-]*/.exec(one)?.[0] ?? []);
    const sources = Object.values(SOURCES).map((file) => this.#read(file));
    const isKnown = (flag: string) => knowsFlag(this.#chronik, flag) || sources.some((source) => source.includes(flag));
    return flags.filter((flag) => !isKnown(flag)).map((flag) => `no command has ${flag}`);
  }

  #read(file: string): string {
    return readFileSync(join(this.#root, file), "utf8");
  }
}

function chronikProblems(program: Command, words: readonly string[]): string[] {
  const problems: string[] = [];
  let command = program;
  for (const [index, word] of words.entries()) {
    if (/^--?[a-z]/i.test(word)) {
      if (!hasFlag(command, word.split("=")[0]!)) problems.push(`chronik ${command.name()} does not know ${word}`);
    } else if (command.commands.length > 0 && !words[index - 1]?.startsWith("-")) {
      // `list|describe` stands for several commands.
      const names = word.split("|");
      const found = names.map((name) => findCommand(command, name));
      if (found.includes(undefined)) return [...problems, `${command.name()} has no command ${word}`];
      command = found[0]!;
    }
  }
  return problems;
}

function hasFlag(command: Command, flag: string): boolean {
  return flag === "--help" || command.options.some(({ long, short }) => long === flag || short === flag);
}

function knowsFlag(command: Command, flag: string): boolean {
  return hasFlag(command, flag) || command.commands.some((one) => knowsFlag(one, flag));
}
