import { type AnyApi, errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import type { Authorizer, RequestContext, ResourceOperation, ResourceType } from "../../ports.ts";
import { CLUSTER } from "./acls.ts";
import type { Audit } from "./audit.ts";
import { operationsThat } from "./authorized-operations.ts";

const ERROR: Readonly<Record<ResourceType, number>> = {
  cluster: errorCodes.CLUSTER_AUTHORIZATION_FAILED,
  topic: errorCodes.TOPIC_AUTHORIZATION_FAILED,
  group: errorCodes.GROUP_AUTHORIZATION_FAILED,
  transactionalId: errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  delegationToken: errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
  // Permissions on users concern only delegation tokens.
  user: errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
};

/** The topic information that the rules need. */
export interface KnownTopics {
  nameOf(topicId: string): string | undefined;
  names(): Iterable<string>;
  has(name: string): boolean;
  /** Returns the target of a schedule topic; undefined for any other name. */
  scheduleTargetOf(name: string): string | undefined;
  /** Returns the settings of a group, which can link it to a queue. */
  groupConfigs(groupId: string): ReadonlyMap<string, string> | undefined;
  /** Whether topics are created automatically. */
  readonly autoCreate: boolean;
}

/** A topic in a request. Newer versions use the id, with an empty or null name. */
export interface NamedTopic {
  readonly name: string | null;
  readonly topicId?: string | undefined;
}

/** The dependencies shared by all authorization checks of one API. */
export interface AuthorizationScope {
  readonly api: AnyApi;
  readonly authorizer: Authorizer;
  readonly topics: KnownTopics;
  readonly audit: Audit;
}

/** Checks the permissions of one request's client. */
export class Rights {
  readonly context: RequestContext;
  readonly #scope: AuthorizationScope;

  constructor(context: RequestContext, scope: AuthorizationScope) {
    this.context = context;
    this.#scope = scope;
  }

  get topics(): KnownTopics {
    return this.#scope.topics;
  }

  /** Checks a permission without logging a denial. Used to filter resources that the client did not name. */
  may(operation: ResourceOperation, type: ResourceType, name: string = CLUSTER): boolean {
    return this.#scope.authorizer.allows(this.context, operation, type, name);
  }

  /**
   * Returns NONE if the operation is allowed on any resource of the type, otherwise CLUSTER_AUTHORIZATION_FAILED, as in
   * Kafka.
   */
  errorWithAny(operation: ResourceOperation, type: ResourceType): number {
    const { api, audit, authorizer } = this.#scope;
    if (authorizer.allowsAny(this.context, operation, type)) return errorCodes.NONE;
    audit.denied(api, this.context, { operation, type, name: "(any)" });
    return ERROR.cluster;
  }

  /** Returns NONE, or logs the denial and returns Kafka's error for the resource type. */
  error(operation: ResourceOperation, type: ResourceType, name: string = CLUSTER): number {
    if (this.may(operation, type, name)) return errorCodes.NONE;
    const { api, audit } = this.#scope;
    audit.denied(api, this.context, { operation, type, name });
    return ERROR[type];
  }

  /** Like {@link error}. An unknown topic id passes, and the handler reports it. */
  topicError(operation: ResourceOperation, topic: NamedTopic): number {
    const name = this.nameOf(topic);
    return name === undefined ? errorCodes.NONE : this.error(operation, "topic", name);
  }

  /** Like {@link topicError}, for the target of a schedule topic. Any other topic passes. */
  targetError(operation: ResourceOperation, topic: NamedTopic): number {
    const name = this.nameOf(topic);
    const target = name === undefined ? undefined : this.topics.scheduleTargetOf(name);
    return target === undefined ? errorCodes.NONE : this.error(operation, "topic", target);
  }

  /** Whether the client may describe a topic that it did not name. */
  maySee(topic: NamedTopic): boolean {
    const name = this.nameOf(topic);
    return name === undefined || this.may("describe", "topic", name);
  }

  nameOf({ name, topicId = ZERO_UUID }: NamedTopic): string | undefined {
    return topicId === ZERO_UUID ? (name ?? undefined) : this.topics.nameOf(topicId);
  }

  /** Filters an "authorized operations" bit field. */
  operations(operations: number | undefined, type: ResourceType, name?: string): number | undefined {
    return operations && operationsThat((operation) => this.may(operation, type, name), operations);
  }
}
