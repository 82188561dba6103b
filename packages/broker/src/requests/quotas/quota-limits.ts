import type { ClientQuota } from "../../metadata/index.ts";

/** A name, null for the default entity, or undefined if the entity lacks this part. */
type Name = string | null | undefined;

export interface QuotaLimit {
  readonly limit: number;
  /** Key of the clients that share the quota. */
  readonly sharedBy: string;
}

/** The user and client id quotas of one kind, with Kafka's precedence rules. */
export class QuotaLimits {
  readonly #byUser = new Map<Name, Map<Name, number>>();

  get isEmpty(): boolean {
    return this.#byUser.size === 0;
  }

  /** Adds a quota and returns `this`. */
  with({ entity, value }: ClientQuota): this {
    const user = entity.get("user");
    const byClientId = this.#byUser.get(user) ?? new Map<Name, number>();
    this.#byUser.set(user, byClientId.set(entity.get("client-id"), value));
    return this;
  }

  /** Returns null if no quota applies. As in Kafka, client id quotas do not apply to an empty client id. */
  find(user: string, clientId: string): QuotaLimit | null {
    if (this.isEmpty) return null;
    const order: readonly (readonly [Name, Name])[] = [
      [user, clientId],
      [user, null],
      [user, undefined],
      [null, clientId],
      [null, null],
      [null, undefined],
      [undefined, clientId],
      [undefined, null],
    ];
    for (const [byUser, byClientId] of order) {
      if (byClientId !== undefined && clientId === "") continue;
      const limit = this.#byUser.get(byUser)?.get(byClientId);
      if (limit === undefined) continue;
      const userPart = byUser === undefined ? "" : user;
      return { limit, sharedBy: `${userPart.length} ${userPart} ${byClientId === undefined ? "" : clientId}` };
    }
    return null;
  }
}
