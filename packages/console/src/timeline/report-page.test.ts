import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { reportPage } from "./report-page.ts";
import type { Timeline } from "./timeline.ts";

const nasty = `</script><script>alert(1)</script><!-- & " ' \u2028`;
const timeline: Timeline = {
  title: nasty,
  fromMs: 0,
  toMs: 10,
  isWallClock: false,
  nodes: [1],
  events: [{ atMs: 1, node: 1, kind: "fault", text: nasty }],
  series: [],
};

test("the committed script matches its sources", () => {
  const directory = mkdtempSync(join(tmpdir(), "chronik-report-script-"));
  try {
    const generator = fileURLToPath(new URL("../../scripts/generate-report-script.ts", import.meta.url));
    execFileSync(process.execPath, [generator, directory], { stdio: "pipe" });
    const committed = fileURLToPath(new URL("generated/report-script.ts", import.meta.url));
    // Compare first, because a failing toBe would print both scripts.
    const isSame = readFileSync(join(directory, "report-script.ts"), "utf8") === readFileSync(committed, "utf8");
    expect(isSame, "run npm run generate in packages/console").toBe(true);
  } finally {
    rmSync(directory, { recursive: true });
  }
});

test("escapes text in the page and in its script", () => {
  const page = reportPage(timeline);
  expect(page.match(/<script/g)).toHaveLength(2);
  expect(page.match(/<\/script/g)).toHaveLength(2);
  expect(page).not.toContain("<!--");
  const [, json] = /id="timeline">(.*?)<\/script>/s.exec(page)!;
  expect(JSON.parse(json!)).toEqual({ timeline });
});

test("the content security policy allows only the page's own script and style", () => {
  const page = reportPage(timeline);
  const [, policy] = /Content-Security-Policy" content="(.*?)"/.exec(page)!;
  const hashOf = (text: string) => `sha256-${createHash("sha256").update(text).digest("base64")}`;
  const [, style] = /<style>(.*?)<\/style>/s.exec(page)!;
  const [, script] = /<script>(.*?)<\/script>/s.exec(page)!;
  expect(policy!.split("; ")).toEqual([
    "default-src 'none'",
    `script-src '${hashOf(script!)}'`,
    `style-src '${hashOf(style!)}'`,
    "base-uri 'none'",
    "form-action 'none'",
  ]);
});
