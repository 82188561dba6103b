import { type AnyApi, errorCodes, findCoordinator, type ResponseOf } from "@chronik/kafka-protocol";
import type { Request } from "./broker-connection.ts";
import type { ClusterClient } from "./cluster-client.ts";

/** Errors after which the coordinator must be rediscovered. */
const LOST: ReadonlySet<number> = new Set([errorCodes.NOT_COORDINATOR, errorCodes.COORDINATOR_NOT_AVAILABLE]);

/** The key types of FindCoordinator. */
const KEY_TYPES = { group: 0, transaction: 1 } as const;

/**
 * Routes requests to the coordinator of a group or transactional id. The coordinator is discovered on demand and
 * forgotten when a request fails or the node reports that it is not the coordinator.
 */
export class CoordinatorLink {
  readonly #cluster: ClusterClient;
  readonly #key: string;
  readonly #keyType: number;
  #nodeId: number | null = null;
  #inFlightCount = 0;

  constructor(cluster: ClusterClient, key: string, of: keyof typeof KEY_TYPES = "group") {
    this.#cluster = cluster;
    this.#key = key;
    this.#keyType = KEY_TYPES[of];
  }

  get inFlightCount(): number {
    return this.#inFlightCount;
  }

  /** Sends a request to the coordinator, without retrying. Fails it as unsent if no coordinator is found. */
  send<Api extends AnyApi>(request: Request<Api>): void {
    this.#inFlightCount++;
    const counted: Request<Api> = {
      ...request,
      done: (response) => {
        this.#inFlightCount--;
        if (response.kind === "failed") this.#nodeId = null;
        request.done(response);
      },
    };
    if (this.#nodeId !== null) this.#cluster.send(this.#nodeId, counted, "coordinator");
    else this.#findAndSend(counted);
  }

  /** Forgets the coordinator if the error requires rediscovery. */
  noteError(error: number): void {
    if (LOST.has(error)) this.#nodeId = null;
  }

  #findAndSend<Api extends AnyApi>(request: Request<Api>): void {
    const key = this.#key;
    const keyType = this.#keyType;
    this.#cluster.sendAny({
      api: findCoordinator,
      body: (version) => {
        if (version >= 4) return { coordinatorKeys: [key], keyType };
        return version >= 1 ? { key, keyType } : { key };
      },
      done: (response) => {
        const found = response.kind === "responded" ? coordinatorIn(response.body, response.version) : undefined;
        if (found?.errorCode === errorCodes.NONE) {
          this.#cluster.metadata.addBroker(found.nodeId, { host: found.host, port: found.port });
          this.#nodeId = found.nodeId;
        }
        // Another lookup may have succeeded in the meantime.
        if (this.#nodeId !== null) return this.#cluster.send(this.#nodeId, request, "coordinator");
        const reason = response.kind === "responded" ? `FindCoordinator: error ${found!.errorCode}` : response.reason;
        request.done({ kind: "failed", sent: false, reason });
      },
    });
  }
}

function coordinatorIn(body: ResponseOf<typeof findCoordinator>, version: number) {
  const notFound = { nodeId: -1, host: "", port: -1, errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE };
  return version >= 4 ? (body.coordinators[0] ?? notFound) : body;
}
