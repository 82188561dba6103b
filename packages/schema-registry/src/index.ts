export { InvalidDataError, InvalidSchemaError, type SchemaType } from "./formats/format.ts";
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
