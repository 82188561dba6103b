import { createAcls, deleteAcls, errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { QUEUE_PAUSED_TOPICS } from "@chronik/kafka-protocol/internal";
import type { Task } from "@chronik/wal/internal";
import { ClusterClient } from "../cluster-client.ts";
import type { ClientOptions } from "../ports.ts";

const RESOURCES = { topic: 2, group: 32 } as const;
const CONFIG_OPERATIONS = { set: 0, append: 2, subtract: 3 } as const;
const ACL_TOPIC = 2;
const ALLOW_ALL = { principal: "User:*", operation: 2, permissionType: 3 } as const;
/** Simulated clients do not authenticate. */
const DENY_WRITE = { principal: "User:ANONYMOUS", operation: 4, permissionType: 2 } as const;

/** Simulated operator of one queue. Each method makes one attempt, and returns whether it was confirmed. */
export class QueueAdmin {
  readonly #cluster: ClusterClient;
  readonly #names: { readonly topic: string; readonly group: string };

  constructor(options: ClientOptions & { readonly topic: string; readonly group: string }) {
    this.#cluster = new ClusterClient(options);
    this.#names = options;
  }

  *configure(
    resource: keyof typeof RESOURCES,
    values: Readonly<Record<string, string>>,
    configOperation: number = CONFIG_OPERATIONS.set,
  ): Task<boolean> {
    const configs = Object.entries(values).map(([name, value]) => ({ name, configOperation, value }));
    const resources = [{ resourceType: RESOURCES[resource], resourceName: this.#names[resource], configs }];
    const { body } = yield* this.#cluster.call("any", incrementalAlterConfigs, () => ({ resources }));
    return body?.responses[0]?.errorCode === errorCodes.NONE;
  }

  setPaused(isPaused: boolean): Task<boolean> {
    const operation = isPaused ? CONFIG_OPERATIONS.append : CONFIG_OPERATIONS.subtract;
    return this.configure("group", { [QUEUE_PAUSED_TOPICS]: this.#names.topic }, operation);
  }

  /** Without this, a denial of Write would deny everything else too, because the topic then has an ACL. */
  allowAll(): Task<boolean> {
    return this.#createAcl(ALLOW_ALL);
  }

  *setWriteDenied(isDenied: boolean): Task<boolean> {
    if (isDenied) return yield* this.#createAcl(DENY_WRITE);
    const { principal: principalFilter, operation, permissionType } = DENY_WRITE;
    const resource = { resourceTypeFilter: ACL_TOPIC, resourceNameFilter: this.#names.topic };
    const filters = [{ ...resource, principalFilter, hostFilter: null, operation, permissionType }];
    const { body } = yield* this.#cluster.call("any", deleteAcls, () => ({ filters }));
    return body?.filterResults[0]?.errorCode === errorCodes.NONE;
  }

  *#createAcl(entry: typeof ALLOW_ALL | typeof DENY_WRITE): Task<boolean> {
    const creations = [{ resourceType: ACL_TOPIC, resourceName: this.#names.topic, host: "*", ...entry }];
    const { body } = yield* this.#cluster.call("any", createAcls, () => ({ creations }));
    return body?.results[0]?.errorCode === errorCodes.NONE;
  }
}
