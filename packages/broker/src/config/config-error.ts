/** Thrown if the broker cannot use a configuration that passed validation earlier. Never caused by a client. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";
  readonly code = "INVALID_CONFIG";
  readonly retriable = false;
}
