/** Invalid arguments; the command exits with code 2. The message states what is expected. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}
