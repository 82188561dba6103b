import { join } from "node:path";
import { type Checks, works } from "./checks.ts";
import type { Target } from "./target.ts";

interface PythonClient {
  readonly name: string;
  /** The command that installs it. */
  readonly install: string;
  /** A statement that fails if it is not installed. */
  readonly probe: string;
  /** A file in this directory, which takes the name of a check as an argument. */
  readonly script: string;
  readonly checks: readonly string[];
}

const CONFLUENT_KAFKA: PythonClient = {
  name: "confluent-kafka",
  install: "pip install confluent-kafka",
  probe: "from confluent_kafka import ConsumerGroupTopicPartitions",
  script: "with_confluent_kafka.py",
  checks: [
    "admin",
    "produce-consume",
    "topic-made-again",
    "group",
    "consumer-protocol",
    "timestamps",
    "groups-admin",
    "transactions",
  ],
};
const SHARE_CONSUMER: PythonClient = {
  name: "confluent-kafka's ShareConsumer",
  install: "pip install 'confluent-kafka>=2.16'",
  probe: "from confluent_kafka import ShareConsumer",
  script: "with_share_consumer.py",
  checks: ["implicit-acknowledgement", "explicit-acknowledgement", "lock-expiry", "close"],
};
const KAFKA_PYTHON: PythonClient = {
  name: "kafka-python",
  install: "pip install kafka-python-ng",
  probe: "import kafka",
  script: "with_kafka_python.py",
  checks: ["admin", "produce-consume", "group", "timestamps"],
};

/** confluent-kafka 2 (librdkafka). */
export const checkConfluentKafka = (checks: Checks, target: Target): Promise<void> =>
  checkPythonClient(checks, target, CONFLUENT_KAFKA);
export const checkPythonShareConsumer = (checks: Checks, target: Target): Promise<void> =>
  checkPythonClient(checks, target, SHARE_CONSUMER);
/** Pure Python. */
export const checkKafkaPython = (checks: Checks, target: Target): Promise<void> =>
  checkPythonClient(checks, target, KAFKA_PYTHON);

async function checkPythonClient(
  checks: Checks,
  { bootstrap, python }: Target,
  { name, install, probe, script, checks: names }: PythonClient,
): Promise<void> {
  if (!(await works([python, "-c", probe]))) {
    return checks.notInstalled(name, `${install}; in a virtual environment, add --python <its python>`);
  }
  const command = [python, "-B", join(import.meta.dirname, script), bootstrap];
  for (const each of names) {
    await checks.check(name, each.replaceAll("-", " "), async (run) => {
      await run([...command, each]);
    });
  }
}
