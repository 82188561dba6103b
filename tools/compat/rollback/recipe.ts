/** Reads the rollback recipe from the migration guide, and runs its shell commands. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { root } from "../../../scripts/bootstrap.mjs";
import { codeBlocks } from "../../docs/examples/markdown.ts";
import { javaWith } from "../clients/java.ts";

const PAGE = "docs/operations/migrate-from-kafka.md";
const HEADING = "Roll back to Kafka";

export interface Recipe {
  readonly deleteTopics: string;
  readonly createTopics: string;
  /** The text of `mm2.properties`. */
  readonly properties: string;
  /** Prints the number of committed records in Chronik, and then in Kafka. */
  readonly countRecords: string;
}

/** Returns the code blocks of the recipe. Only the addresses, given as `host:port`, differ from the page. */
export function readRecipe(chronik: string, kafka: string): Recipe {
  const blocks = codeBlocks(join(root, PAGE)).filter(({ heading }) => heading === HEADING);
  const languages = blocks.map(({ language }) => language).join(", ");
  if (languages !== "sh, sh, properties, sh") {
    throw new Error(`"${HEADING}" in ${PAGE} has other code blocks than this check runs: ${languages}`);
  }
  const code = (index: number) => blocks[index]!.code.replaceAll("new:9092", chronik).replaceAll("old:9092", kafka);
  return { deleteTopics: code(0), createTopics: code(1), properties: code(2), countRecords: code(3) };
}

/** Runs a code block in Bash, and returns its output. Shell functions stand in for the installed commands. */
export async function runBlock(code: string, libs: string, signal: AbortSignal): Promise<string> {
  const java = javaWith(libs);
  const commands = {
    "kafka-topics.sh": java("org.apache.kafka.tools.TopicCommand"),
    "kafka-configs.sh": java("org.apache.kafka.tools.ConfigCommand"),
    chronik: findChronik(undefined),
  };
  const functions = Object.entries(commands).map(
    ([name, words]) => `${name}() { ${words.map(quote).join(" ")} "$@"; }`,
  );
  const script = ["set -eo pipefail", ...functions, code].join("\n");
  return (await promisify(execFile)("bash", ["-c", script], { signal })).stdout;
}

function quote(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`;
}
