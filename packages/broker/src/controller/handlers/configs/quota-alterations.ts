import { type alterClientQuotas, errorCodes, type RequestOf } from "@chronik/kafka-protocol";
import { canonicalAddress, INT_MAX } from "../../../config/index.ts";
import type { CommandResult } from "../../../metadata/index.ts";
import { keyOfEntity, type QuotaEntity, type QuotaEntityType, quotaKey } from "../../../metadata/index.ts";

type Entry = RequestOf<typeof alterClientQuotas>["entries"][number];

/** The changes requested by one entry. */
export interface Alteration {
  /** Canonical key of the entity. */
  readonly entity: string;
  /** New values by metadata key; null removes a quota. */
  readonly values: ReadonlyMap<string, string | null>;
}

interface QuotaType {
  readonly isInteger: boolean;
  readonly max: number;
}

const RATE: QuotaType = { isInteger: false, max: Number.MAX_VALUE };
const BYTES: QuotaType = { isInteger: true, max: 2 ** 63 };

/** Quotas for users, client ids and their combinations. */
const CLIENT_QUOTAS: ReadonlyMap<string, QuotaType> = new Map([
  ["producer_byte_rate", BYTES],
  ["consumer_byte_rate", BYTES],
  ["request_percentage", RATE],
  ["controller_mutation_rate", RATE],
]);
const ADDRESS_QUOTAS: ReadonlyMap<string, QuotaType> = new Map([
  ["connection_creation_rate", { isInteger: true, max: INT_MAX }],
]);
export const ENTITY_TYPES: readonly string[] = ["user", "client-id", "ip"] satisfies QuotaEntityType[];
/** Kafka's tolerance for integers. */
const INTEGER_TOLERANCE = 1e-6;

/** Validates an entry as Kafka's controller does. Returns its changes or an error. */
export function validateAlteration({ entity: given, ops }: Entry): Alteration | CommandResult {
  const entity = new Map<QuotaEntityType, string | null>();
  for (const { entityType, entityName } of given) {
    if (!ENTITY_TYPES.includes(entityType)) {
      return reject(`unknown entity type ${entityType}; use one of: ${ENTITY_TYPES.join(", ")}`);
    }
    if (entity.has(entityType as QuotaEntityType)) return reject(`duplicate entity type ${entityType}`);
    if (entityName === "") return reject(`the name of ${entityType} is empty`);
    entity.set(entityType as QuotaEntityType, entityName);
  }
  if (entity.size === 0) return reject("a quota must be for a user, a client-id, or an ip");
  const address = entity.get("ip");
  if (address !== undefined && entity.size > 1) return reject("ip cannot be combined with user or client-id");
  if (typeof address === "string") {
    const canonical = canonicalAddress(address);
    if (canonical === undefined) return reject(`${address} is not an IP address; host names are not resolved`);
    entity.set("ip", canonical);
  }
  return validateValues(entity, ops);
}

function validateValues(entity: QuotaEntity, ops: Entry["ops"]): Alteration | CommandResult {
  const types = entity.has("ip") ? ADDRESS_QUOTAS : CLIENT_QUOTAS;
  const values = new Map<string, string | null>();
  for (const { key: name, value, remove } of ops) {
    const key = quotaKey(entity, name);
    if (values.has(key)) return reject(`duplicate quota ${name}`);
    const type = types.get(name);
    // As in Kafka, removing an unknown quota is allowed.
    if (type === undefined && !remove) {
      const entityText = entity.has("ip") ? "an ip" : "a user or client-id";
      return reject(`unknown quota ${name} for ${entityText}; use one of: ${[...types.keys()].join(", ")}`);
    }
    const problem = remove ? null : valueProblem(type!, value);
    if (problem !== null) return reject(`${name} ${problem}`);
    values.set(key, remove ? null : String(value));
  }
  return { entity: keyOfEntity(entity), values };
}

function valueProblem(type: QuotaType, value: number): string | null {
  if (!(value > 0)) return "must be greater than 0";
  if (value > type.max) return `must be at most ${type.max}`;
  return type.isInteger && Math.abs(value % 1) > INTEGER_TOLERANCE ? "must be an integer" : null;
}

function reject(message: string): CommandResult {
  return { error: errorCodes.INVALID_REQUEST, message };
}
