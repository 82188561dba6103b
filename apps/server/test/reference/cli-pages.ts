import type { DocumentedCommand } from "@chronik/cli";
import { type Detail, type Example, isConnectionOption, isDestructive } from "@chronik/cli/testing";
import type { Argument, Command, Option } from "commander";
import { fenced, GENERATED, page, withGeneratedPart, wrap } from "./markdown.ts";

const CONNECTION_PAGE = "connection-options.md";

/** Returns the text of each page of the CLI reference, by its path in `docs/reference`. */
export function cliPages(program: DocumentedCommand): Map<string, string> {
  return new Map([
    ["cli.md", indexPage(program)],
    [`cli/${CONNECTION_PAGE}`, connectionPage(program)],
    ...subcommandsOf(program).map((command) => [`cli/${command.name()}.md`, commandPage(command, program)] as const),
  ]);
}

/** Returns the hand-written page of conventions, with its list of destructive commands brought up to date. */
export function conventionsPage(current: string, program: DocumentedCommand): string {
  const commands = subcommandsOf(program).flatMap((command) => [command, ...subcommandsOf(command)]);
  const names = commands.filter(isDestructive).map((command) => `\`${pathOf(command).replace("chronik ", "")}\``);
  return withGeneratedPart(current, "destructive commands", wrap(`${names.sort().join(", ")}.`));
}

/** Returns the subcommands that the help lists, except `help` itself. */
export function subcommandsOf(command: DocumentedCommand): DocumentedCommand[] {
  const visible = command.createHelp().visibleCommands(command);
  return command.commands.filter((each) => visible.includes(each));
}

/** Returns the words that select a command, such as `chronik topics list`. */
export function pathOf(command: Command): string {
  return command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`;
}

/** The site makes its sidebar from the list items of this page. */
function indexPage(program: DocumentedCommand): string {
  const groups = Map.groupBy(subcommandsOf(program), (command) => command.helpGroup().replace(/:$/, ""));
  return page([
    "# CLI reference",
    GENERATED,
    wrap(
      "The `chronik` command runs nodes, and is also a client for any Kafka cluster. These pages have the same options " +
        "and examples as each command's `--help`. `chronik --version` prints the version. " +
        "[CLI conventions](cli-behavior.md) covers what applies to all commands: timeouts, confirmation, exit codes " +
        "and JSON output.",
    ),
    `- [Connection options](cli/${CONNECTION_PAGE}): Select a cluster, authenticate, and use TLS`,
    ...[...groups].flatMap(([title, commands]) => [
      `## ${title}`,
      commands.map((command) => linkItem(command, `cli/${command.name()}.md`)).join("\n"),
    ]),
  ]);
}

function connectionPage(program: DocumentedCommand): string {
  const options = commandNamed(program, "status").options.filter(isConnectionOption);
  return page([
    "# Connection options",
    GENERATED,
    "Every command that connects to a cluster has these options. Each can also be set with an environment variable.",
    options.map(optionItem).join("\n"),
    wrap(
      "Commands that have their own option for a user, a password or a principal do not accept the short forms " +
        "`--user` and `--password` for authentication. [Connect to a cluster](../cli-behavior.md#connect-to-a-cluster) " +
        "explains how the options, the variables and the properties file are combined.",
    ),
    "## Examples",
    examplesBlock([
      { comment: "Connect to another host", line: "chronik status --bootstrap-server host1:9092,host2:9092" },
      {
        comment: "Use TLS and SCRAM, with the password in CHRONIK_SASL_PASSWORD",
        line: "chronik topics list --bootstrap-server host1:9092 --tls-ca ca.pem --user alice",
      },
      { comment: "Use the same file as Kafka's tools", line: "chronik topics list --command-config client.properties" },
    ]),
  ]);
}

function commandPage(command: DocumentedCommand, program: DocumentedCommand): string {
  const title = [`# ${pathOf(command)}`, GENERATED];
  const children = subcommandsOf(command);
  if (children.length === 0) return page([...title, ...commandBlocks(command, program, (name) => `## ${name}`)]);
  return page([
    ...title,
    wrap(sentence(command.description())),
    children.map((child) => linkItem(child, `#${pathOf(child).replaceAll(" ", "-")}`)).join("\n"),
    ...command.details.flatMap(detailBlocks),
    ...children.flatMap((child) => [`## ${pathOf(child)}`, ...commandBlocks(child, program, (name) => `**${name}**`)]),
  ]);
}

