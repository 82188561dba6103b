import { delimiter, join } from "node:path";

/**
 * Returns a builder of commands that run a class or source file with these jars. `classes` are extra class directories.
 */
export function javaWith(libs, ...classes) {
  const path = [join(libs, "*"), ...classes].join(delimiter);
  return (main, ...args) => ["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", path, main, ...args];
}
