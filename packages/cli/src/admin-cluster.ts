import {
  ClientError,
  Cluster,
  type Destination,
  isRetriableError,
  type RequestOptions,
  withRetries,
} from "@chronik/client";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";

/** The names of the APIs that change nothing. */
const READ = /^(Describe|List)|(Describe|Fetch)$|^(ApiVersions|FindCoordinator|Metadata)$/;
const UNCERTAIN = "the change may still take effect, so check before you repeat it";

/**
 * The client of one administrative command. It retries what precedes a change until its signal is aborted: reads from
 * any node, and finding and connecting to the node that takes the change.
 *
 * It does not repeat a change that it has sent. The repeat of a creation would report "already exists", and even with an
 * idempotent change, a frozen node could apply the first copy after a later command has undone it. The error
 * stays retriable for the callers that accept this.
 */
export class AdminCluster extends Cluster {
  #lastFailure: ClientError | null = null;
  #hasSentChange = false;

  override async request<Api extends AnyApi>(
    destination: Destination,
    api: Api,
    body: RequestInputOf<Api>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Api>> {
    const send = () => super.request(destination, api, body, options);
    // If a specific node fails, only the caller knows which one replaces it, or whether it can do without.
    if (isRead(api, body)) return destination === "any" ? this.#retry(send) : send();
    const connect = () => this.connectionTo(destination);
    const connection = await (destination === "any" ? this.#retry(connect) : connect());
    this.#hasSentChange = true;
    try {
      return await connection.request(api, body, options);
    } catch (cause) {
      if (!(cause instanceof ClientError) || !isRetriableError(cause)) throw cause;
      throw new ClientError(cause.code, `${cause.message}; ${UNCERTAIN}`, { cause });
    }
  }

  override controller(): Promise<number> {
    return this.#findReachable(() => super.controller());
  }

  override coordinatorOf(...key: Parameters<Cluster["coordinatorOf"]>): Promise<number> {
    return this.#findReachable(() => super.coordinatorOf(...key));
  }

  /** Returns what the user needs to know if the command ends now. */
  explainTimeout(): string[] {
    return [
      ...(this.#lastFailure === null ? [] : [this.#lastFailure.message]),
      ...(this.#hasSentChange ? [UNCERTAIN] : []),
    ];
  }

  /** The cluster keeps naming a failed node until it has noticed the failure. */
  #findReachable(find: () => Promise<number>): Promise<number> {
    return this.#retry(async () => {
      const nodeId = await find();
      await this.connectionTo(nodeId);
      return nodeId;
    });
  }

  async #retry<Result>(attempt: () => Promise<Result>): Promise<Result> {
    let ownFailure: unknown;
    const isRetriable = (error: unknown): boolean => {
      if (!(error instanceof ClientError) || !isRetriableError(error) || this.isAborted) return false;
      ownFailure = error;
      this.#lastFailure = error;
      return true;
    };
    const result = await withRetries(attempt, { timeoutMs: Number.POSITIVE_INFINITY, isRetriable });
    if (this.#lastFailure === ownFailure) this.#lastFailure = null;
    return result;
  }
}

function isRead({ name }: AnyApi, body: unknown): boolean {
  return READ.test(name) || (body as { readonly validateOnly?: boolean }).validateOnly === true;
}
