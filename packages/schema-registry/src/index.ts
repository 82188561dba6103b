export { InvalidDataError, InvalidSchemaError, type SchemaType } from "./formats/format.ts";
export { type SchemaTask, SchemaTaskRunner, type TaskResult } from "./formats/tasks.ts";
export { MemorySchemaLog } from "./memory-schema-log.ts";
export type {
  Authorizer,
  LogPage,
  LogPosition,
  LogRecord,
  Operation,
  Permissions,
  SchemaLog,
  StoredRecord,
} from "./ports.ts";
export { SchemaRegistry, type SchemaRegistryOptions } from "./schema-registry.ts";
