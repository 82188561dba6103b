/** @module-tag repository */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { KNOWN_MARKS } from "./known-marks.ts";

const PACKAGES = join(import.meta.dirname, "../../..");
const MARK = /^\s*SIMULATION: globalThis\.chronikSometimes\?\.\("([^"]+)"\);$/;

/** Returns the coverage marks in the sources of the scenarios and of all other packages, with file and line. */
function marksInSource(): { mark: string | undefined; place: string }[] {
  const directories = readdirSync(PACKAGES).map((name) =>
    name === "verification" ? `${name}/src/scenario` : `${name}/src`,
  );
  return directories.flatMap((directory) => {
    const source = join(PACKAGES, directory);
    const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".ts"));
    return files.flatMap((file) => {
      const lines = readFileSync(join(source, file), "utf8").split("\n");
      return lines.flatMap((line, index) => {
        if (!line.includes("chronikSometimes")) return [];
        return [{ mark: MARK.exec(line)?.[1], place: `${directory}/${file}:${index + 1}` }];
      });
    });
  });
}

describe("the coverage marks in the source", () => {
  it("match the known list, appear once each, and use the form that builds strip", () => {
    const marks = marksInSource();
    expect(marks.filter(({ mark }) => mark === undefined)).toEqual([]);
    expect(marks.map(({ mark }) => mark).sort()).toEqual([...KNOWN_MARKS].sort());
    expect(new Set(KNOWN_MARKS).size).toBe(KNOWN_MARKS.length);
  });
});
