import type { AclOptions } from "../../config/index.ts";
import { PersistentMap } from "../../metadata/index.ts";
import type { Authorizer, RequestOrigin, ResourceOperation, ResourceType } from "../../ports.ts";
import { AclIndex, type AclQuery, type Finding } from "./acl-index.ts";
import { describeAcl, OPERATION, PERMISSION, RESOURCE_TYPE } from "./acls.ts";
import { hostAt } from "./hosts.ts";

/** Default size of the decision cache. Clients choose the names, so their number and length are limited. */
const DECISIONS_MAX = 100_000;
/** The maximum length of a topic name. */
const NAME_LENGTH_MAX = 249;

const TYPES_MAX = 8;
/** Offset of the cache keys for `allowsAny`, above those of all operations. */
const ANY_KEY_OFFSET = 1024;
/** A name that no ACL has. */
const NO_NAME = "";

/** Cached decisions for one client, operation and resource type, by resource name. */
type Decisions = Map<string, boolean>;

/**
 * Authorizes requests against the ACLs in this node's metadata image, like Kafka's StandardAuthorizer.
 *
 * Produce and Fetch check every topic of every request, so decisions are cached until an ACL changes.
 */
export class AclAuthorizer implements Authorizer {
  readonly #currentOptions: () => AclOptions | undefined;
  readonly #acls: () => PersistentMap<string>;
  readonly #decisionsMax: number;
  readonly #index = new AclIndex();
  /** The ACLs that the index was built from. */
  #indexed: PersistentMap<string> = PersistentMap.of();
  /** The cache, by principal, address, and operation with resource type. */
  readonly #clients = new Map<string, Map<string, Map<number, Decisions>>>();
  #cachedCount = 0;
  /** The value with which the cached decisions were made. */
  #allowsEveryoneWithoutAcl = false;

  /**
   * @param options Returns the current options, or undefined while everything is allowed.
   * @param acls Returns the current ACLs.
   * @param decisionsMax The cache is emptied when it has this many decisions.
   */
  constructor(
    options: () => AclOptions | undefined,
    acls: () => PersistentMap<string>,
    decisionsMax: number = DECISIONS_MAX,
  ) {
    this.#decisionsMax = decisionsMax;
    this.#currentOptions = options;
    this.#acls = acls;
  }

  allows(client: RequestOrigin, operation: ResourceOperation, type: ResourceType, name: string): boolean {
    const options = this.#currentOptions();
    if (options === undefined || options.superUsers.has(client.principal)) return true;
    if (options.allowsEveryoneWithoutAcl !== this.#allowsEveryoneWithoutAcl) {
      this.#allowsEveryoneWithoutAcl = options.allowsEveryoneWithoutAcl;
      this.#clearCache();
    }
    this.#refresh();
    const decisions = this.#decisionsOf(client, cacheKeyOf(operation, type));
    const known = decisions.get(name);
    if (known !== undefined) return known;
    const allowed = this.#allows(this.#index.find(queryOf(client, operation, type), name));
    if (name.length <= NAME_LENGTH_MAX) this.#cache(decisions, name, allowed);
    return allowed;
  }

  allowsAny(client: RequestOrigin, operation: ResourceOperation, type: ResourceType): boolean {
    if (this.allows(client, operation, type, NO_NAME)) return true;
    const decisions = this.#decisionsOf(client, ANY_KEY_OFFSET + cacheKeyOf(operation, type));
    const known = decisions.get(NO_NAME);
    if (known !== undefined) return known;
    const allowed = this.#index.findAny(queryOf(client, operation, type));
    this.#cache(decisions, NO_NAME, allowed);
    return allowed;
  }

  reason(client: RequestOrigin, operation: ResourceOperation, type: ResourceType, name: string): string {
    this.#refresh();
    const { acl } = this.#index.find(queryOf(client, operation, type), name);
    return acl === null ? "no ACL allows it" : `ACL: ${describeAcl(acl)}`;
  }

  #allows(finding: Finding): boolean {
    if (finding.acl !== null) return finding.acl.permissionType === PERMISSION.allow;
    return finding.isFree && this.#allowsEveryoneWithoutAcl;
  }

  #refresh(): void {
    const acls = this.#acls();
    if (acls !== this.#indexed) {
      this.#index.update(PersistentMap.changesBetween(this.#indexed, acls));
      this.#indexed = acls;
    } else if (this.#cachedCount < this.#decisionsMax) return;
    this.#clearCache();
  }

  #clearCache(): void {
    this.#clients.clear();
    this.#cachedCount = 0;
  }

  #decisionsOf({ principal, clientHost }: RequestOrigin, cacheKey: number): Decisions {
    const byKey = mapIn(mapIn(this.#clients, principal), clientHost);
    const known = byKey.get(cacheKey);
    if (known !== undefined) return known;
    this.#cachedCount++;
    return mapIn(byKey, cacheKey);
  }

  #cache(decisions: Decisions, name: string, allowed: boolean): void {
    decisions.set(name, allowed);
    this.#cachedCount++;
  }
}

/** Returns the inner map for a key, creating it if necessary. */
function mapIn<Key, InnerKey, Inner>(maps: Map<Key, Map<InnerKey, Inner>>, key: Key): Map<InnerKey, Inner> {
  const known = maps.get(key);
  if (known !== undefined) return known;
  const created = new Map<InnerKey, Inner>();
  maps.set(key, created);
  return created;
}

function cacheKeyOf(operation: ResourceOperation, type: ResourceType): number {
  return OPERATION[operation] * TYPES_MAX + RESOURCE_TYPE[type];
}

function queryOf({ principal, clientHost }: RequestOrigin, operation: ResourceOperation, type: ResourceType): AclQuery {
  return { principal, host: hostAt(clientHost), operation: OPERATION[operation], resourceType: RESOURCE_TYPE[type] };
}
