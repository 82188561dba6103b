import { join } from "node:path";
import type { Checks } from "./checks.ts";
import { javaWith, missingJava } from "./java.ts";
import type { LocalTarget } from "./target.ts";

const CLIENT = "Kafka Streams";
const WORD_COUNT = join(import.meta.dirname, "WordCount.java");
const PROGRAM_MS_MAX = 240_000;
const KILLED_NODE = 2;

/** Word count with `exactly_once_v2`, while it and a node are killed. */
export async function checkStreams(
  checks: Checks,
  { bootstrap, directory, libs, cluster }: LocalTarget,
): Promise<void> {
  const advice = await missingJava(libs, "kafka-streams");
  if (advice !== undefined) return checks.notInstalled(CLIENT, advice);
  const wordCount = (what: string) => javaWith(libs!)(WORD_COUNT, bootstrap, join(directory, "streams"), what);
  await checks.check(CLIENT, "counts each word once, though it and a node are killed", async (run) => {
    await run(wordCount("write"), { timeoutMs: PROGRAM_MS_MAX });
    const killed = await run(wordCount("count"), {
      timeoutMs: PROGRAM_MS_MAX,
      anyExit: true,
      onOutput: (output, kill) => {
        if (output.includes("counted 800\n")) kill();
      },
    });
    if (killed.code !== null) throw new Error("the application exited before it was killed");
    let nodeKilled: Promise<void> | undefined;
    await run(wordCount("count"), {
      timeoutMs: PROGRAM_MS_MAX,
      onOutput: (output) => {
        if (output.includes("counted 2000\n")) nodeKilled ??= cluster.kill([KILLED_NODE]);
      },
    });
    if (nodeKilled === undefined) throw new Error("the application exited before a node was killed");
    await nodeKilled;
    await cluster.start([KILLED_NODE]);
  });
}
