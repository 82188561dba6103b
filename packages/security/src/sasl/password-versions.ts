import { createHmac, randomBytes } from "node:crypto";

/** Numbers the passwords of a changing set of users. A user keeps a version only while the password stays the same. */
export class PasswordVersions {
  readonly #key = randomBytes(32);
  #users: ReadonlyMap<string, { readonly hash: string; readonly version: number }> = new Map();
  #lastVersion = 0;

  /** Returns undefined if there is no such user. */
  of(user: string): number | undefined {
    return this.#users.get(user)?.version;
  }

  /** @param passwords All users, by name. */
  update(passwords: ReadonlyMap<string, string>): void {
    const version = ++this.#lastVersion;
    this.#users = new Map(
      Array.from(passwords, ([user, password]) => {
        const hash = createHmac("sha256", this.#key).update(password).digest("base64");
        const before = this.#users.get(user);
        return [user, before?.hash === hash ? before : { hash, version }];
      }),
    );
  }
}
