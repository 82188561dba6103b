// Installs Apache Kafka's command-line tools from Maven Central.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand } from "./steps.mjs";

const POM = `<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>
<groupId>chronik</groupId><artifactId>kafka-tools</artifactId><version>1</version><dependencies>
<dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>4.4.0</version></dependency>
<dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>1.7.36</version></dependency>
</dependencies></project>`;

const MAIN_CLASSES = {
  "kafka-acls": "AclCommand",
  "kafka-configs": "ConfigCommand",
  "kafka-delegation-tokens": "DelegationTokenCommand",
  "kafka-topics": "TopicCommand",
};

/** The tools run for a second or two, so startup time matters more than peak speed. */
const JAVA = "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

/**
 * @param {string} directory Created by this function.
 * @returns {Promise<string>} The directory to add to `PATH`.
 */
export async function installKafkaTools(directory) {
  const bin = join(directory, "bin");
  mkdirSync(bin, { recursive: true });
  writeFileSync(join(directory, "pom.xml"), POM);
  await runCommand("mvn --quiet --batch-mode dependency:copy-dependencies -DoutputDirectory=jars", directory);
  for (const [name, mainClass] of Object.entries(MAIN_CLASSES)) {
    const script = `#!/bin/sh\nexec ${JAVA} -cp '${directory}/jars/*' org.apache.kafka.tools.${mainClass} "$@"\n`;
    writeFileSync(join(bin, name), script, { mode: 0o755 });
  }
  return bin;
}
