import { alterClientQuotas, describeClientQuotas } from "@chronik/kafka-protocol";
import type { Cluster, Destination } from "../cluster.ts";
import { awaitPropagation } from "../propagation.ts";

/** Whom a quota applies to: a user, a client id, both, or an IP address. Null is the default for that type. */
export interface QuotaEntity {
  readonly user?: string | null;
  readonly clientId?: string | null;
  readonly ip?: string | null;
}

export interface Quota extends QuotaEntity {
  /** The quota type, such as `producer_byte_rate`. */
  readonly quota: string;
  readonly value: number;
}

/** The protocol's name of each part of an entity. */
const ENTITY_TYPES = { user: "user", clientId: "client-id", ip: "ip" } as const;
const PARTS = Object.keys(ENTITY_TYPES) as readonly (keyof QuotaEntity)[];
const MATCH = { name: 0, default: 1 } as const;

/** Returns the name of an entity for messages, such as "user alice with the default client id". */
export function quotaEntityName(entity: QuotaEntity): string {
  const nouns = { user: "user", clientId: "client id", ip: "IP address" };
  return partsOf(entity)
    .map((part) => (entity[part] === null ? `the default ${nouns[part]}` : `${nouns[part]} ${entity[part]}`))
    .join(" with ");
}

/**
 * Lists the quotas of the entities that have the given parts, sorted by entity.
 *
 * @param exact Whether to leave out entities that have other parts as well.
 */
export async function listQuotas(
  cluster: Cluster,
  entity: QuotaEntity,
  { exact = false, from = "any" }: { readonly exact?: boolean; readonly from?: Destination } = {},
): Promise<Quota[]> {
  const components = encode(entity).map(({ entityType, entityName: match }) => {
    return { entityType, match, matchType: match === null ? MATCH.default : MATCH.name };
  });
  const response = await cluster.request(from, describeClientQuotas, { components, strict: exact });
  cluster.checkResponse(describeClientQuotas, "quotas", response);
  const quotas = (response.entries ?? []).flatMap(({ entity: found, values }) => {
    const parts = PARTS.flatMap((part) =>
      found.filter(({ entityType }) => entityType === ENTITY_TYPES[part]).map(({ entityName }) => [part, entityName]),
    );
    return values.map(({ key, value }): Quota => ({ ...Object.fromEntries(parts), quota: key, value }));
  });
  const sortKey = (each: Quota) => `${quotaEntityName(each)}\0${each.quota}`;
  return quotas.sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
}

/** Sets quotas of one entity atomically. A null value deletes a quota. */
export async function changeQuotas(
  cluster: Cluster,
  entity: QuotaEntity,
  changes: readonly { readonly quota: string; readonly value: number | null }[],
  { validateOnly = false }: { readonly validateOnly?: boolean } = {},
): Promise<void> {
  const ops = changes.map(({ quota, value }) => ({ key: quota, value: value ?? 0, remove: value === null }));
  const body = { entries: [{ entity: encode(entity), ops }], validateOnly };
  const { entries } = await cluster.request("any", alterClientQuotas, body);
  cluster.checkResponse(alterClientQuotas, quotaEntityName(entity), entries[0]!);
  if (validateOnly) return;
  await awaitPropagation(cluster, async (from) => {
    const known = await listQuotas(cluster, entity, { exact: true, from });
    return changes.every(({ quota, value }) => (known.find((each) => each.quota === quota)?.value ?? null) === value);
  });
}

function partsOf(entity: QuotaEntity): (keyof QuotaEntity)[] {
  return PARTS.filter((part) => entity[part] !== undefined);
}

function encode(entity: QuotaEntity): { readonly entityType: string; readonly entityName: string | null }[] {
  return partsOf(entity).map((part) => ({ entityType: ENTITY_TYPES[part], entityName: entity[part] ?? null }));
}
