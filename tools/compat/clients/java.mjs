import { existsSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";
import { works } from "./checks.mjs";

/**
 * Returns a builder of commands that run a class or source file with these jars. `classes` are extra class directories.
 */
export function javaWith(libs, ...classes) {
  const path = [join(libs, "*"), ...classes].join(delimiter);
  return (main, ...args) => ["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", path, main, ...args];
}

/** Returns installation advice if Java or the jar with this name prefix is missing. */
export async function missingJava(libs, jar) {
  if (libs === undefined || !(await works(["java", "-version"]))) return "--kafka-libs, as for Apache Kafka's tools";
  if (existsSync(libs) && readdirSync(libs).some((name) => name.startsWith(jar))) return undefined;
  return `no ${jar} jar in ${libs}; docs/internals/client-checks.md explains how to get it`;
}
