/** The import cannot proceed. The message says why and what to do. */
export class ImportRejectedError extends Error {
  override readonly name = "ImportRejectedError";
  readonly code = "IMPORT_REFUSED";
}
