/** The import cannot proceed. The message gives the reason and the fix. */
export class ImportRejectedError extends Error {
  override readonly name = "ImportRejectedError";
  readonly code = "IMPORT_REFUSED";
}
