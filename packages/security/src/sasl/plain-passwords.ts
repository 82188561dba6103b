export interface PlainPassword {
  readonly password: string;
  /** Changes when the user gets another password or is removed, even if that change is then undone. */
  readonly version: number;
}

/** The PLAIN users of a listener, which can change at runtime. */
export class PlainPasswords {
  #users: ReadonlyMap<string, PlainPassword> = new Map();
  #configured: ReadonlyMap<string, string> = new Map();
  #isDisabled = (_user: string, _password: string) => false;
  #lastVersion = 0;

  /** Returns the same object for as long as the password stays the same, or undefined if there is no such user. */
  of(user: string): PlainPassword | undefined {
    return this.#users.get(user);
  }

  /** @param passwords All users, by name. */
  update(passwords: ReadonlyMap<string, string>): void {
    this.#configured = passwords;
    const version = ++this.#lastVersion;
    const enabled = [...passwords].filter(([user, password]) => !this.#isDisabled(user, password));
    this.#users = new Map(
      enabled.map(([user, password]) => {
        const before = this.#users.get(user);
        return [user, before?.password === password ? before : { password, version }];
      }),
    );
  }

  /** Treats the users that match as removed, also after later updates. Replaces the previous condition. */
  disable(matches: (user: string, password: string) => boolean): void {
    this.#isDisabled = matches;
    this.update(this.#configured);
  }
}
