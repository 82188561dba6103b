import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.ts";
import { works } from "./checks.mjs";

/** Each check is an argument for the Python script in this directory. */
const CONFLUENT_KAFKA = {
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
const SHARE_CONSUMER = {
  name: "confluent-kafka's ShareConsumer",
  install: "pip install 'confluent-kafka>=2.16'",
  probe: "from confluent_kafka import ShareConsumer",
  script: "with_share_consumer.py",
  checks: ["implicit-acknowledgement", "explicit-acknowledgement", "lock-expiry", "close"],
};
const KAFKA_PYTHON = {
  name: "kafka-python",
  install: "pip install kafka-python-ng",
  probe: "import kafka",
  script: "with_kafka_python.py",
  checks: ["admin", "produce-consume", "group", "timestamps"],
};

/** confluent-kafka 2 (librdkafka). */
export const checkConfluentKafka = (checks, target) => checkPythonClient(checks, target, CONFLUENT_KAFKA);
export const checkPythonShareConsumer = (checks, target) => checkPythonClient(checks, target, SHARE_CONSUMER);
/** Pure Python. */
export const checkKafkaPython = (checks, target) => checkPythonClient(checks, target, KAFKA_PYTHON);

async function checkPythonClient(checks, { bootstrap, python }, { name, install, probe, script, checks: names }) {
  if (!(await works([python, "-c", probe]))) {
    return checks.notInstalled(name, `${install}; in a virtual environment, add --python <its python>`);
  }
  const command = [python, "-B", join(root, "tools/compat/clients", script), bootstrap];
  for (const each of names) {
    await checks.check(name, each.replaceAll("-", " "), async (run) => {
      await run([...command, each]);
    });
  }
}
