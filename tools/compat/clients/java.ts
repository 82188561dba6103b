import { existsSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";
import { type CheckBody, works } from "./checks.ts";

/** Returns the command that runs a class or a source file. */
export type Java = (main: string, ...args: string[]) => string[];

/** What the checks of Apache Kafka's command-line tools share. */
export interface KafkaTools {
  readonly bootstrap: string;
  /** Holds the nodes' data, and any files of the checks. */
  readonly directory: string;
  readonly java: Java;
  /** Like `java`, with the flag that names the cluster. */
  readonly command: Java;
  readonly check: (what: string, body: CheckBody) => Promise<void>;
}

/** Puts the jars on the class path. `classes` are extra class directories. */
export function javaWith(libs: string, ...classes: string[]): Java {
  const path = [join(libs, "*"), ...classes].join(delimiter);
  return (main, ...args) => ["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", path, main, ...args];
}

/** Returns installation advice if Java or the jar with this name prefix is missing. */
export async function missingJava(libs: string | undefined, jar: string): Promise<string | undefined> {
  if (libs === undefined || !(await works(["java", "-version"]))) return "--kafka-libs, as for Apache Kafka's tools";
  if (existsSync(libs) && readdirSync(libs).some((name) => name.startsWith(jar))) return undefined;
  return `no ${jar} jar in ${libs}; docs/internals/client-checks.md explains how to get it`;
}
