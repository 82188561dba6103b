/** Confluent's error codes. The first three digits are the HTTP status. */
const CODES = {
  badRequest: 400,
  unauthenticated: 40101,
  forbidden: 40301,
  routeNotFound: 404,
  subjectNotFound: 40401,
  versionNotFound: 40402,
  schemaNotFound: 40403,
  subjectSoftDeleted: 40404,
  subjectNotSoftDeleted: 40405,
  versionSoftDeleted: 40406,
  versionNotSoftDeleted: 40407,
  configNotFound: 40408,
  modeNotFound: 40409,
  methodNotAllowed: 405,
  notAcceptable: 406,
  incompatible: 40901,
  bodyTooLarge: 413,
  unsupportedMediaType: 415,
  invalidBody: 422,
  invalidSchema: 42201,
  invalidVersion: 42202,
  invalidCompatibility: 42203,
  invalidMode: 42204,
  notPermitted: 42205,
  referenced: 42206,
  invalidSubject: 42208,
  responseTooLarge: 422,
  overloaded: 429,
  internal: 500,
  storeFailed: 50001,
  timedOut: 50002,
} as const;

/** An error whose code and message are sent to the client. */
export class RegistryError extends Error {
  override readonly name = "RegistryError";
  readonly code: number;
  readonly status: number;

  constructor(kind: keyof typeof CODES, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = CODES[kind];
    this.status = this.code < 1000 ? this.code : Math.floor(this.code / 100);
  }
}

export function responseTooLarge(): RegistryError {
  return new RegistryError("responseTooLarge", "The response would be too large; request parts with offset and limit");
}
