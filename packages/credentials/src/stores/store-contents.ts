/** Key material in a format that Node.js cannot read. `PKCS8` is a single encrypted key. */
export interface EncodedStore {
  readonly format: "JKS" | "PKCS12" | "PKCS8";
  readonly bytes: Uint8Array;
  /** Empty if there is none. */
  readonly password: string;
  /** The password of the private keys. Null for a truststore, whose keys are not decrypted. */
  readonly keyPassword: string | null;
}

/** The contents of a store, DER-encoded. */
export interface StoreContents {
  /** PKCS #8. */
  readonly keys: readonly Uint8Array[];
  readonly certificates: readonly Uint8Array[];
}

export interface StoreFailure {
  readonly failure: "storePassword" | "keyPassword" | "unreadable";
  readonly message: string;
}

/** Failures are values, because an error loses its class when it leaves a worker thread. */
export type DecodedStore = StoreContents | StoreFailure;

export class WrongPasswordError extends Error {
  override readonly name = "WrongPasswordError";
  readonly code = "WRONG_PASSWORD";
  readonly retriable = false;
  readonly which: "storePassword" | "keyPassword";

  /** @param subject What the password does not open, such as `the key "broker"`. */
  constructor(which: "storePassword" | "keyPassword", subject: string) {
    super(subject);
    this.which = which;
  }
}
