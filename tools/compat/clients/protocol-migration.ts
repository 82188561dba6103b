import { join } from "node:path";
import { type Checks, linesOf, works } from "./checks.ts";
import { javaWith } from "./java.ts";
import type { Target } from "./target.ts";

const PROGRAM_MS_MAX = 300_000;
/** An eager assignor and a cooperative one. */
const ASSIGNORS = ["range", "cooperative-sticky"];

/** A Java and a librdkafka application each move to the consumer protocol and back by rolling restart, under load. */
export async function checkProtocolMigration(checks: Checks, { bootstrap, libs, python }: Target): Promise<void> {
  const source = (name: string) => join(import.meta.dirname, name);
  const migrate = async (client: string, command: readonly string[]) => {
    for (const assignor of ASSIGNORS) {
      await checks.check(client, `migrates from ${assignor} to the consumer protocol and back`, async (run) => {
        const { stdout } = await run([...command, bootstrap, assignor], { timeoutMs: PROGRAM_MS_MAX });
        return linesOf(stdout).at(-1);
      });
    }
  };
  if (await works([python, "-c", "from confluent_kafka import ConsumerGroupType"])) {
    await migrate("confluent-kafka", [python, "-B", source("protocol_migration.py")]);
  } else checks.notInstalled("protocol migration with confluent-kafka", "pip install confluent-kafka, and --python");
  if (libs !== undefined && (await works(["java", "-version"]))) {
    await migrate("Java", javaWith(libs)(source("ProtocolMigration.java")));
  } else checks.notInstalled("protocol migration with Java", "--kafka-libs, as for Apache Kafka's tools");
}
