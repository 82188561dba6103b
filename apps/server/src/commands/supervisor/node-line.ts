import type { LogFormat } from "../../adapters/logging.ts";

/** Adds the node id to a log line. In JSON format, plain text from stderr is wrapped in an object. */
export function nodeLine(nodeId: number, line: string, format: LogFormat): string {
  if (format === "text") return `[${nodeId}] ${line}`;
  return line.startsWith("{") ? `{"nodeId":${nodeId},${line.slice(1)}` : JSON.stringify({ nodeId, msg: line });
}
