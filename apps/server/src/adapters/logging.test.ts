import { nodeClock } from "@chronik/common";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { createLogger } from "./logging.ts";

function textLogger(level: "debug" | "info" | "warn" | "error" = "debug") {
  const lines: string[] = [];
  const sink = { write: (line: string) => void lines.push(line) };
  return { lines, logger: createLogger({ format: "text", level, sink }) };
}

it("applies a new level at once, and logs the change at any level", () => {
  const { lines, logger } = textLogger("error");
  const { debug, level } = logger;
  debug("before");
  level.set("debug");
  debug("during");
  level.set("warn");
  level.set("warn");
  debug("after");
  expect(level.get()).toBe("warn");
  expect(lines.map((line) => line.split(/ +/).slice(2).join(" "))).toEqual([
    "INFO the log level was changed from=error to=debug\n",
    "DEBUG during\n",
    "INFO the log level was changed from=debug to=warn\n",
  ]);
});

describe("the text format", () => {
  it("writes one line per event, starting with time and level", () => {
    const now = vi.spyOn(nodeClock, "nowMs").mockReturnValue(0);
    onTestFinished(() => now.mockRestore());
    const { lines, logger } = textLogger();
    logger.info("node is ready", { nodeId: 1, path: "/a b", empty: null });
    logger.warn("slow");
    expect(lines).toEqual([
      '1970-01-01 00:00:00.000 INFO  node is ready nodeId=1 path="/a b" empty=null\n',
      "1970-01-01 00:00:00.000 WARN  slow\n",
    ]);
  });

  it("shows the message and cause of an expected error, and the stack of an unexpected one", () => {
    const { lines, logger } = textLogger();
    const cause = Object.assign(new Error("no such file"), { code: "ENOENT" });
    logger.error("a", { error: Object.assign(new Error("cannot open", { cause }), { code: "X" }) });
    logger.error("b", { error: new TypeError("bug") });
    expect(lines[0]).toContain('error="cannot open (no such file)"');
    expect(lines[1]).toMatch(/error="TypeError: bug\\n +at /);
  });

  it("prevents untrusted text from forging lines or moving the cursor", () => {
    const { lines, logger } = textLogger();
    logger.info("client\n\u001b[2J", { clientId: "a\r\nb", ids: ["x\ny"] });
    for (const character of ["\n", "\r", "\u001b"]) expect(lines[0]?.slice(0, -1)).not.toContain(character);
  });

  it.each(["text", "json"] as const)("escapes C1 controls and bidirectional overrides in %s logs", (format) => {
    const lines: string[] = [];
    const logger = createLogger({ format, level: "info", sink: { write: (line) => void lines.push(line) } });
    logger.info("client", { clientId: "a\u009b2J\u202e" });
    expect(lines).toEqual([expect.stringMatching(/a\\u009b2J\\u202e.*\n$/)]);
  });

  it("omits messages below its level", () => {
    const { lines, logger } = textLogger("warn");
    logger.debug("a");
    logger.info("b");
    logger.error("c");
    expect(lines).toHaveLength(1);
  });
});

it("the JSON format writes one object per line", () => {
  const lines: string[] = [];
  const logger = createLogger({ format: "json", level: "info", sink: { write: (line) => void lines.push(line) } });
  logger.info("node is ready", { nodeId: 1 });
  logger.debug("not this");
  logger.warn("w", { error: new Error("e") });
  logger.error("e");
  expect(lines).toHaveLength(3);
  expect(JSON.parse(lines[0]!)).toMatchObject({ level: "info", msg: "node is ready", nodeId: 1 });
  expect(JSON.parse(lines[1]!)).toMatchObject({ level: "warn", error: { message: "e" } });
});
