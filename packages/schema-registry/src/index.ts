/**
 * The registry, and the interfaces through which it stores schemas and checks permissions. Its REST API has [its own
 * reference](../../../docs/reference/schema-registry.md).
 */

export { InvalidDataError, InvalidSchemaError, type SchemaType } from "./formats/format.ts";
export { type SchemaTask, SchemaTaskRunner, type TaskResult } from "./formats/tasks.ts";
export { MemorySchemaLog } from "./memory-schema-log.ts";
export type {
  Auditor,
  Authorizer,
  LogPage,
  LogPosition,
  LogRecord,
  Operation,
  Permissions,
  SchemaLog,
  StoredRecord,
  WriteOutcome,
} from "./ports.ts";
export { type RequestOptions, SchemaRegistry, type SchemaRegistryOptions } from "./schema-registry.ts";