/** @param label Formats the title of a part, such as "Options". */
function commandBlocks(
  command: DocumentedCommand,
  program: DocumentedCommand,
  label: (name: string) => string,
): string[] {
  const part = (name: string, text: string): string[] => (text === "" ? [] : [label(name), text]);
  const start = commandNamed(program, "start");
  const isFromStart = (option: Option): boolean => command !== start && start.options.includes(option);
  const visible = command.options.filter(({ hidden }) => !hidden);
  const own = visible.filter((option) => !isConnectionOption(option) && !isFromStart(option));
  const groups = Map.groupBy(own, ({ helpGroupHeading }) => helpGroupHeading ?? "");
  const shared = [
    ...(visible.some(isConnectionOption) ? [`- The [connection options](${CONNECTION_PAGE}).`] : []),
    ...(visible.some(isFromStart) ? ["- The [options of `chronik start`](start.md#options)."] : []),
  ];
  const options = [
    [...(groups.get("") ?? []).map(optionItem), ...shared].join("\n"),
    ...[...groups].flatMap(([heading, each]) => (heading ? [withCode(heading), each.map(optionItem).join("\n")] : [])),
  ];
  const aliases = command.aliases().map((alias) => `\`${alias}\``);
  return [
    wrap(sentence(command.description()) + (aliases.length > 0 ? ` Also available as ${aliases.join(" and ")}.` : "")),
    fenced(`${pathOf(command)} ${command.usage()}`, "text"),
    ...command.details.flatMap(detailBlocks),
    ...part("Arguments", command.registeredArguments.map(argumentItem).join("\n")),
    ...part("Options", options.join("\n\n")),
    ...part("Examples", examplesBlock(command.examples)),
  ];
}

function commandNamed(program: DocumentedCommand, name: string): DocumentedCommand {
  return program.commands.find((each) => each.name() === name)!;
}

function linkItem(command: Command, target: string): string {
  return wrap(`- [\`${command.name()}\`](${target}): ${withCode(command.description())}`);
}

function argumentItem(argument: Argument): string {
  return item(argument.name(), argument.description, choicesOf(argument));
}

function optionItem(option: Option): string {
  const { flags, description, mandatory, defaultValue, defaultValueDescription, presetArg } = option;
  const hasDefault = defaultValue !== undefined && !Array.isArray(defaultValue);
  return item(flags, description, [
    ...(mandatory ? ["Required."] : []),
    ...choicesOf(option),
    ...(hasDefault ? [`Default: \`${defaultValueDescription ?? defaultValue}\`.`] : []),
    ...(presetArg === undefined ? [] : [`Without a value: \`${presetArg}\`.`]),
  ]);
}

function choicesOf({ argChoices }: Argument | Option): string[] {
  return argChoices === undefined ? [] : [`Values: ${argChoices.map((choice) => `\`${choice}\``).join(", ")}.`];
}

function item(term: string, description: string, notes: readonly string[] = []): string {
  if (description === "") throw new Error(`${term} has no description`);
  return wrap([`- \`${term}\`: ${sentence(description)}`, ...notes].join(" "));
}

function detailBlocks({ text, terms }: Detail): string[] {
  const items = Object.entries(terms).map(([term, meaning]) => item(term, meaning));
  return [wrap(text), items.join("\n")];
}

function examplesBlock(examples: readonly Example[]): string {
  return fenced(examples.map(({ comment, line }) => `# ${comment}\n${line}`).join("\n\n"), "sh");
}

function sentence(description: string): string {
  return `${withCode(description)}.`;
}

/** A JSON object, a command, or a word without the punctuation around it. */
const TOKEN =
  /\{".*\}|chronik (?:start|status|tokens list)|kafka-configs(?: --\w+)+|[^\s(),;]*[^\s(),;:.](?:,[^\s(),;]+)*/g;
/** What ordinary words do not have: the marks of commands, flags, settings, variables, paths, addresses and placeholders. */
const CODE = /^--?[a-z]| |[<>*$_={]|\.[a-z]{2}|[a-z]:[\w/]/i;

/** Help is plain text. This marks what the user would type as code, which also keeps Markdown from interpreting it. */
function withCode(text: string): string {
  return text.replace(TOKEN, (token) => (CODE.test(token) ? `\`${token}\`` : token));
}
