import { expect, it } from "vitest";
import type { Logger } from "../ports.ts";
import { LimitedLog } from "./limited-log.ts";

it("counts all messages against a shared limit, and reports the suppressed count after the window ends", () => {
  const lines: string[] = [];
  const warn = (message: string, fields?: unknown) => void lines.push(`${message} ${JSON.stringify(fields)}`);
  let nowMs = 0;
  const log = new LimitedLog({ logger: { warn } as Logger, clock: { monotonicMs: () => nowMs }, isShared: true });
  for (let line = 0; line < 25; line++) log.warn(`x${line}`, {});
  expect(lines).toHaveLength(10);
  nowMs = 10_000;
  log.warn("y", {});
  expect(lines.slice(10)).toEqual(['similar warnings were suppressed {"leftOut":15}', "y {}"]);
});
