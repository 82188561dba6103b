import { createRequire } from "node:module";
import { inspect } from "node:util";
import type { LogFields, Logger, LogLevelControl } from "@chronik/broker";
import { escapeLine, escapeLines, LOG_LEVELS, type LogLevel, type LogSink, nodeClock } from "@chronik/common";

/** `text` is human-readable. `json` writes one object per line, using pino. */
export const LOG_FORMATS = ["text", "json"] as const;
export type LogFormat = (typeof LOG_FORMATS)[number];

type Write = (level: LogLevel, message: string, fields: LogFields) => void;

/** A logger whose level can change. Worker threads send it all their messages, so the level applies to them too. */
export interface AdjustableLogger extends Logger {
  readonly level: LogLevelControl;
}

export function createLogger(options: { format: LogFormat; level: LogLevel; sink: LogSink }): AdjustableLogger {
  const write = (options.format === "json" ? jsonWriter : textWriter)(options.sink);
  let severityMin = LOG_LEVELS.indexOf(options.level);
  const method = (level: LogLevel): Logger[LogLevel] => {
    const severity = LOG_LEVELS.indexOf(level);
    return (message, fields) => {
      if (severity >= severityMin) write(level, message, fields ?? {});
    };
  };
  const level: LogLevelControl = {
    get: () => LOG_LEVELS[severityMin]!,
    set(to) {
      // Written at every level, so that a reader of the log can tell why messages are missing.
      if (to !== level.get()) write("info", "the log level was changed", { from: level.get(), to });
      severityMin = LOG_LEVELS.indexOf(to);
    },
  };
  return { debug: method("debug"), info: method("info"), warn: method("warn"), error: method("error"), level };
}

/** Writes one JSON object per line, with `level` as a name and `time` in milliseconds. */
function jsonWriter(sink: LogSink): Write {
  // Loaded lazily, because most short-lived nodes use the text format.
  const { pino } = createRequire(import.meta.url)("pino") as typeof import("pino");
  const formatters = { level: (label: string) => ({ level: label }) };
  const serializers = { error: pino.stdSerializers.err, cause: pino.stdSerializers.err };
  const hooks = { streamWrite: escapeLines };
  const logger = pino({ level: "debug", base: null, formatters, serializers, hooks }, sink);
  return (level, message, fields) => logger[level](fields, message);
}

/**
 * Writes human-readable lines: `2026-01-31 12:00:00.000 INFO message key=value …`, with the time in UTC. Each event
 * is escaped to a single line, so that client-supplied text cannot forge log entries.
 */
function textWriter(sink: LogSink): Write {
  return (level, message, fields) => {
    const time = new Date(nodeClock.nowMs()).toISOString().replace("T", " ").replace("Z", "");
    let line = `${time} ${level.toUpperCase().padEnd(5)} ${message}`;
    for (const [name, value] of Object.entries(fields)) line += ` ${name}=${formatField(value)}`;
    sink.write(`${escapeLine(line)}\n`);
  };
}

function formatField(value: unknown): string {
  if (value instanceof Error) return JSON.stringify(describeError(value));
  if (typeof value === "string") return /^[^\s"=]+$/.test(value) ? value : JSON.stringify(value);
  return typeof value === "object"
    ? inspect(value, { breakLength: Number.POSITIVE_INFINITY, depth: 4 })
    : String(value);
}

/** An error without a code is a bug, so its stack trace is included. */
function describeError(error: Error): string {
  const known = "code" in error;
  const cause = error.cause instanceof Error ? ` (${describeError(error.cause)})` : "";
  return `${known ? error.message : (error.stack ?? error.message)}${cause}`;
}
