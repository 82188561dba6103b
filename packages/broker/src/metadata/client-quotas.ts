import type { PersistentMap } from "./persistent-map.ts";

/** Kafka's quota entity types. */
export type QuotaEntityType = "user" | "client-id" | "ip";

/** The entity that a quota applies to, by type. Null means the default entity. */
export type QuotaEntity = ReadonlyMap<QuotaEntityType, string | null>;

/** Kafka's quota names. */
export type QuotaName =
  | "producer_byte_rate"
  | "consumer_byte_rate"
  | "request_percentage"
  | "controller_mutation_rate"
  | "connection_creation_rate";

export interface ClientQuota {
  readonly entity: QuotaEntity;
  readonly name: QuotaName;
  readonly value: number;
}

/** Each quota is a separate entry, so that concurrent changes to different quotas of an entity do not conflict. */
export function quotaKey(entity: QuotaEntity, name: string): string {
  return JSON.stringify([keyOfEntity(entity), name]);
}

/** A canonical key, independent of insertion order. */
export function keyOfEntity(entity: QuotaEntity): string {
  return JSON.stringify([...entity].sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** Iterates over all stored quotas. */
export function* clientQuotas(stored: PersistentMap<string>): Generator<ClientQuota> {
  for (const [key, value] of stored) {
    const [entity, name] = JSON.parse(key) as [string, QuotaName];
    yield { entity: new Map(JSON.parse(entity) as [QuotaEntityType, string | null][]), name, value: Number(value) };
  }
}
