import { TOPIC_CONFIGS } from "@chronik/broker/internal";
import type { FetchNames, ShellName } from "@chronik/cli/testing";
import { completionLines } from "@chronik/cli/testing";
import { describe, expect, it } from "vitest";
import { createProgram } from "../../src/commands/program.ts";

const NAMES = {
  topics: ["orders", "payments"],
  groups: ["team:billing", "team:audit"],
  nodes: ["1", "2"],
  subjects: ["orders-value"],
};

/** Returns the completion output for a line. A trailing space produces an empty last word. */
async function complete(
  line: string,
  shell: ShellName = "fish",
  fetchNames: FetchNames = async (which) => NAMES[which],
) {
  return completionLines(createProgram("0.0.0"), shell, line.split(" "), fetchNames);
}

/** The words alone, without descriptions. */
async function wordsFor(line: string): Promise<string[]> {
  const [, ...lines] = await complete(line);
  return lines.map((each) => each.split("\t")[0]!);
}

describe("completion suggests", () => {
  it("commands, except hidden ones", async () => {
    expect(await wordsFor("")).toEqual(expect.arrayContaining(["start", "topics", "status", "completion"]));
    expect(await wordsFor("")).not.toContain("complete");
    expect(await wordsFor("topics de")).toEqual(["describe", "delete"]);
    expect(await complete("topics li")).toEqual([
      "words",
      "list\tList topics with their partition counts and replication factors",
    ]);
  });

  it("aliases, and what follows them", async () => {
    expect([await wordsFor("topic"), await wordsFor("topic r"), await wordsFor("status --us")]).toEqual([
      ["topics"],
      ["rm"],
      ["--user"],
    ]);
    expect(await wordsFor("topic rm ")).toEqual(NAMES.topics);
    expect(await wordsFor("group describe -t orders -g ")).toEqual(NAMES.groups);
  });

  it("unused and repeatable options", async () => {
    expect(await wordsFor("status --w")).toEqual(["--wait", "--watch"]);
    expect(await wordsFor("status --wait 5 --w")).toEqual(["--watch"]);
    expect(await wordsFor("start --override a=b --over")).toEqual(["--override"]);
    expect(await wordsFor("consume orders --from-beg")).toEqual([]);
  });

  it("the values of options with fixed choices", async () => {
    expect(await wordsFor("produce orders --compression ")).toEqual(["none", "gzip", "snappy", "lz4", "zstd"]);
    expect(await wordsFor("produce orders --compression=z")).toEqual(["--compression=zstd"]);
    expect(await wordsFor("completion ")).toEqual(["bash", "zsh", "fish"]);
  });

  it("names of topics, groups, nodes and subjects", async () => {
    expect(await wordsFor("topics describe ")).toEqual(NAMES.topics);
    expect(await wordsFor("schema show ")).toEqual(NAMES.subjects);
    expect(await wordsFor("topics describe orders --json p")).toEqual(["payments"]);
    expect(await wordsFor("consume --last 5 o")).toEqual(["orders"]);
    expect(await wordsFor("consume orders --group ")).toEqual(NAMES.groups);
    expect(await wordsFor("groups reset team:billing --topic ")).toEqual(NAMES.topics);
    expect(await wordsFor("member promote ")).toEqual(NAMES.nodes);
    expect(await wordsFor("configs describe --broker ")).toEqual(NAMES.nodes);
    expect(await wordsFor("configs describe --broker-logger ")).toEqual(NAMES.nodes);
    expect(await wordsFor("acls create --topic ")).toEqual(NAMES.topics);
  });

  it("no names for a new topic or after the last argument", async () => {
    expect(await wordsFor("topics create ")).toEqual([]);
    expect(await wordsFor("topics alter orders ")).toEqual([]);
  });

  it("node, topic and group settings, without a trailing space", async () => {
    expect(await complete("start --override num.part")).toEqual(["open", expect.stringMatching(/^num.partitions=\t/)]);
    expect(await wordsFor("topics alter orders --delete-config ")).toEqual(Object.keys(TOPIC_CONFIGS));
    expect(await wordsFor("configs set -t orders cleanup")).toEqual(["cleanup.policy="]);
    expect(await wordsFor("configs set -g mailers share.auto")).toEqual(["share.auto.offset.reset="]);
    expect(await wordsFor("config list log.dir")).toEqual(["log.dir.failure.timeout.ms", "log.dirs"]);
  });

  it("files for path arguments", async () => {
    for (const line of [
      "start ",
      "start --config ",
      "produce orders ",
      "log dump ",
      "config list ",
      "status --command-config ",
    ]) {
      expect(await complete(line), line).toEqual(["files"]);
    }
  });
});

it("completion queries the cluster given on the command line", async () => {
  const asked: unknown[] = [];
  const fetchNames: FetchNames = async (which, options) => {
    asked.push(which, ...Array.from(options, ([option, value]) => `${option.attributeName()}=${value}`));
    return [];
  };
  await complete("topics describe -b host1:9092 --command-config=client.properties ", "fish", fetchNames);
  expect(asked).toEqual(["topics", "bootstrapServer=host1:9092", "commandConfig=client.properties"]);
});

describe("completion follows the conventions of", () => {
  it("bash, which splits words at = and :", async () => {
    expect(await complete("groups describe -b localhost : 9092 team : b", "bash")).toEqual(["words", "billing"]);
    expect(await complete("produce orders --compression = z", "bash")).toEqual(["words", "zstd"]);
    expect(await complete("produce orders --compression =", "bash")).toEqual([
      "words",
      "none",
      "gzip",
      "snappy",
      "lz4",
      "zstd",
    ]);
  });

  it("zsh, which separates descriptions with a colon", async () => {
    expect(await complete("groups describe team:b", "zsh")).toEqual(["words", "team\\:billing"]);
    expect(await complete("topics li", "zsh")).toEqual(["words", expect.stringMatching(/^list:List topics/)]);
  });
});

describe("completion of names that clients chose", () => {
  const completeGroup = async (shell: ShellName, typed: string, ...groups: string[]) =>
    (await completionLines(createProgram("0.0.0"), shell, ["groups", "describe", typed], async () => groups)).slice(1);

  it("quotes them for bash", async () => {
    expect(await completeGroup("bash", "", "a;b $(c)", "größe")).toEqual(["a\\;b\\ \\$\\(c\\)", "größe"]);
    expect(await completeGroup("bash", "a\\:b\\ ", "a:b c", "a:bc")).toEqual(["a\\:b\\ c"]);
  });

  it("omits those that would end or be expanded inside an open quote", async () => {
    const groups = ["a b", "a'b", 'a"b', "a$b", "a!b"];
    expect(await completeGroup("bash", "'a", ...groups)).toEqual(["a b", 'a"b', "a$b", "a!b"]);
    expect(await completeGroup("bash", 'a"', ...groups)).toEqual([" b", "'b"]);
  });

  it.each(["bash", "zsh", "fish"] as const)("omits options and control characters in %s", async (shell) => {
    expect(await completeGroup(shell, "", "--yes", "~root", "a\nb", "a\tb", "a\u001b[2J", "")).toEqual([]);
  });
});
