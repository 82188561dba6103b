export interface PlainPassword {
  readonly password: string;
  /** Changes when the user gets another password or is removed, even if that change is then undone. */
  readonly version: number;
}

/** The PLAIN users of a listener, which can change at runtime. */
export class PlainPasswords {
  #users: ReadonlyMap<string, PlainPassword> = new Map();
  #lastVersion = 0;

  /** Returns the same object for as long as the password stays the same, or undefined if there is no such user. */
  of(user: string): PlainPassword | undefined {
    return this.#users.get(user);
  }

  /** @param passwords All users, by name. */
  update(passwords: ReadonlyMap<string, string>): void {
    const version = ++this.#lastVersion;
    this.#users = new Map(
      Array.from(passwords, ([user, password]) => {
        const before = this.#users.get(user);
        return [user, before?.password === password ? before : { password, version }];
      }),
    );
  }
}
