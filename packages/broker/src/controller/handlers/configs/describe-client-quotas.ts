import { describeClientQuotas, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import { canonicalAddress } from "../../../config/index.ts";
import type { PersistentMap } from "../../../metadata/index.ts";
import { clientQuotas, keyOfEntity, type QuotaEntity, type QuotaEntityType } from "../../../metadata/index.ts";
import type { Services } from "../../../requests/index.ts";
import { type ElementOf, type Handler, handler } from "../../../requests/index.ts";
import { ENTITY_TYPES } from "./quota-alterations.ts";

type Component = RequestOf<typeof describeClientQuotas>["components"][number];
type Entry = ElementOf<ResponseInputOf<typeof describeClientQuotas>["entries"]>;
type Rejection = { readonly errorCode: number; readonly errorMessage: string };

/** Match types: 0 is an exact name, 1 the default entity, 2 any name. */
const MATCH_EXACT = 0;
const MATCH_ANY = 2;

/**
 * DescribeClientQuotas (key 48).
 *
 * Behavior: returns the entities that match every filter component. With `strict`, an entity must have no other types.
 * Invalid filters are rejected as in Kafka.
 *
 * Version notes: no relevant differences.
 */
export function describeClientQuotasHandler({ image }: Services): Handler<typeof describeClientQuotas> {
  return handler(describeClientQuotas, ({ components, strict }, _context, respond) => {
    const rejection = validate(components);
    if (rejection !== null) return respond({ ...rejection, entries: null });
    const fits = (entity: QuotaEntity) =>
      (!strict || entity.size === components.length) && components.every((component) => isMatch(component, entity));
    respond({ errorCode: errorCodes.NONE, errorMessage: null, entries: entriesFor(image().access.clientQuotas, fits) });
  });
}

function entriesFor(stored: PersistentMap<string>, fits: (entity: QuotaEntity) => boolean): readonly Entry[] {
  const entries = new Map<string, { entity: Entry["entity"]; values: { key: string; value: number }[] }>();
  for (const { entity, name, value } of clientQuotas(stored)) {
    if (!fits(entity)) continue;
    const key = keyOfEntity(entity);
    const entry = entries.get(key) ?? {
      entity: Array.from(entity, ([entityType, entityName]) => ({ entityType, entityName })),
      values: [],
    };
    entry.values.push({ key: name, value });
    entries.set(key, entry);
  }
  return [...entries.values()];
}

function isMatch({ entityType, matchType, match }: Component, entity: QuotaEntity): boolean {
  const name = entity.get(entityType as QuotaEntityType);
  if (name === undefined || matchType === MATCH_ANY) return name !== undefined;
  return name === (entityType === "ip" && match !== null ? (canonicalAddress(match) ?? match) : match);
}

function validate(components: readonly Component[]): Rejection | null {
  const types = new Set<string>();
  for (const component of components) {
    const { entityType } = component;
    if (entityType === "") return invalid("an entity type is empty");
    if (types.has(entityType)) return invalid(`duplicate entity type ${entityType}`);
    if (!ENTITY_TYPES.includes(entityType)) {
      const errorMessage = `unknown entity type ${entityType}; use one of: ${ENTITY_TYPES.join(", ")}`;
      return { errorCode: errorCodes.UNSUPPORTED_VERSION, errorMessage };
    }
    const problem = matchProblem(component);
    if (problem !== null) return invalid(problem);
    types.add(entityType);
  }
  return types.has("ip") && types.size > 1 ? invalid("ip cannot be combined with user or client-id") : null;
}

function matchProblem({ entityType, matchType, match }: Component): string | null {
  if (matchType < MATCH_EXACT || matchType > MATCH_ANY) return `unknown match type ${matchType}`;
  if (matchType === MATCH_EXACT) return match === null ? `an exact match on ${entityType} requires a name` : null;
  return match === null ? null : `a name is given for ${entityType}, but match type ${matchType} takes none`;
}

function invalid(errorMessage: string): Rejection {
  return { errorCode: errorCodes.INVALID_REQUEST, errorMessage };
}
