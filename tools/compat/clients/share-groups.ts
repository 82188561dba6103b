import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { type Checks, linesOf, matches, type RunOptions, same, works } from "./checks.ts";
import { javaWith } from "./java.ts";
import type { Target } from "./target.ts";

const SCENARIOS = join(import.meta.dirname, "ShareScenarios.java");
const TOPICS = "org.apache.kafka.tools.TopicCommand";
const CONFIGS = "org.apache.kafka.tools.ConfigCommand";
const PRODUCER = "org.apache.kafka.tools.ConsoleProducer";
const CONSUMER = "org.apache.kafka.tools.consumer.ConsoleShareConsumer";
const SHARE_GROUPS = "org.apache.kafka.tools.consumer.group.ShareGroupCommand";
const ALL_GROUPS = "org.apache.kafka.tools.GroupsCommand";
const HOW = "--kafka-libs, as for Apache Kafka's tools";
const PROGRAM_MS_MAX = 240_000;
const RECORDS = ["a", "b", "c", "d", "e"];

/** Runs one of Apache Kafka's tools against the cluster, and returns its standard output. */
type Tool = (main: string, args: readonly string[], options?: RunOptions) => Promise<string>;

/** Tests the Java `KafkaShareConsumer`. */
export async function checkJavaShareConsumer(checks: Checks, { bootstrap, libs }: Target): Promise<void> {
  if (libs === undefined || !(await works(["java", "-version"]))) return checks.notInstalled("KafkaShareConsumer", HOW);
  await checks.check("Apache Kafka", "the Java share consumer", async (run) => {
    const { stdout } = await run(javaWith(libs)(SCENARIOS, bootstrap), { timeoutMs: PROGRAM_MS_MAX });
    return linesOf(stdout).at(-1);
  });
}

/** Tests `kafka-console-share-consumer` and `kafka-share-groups` on one group. Each check builds on the previous. */
export async function checkShareTools(checks: Checks, { bootstrap, libs }: Target): Promise<void> {
  if (libs === undefined || !(await works(["java", "-version"]))) return checks.notInstalled("kafka-share-groups", HOW);
  const name = `compat-tools-${randomUUID()}`;
  const topic = ["--topic", name];
  const group = ["--group", name];
  const check = (what: string, body: (tool: Tool) => Promise<void>) =>
    checks.check("Apache Kafka", what, (run) =>
      body(async (main, args, options) => {
        const command = javaWith(libs)(main, "--bootstrap-server", bootstrap, ...args);
        return (await run(command, { timeoutMs: PROGRAM_MS_MAX, ...options })).stdout;
      }),
    );
  const row = (...cells: (string | number)[]) => new RegExp(`^${[name, ...cells].join("\\s+")}\\s*$`, "m");
  const consume = async (tool: Tool, count: number, ...args: string[]) =>
    linesOf(await tool(CONSUMER, [...topic, ...group, "--max-messages", `${count}`, ...args]));

  await check("kafka-console-share-consumer --release, and accepting", async (tool) => {
    await tool(TOPICS, ["--create", ...topic, "--partitions", "1"]);
    await tool(CONFIGS, ["--alter", ...group, "--add-config", "share.auto.offset.reset=earliest"]);
    await tool(PRODUCER, topic, { input: `${RECORDS.join("\n")}\n` });
    same("released records", await consume(tool, 1, "--release"), ["a"]);
    const accepted = await consume(tool, 1, "--formatter-property", "print.delivery=true");
    same("accepted records", accepted, ["Delivery:2\ta"]);
  });
  await check("kafka-share-groups --list, --describe --offsets; kafka-groups --list", async (tool) => {
    matches("the group", await tool(SHARE_GROUPS, ["--list", "--state"]), row("Empty"));
    matches("its type", await tool(ALL_GROUPS, ["--list", "--share"]), row("Share", "share"));
    // The start offset that Apache Kafka reports can be one acknowledgement behind.
    matches("start offset and lag", await tool(SHARE_GROUPS, ["--describe", ...group]), row(name, 0, "[01]", 4));
  });
  await check("kafka-share-groups --reset-offsets", async (tool) => {
    const reset = ["--reset-offsets", ...group, ...topic, "--to-earliest", "--execute"];
    matches("the new offset", await tool(SHARE_GROUPS, reset), row(name, 0, 0));
    matches("start offset and lag", await tool(SHARE_GROUPS, ["--describe", ...group]), row(name, 0, 0, 5));
  });
  await check("kafka-share-groups --describe --members and --state, --delete of an active group", async (tool) => {
    const inspect = async () => {
      const members = await tool(SHARE_GROUPS, ["--describe", ...group, "--members"]);
      matches("the member", members, row("\\S+", "/\\S+", "console-share-consumer", 1, `${name}:0`));
      const state = await tool(SHARE_GROUPS, ["--describe", ...group, "--state"]);
      matches("the state", state, row("\\S+", "\\(\\d+\\)", "Stable", 1));
      matches("the rejection", await tool(SHARE_GROUPS, ["--delete", ...group], { anyExit: true }), /not EMPTY/);
    };
    // The consumer stays in the group until it receives one more record.
    let inspected: Promise<PromiseSettledResult<void>[]> | undefined;
    const output = await tool(CONSUMER, [...topic, ...group, "--max-messages", `${RECORDS.length + 1}`], {
      onOutput: () => {
        inspected ??= Promise.allSettled([inspect().finally(() => tool(PRODUCER, topic, { input: "last\n" }))]);
      },
    });
    for (const result of (await inspected) ?? []) if (result.status === "rejected") throw result.reason;
    same("records after the reset", linesOf(output), [...RECORDS, "last"]);
  });
  await check("kafka-share-groups --delete-offsets, --delete", async (tool) => {
    matches("the topic", await tool(SHARE_GROUPS, ["--delete-offsets", ...group, ...topic]), row("Successful"));
    matches("the offsets", await tool(SHARE_GROUPS, ["--describe", ...group]), /has no offset information/);
    matches("the deletion", await tool(SHARE_GROUPS, ["--delete", ...group]), /was successful/);
    same("still listed", linesOf(await tool(SHARE_GROUPS, ["--list"])).includes(name), false);
  });
}
