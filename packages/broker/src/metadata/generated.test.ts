import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const script = fileURLToPath(new URL("../../proto/generate.mjs", import.meta.url));

describe("src/metadata/generated", () => {
  it("is what proto/metadata.proto compiles to", { tags: "long", timeout: 30_000 }, () => {
    const directory = mkdtempSync(join(tmpdir(), "chronik-metadata-"));
    try {
      // Use a separate process, as the generate script does: other loaded modules affect the compiler.
      execFileSync(process.execPath, [script, directory]);
      for (const name of ["metadata.js", "metadata.d.ts"]) {
        const committed = readFileSync(new URL(`./generated/${name}`, import.meta.url), "utf8");
        expect(readFileSync(join(directory, name), "utf8") === committed, `${name} is up to date`).toBe(true);
      }
    } finally {
      rmSync(directory, { recursive: true });
    }
  });
});
