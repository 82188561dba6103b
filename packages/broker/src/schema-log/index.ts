/** Reads and conditional appends on `_schemas`, for the schema registry. */

export type { SchemaLogService } from "./schema-log-service.ts";
export { schemaLogSubsystem } from "./subsystem.ts";
export {
  type SchemaLog,
  SchemaLogError,
  type SchemaLogPage,
  type SchemaLogPosition,
  type SchemaRecord,
} from "./types.ts";
