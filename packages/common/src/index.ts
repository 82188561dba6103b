export { abortable } from "./abortable.ts";
export { counted } from "./counted.ts";
export { DescriptorSink, nonBlocking } from "./descriptor-sink.ts";
export {
  type Address,
  formatAddress,
  isLoopback,
  isWildcard,
  type ListenerProtocol,
  LOOPBACK,
  type NamedAddress,
  PORT_MAX,
  parseClusterId,
  parseListenerProtocol,
  parseNamedAddress,
  parseServer,
  parseVoter,
  SECURITY_PROTOCOLS,
  type SecurityProtocol,
  type Voter,
} from "./endpoint.ts";
export { existingDirectory } from "./existing-directory.ts";
export { JobThread, type ThreadMessage, withCopiedBatch } from "./job-thread.ts";
export { LOG_LEVELS, type LogLevel, type LogSink } from "./log-sink.ts";
export { nodeClock } from "./node-clock.ts";
export { assumeUtc, parseTime } from "./parse-time.ts";
export { parseProperties } from "./properties/properties.ts";
export { type PropertiesFile, readPropertiesFile } from "./properties/properties-file.ts";
export type { Setting, Settings } from "./properties/setting.ts";
export { findProxySign, type RequestHead } from "./proxy.ts";
export { readBody } from "./read-body.ts";
export { BadInput } from "./records/bad-input.ts";
export { membersOf } from "./records/json-source.ts";
export {
  bytesOf as bytesOfMember,
  type JsonRecord,
  type Originals,
  recordFromJson,
} from "./records/record-from-json.ts";
export { ServerError, type ServerErrorCode, systemErrorCode } from "./server-error.ts";
export { escapeLine, escapeLines, shellWord, visible } from "./terminal-text.ts";
export * from "./text/index.ts";
export { UsageError } from "./usage-error.ts";
