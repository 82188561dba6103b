import type { KafkaLogger } from "./types.ts";

/** The default logger: an embedded node does not write to the host process's output. */
export const silentLogger: KafkaLogger = { debug() {}, info() {}, warn() {}, error() {} };
