/** Reads and conditional appends on `_schemas`, for the schema registry. */

export { schemaLogSubsystem } from "./subsystem.ts";
export type { SchemaLog } from "./types.ts";
