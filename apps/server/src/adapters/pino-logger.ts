import { createRequire } from "node:module";
import type { LogFields, Logger } from "@chronik/broker";
import type { LogLevel, LogSink } from "@chronik/common";
import { escapeLines } from "@chronik/common";
import type { Logger as Pino } from "pino";

const load = createRequire(import.meta.url);

/** Writes one JSON object per line with pino, with `level` as a name and `time` in milliseconds. */
export class PinoLogger implements Logger {
  readonly #pino: Pino;

  constructor(options: { sink: LogSink; level: LogLevel }) {
    // Loaded lazily, because most short-lived nodes use the text format.
    const { pino } = load("pino") as typeof import("pino");
    const formatters = { level: (label: string) => ({ level: label }) };
    const serializers = { error: pino.stdSerializers.err, cause: pino.stdSerializers.err };
    const hooks = { streamWrite: escapeLines };
    this.#pino = pino({ level: options.level, base: null, formatters, serializers, hooks }, options.sink);
  }

  debug(message: string, fields: LogFields = {}): void {
    this.#pino.debug(fields, message);
  }

  info(message: string, fields: LogFields = {}): void {
    this.#pino.info(fields, message);
  }

  warn(message: string, fields: LogFields = {}): void {
    this.#pino.warn(fields, message);
  }

  error(message: string, fields: LogFields = {}): void {
    this.#pino.error(fields, message);
  }
}
