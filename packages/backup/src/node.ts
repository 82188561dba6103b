/** What the parts of one node's backup service share. */
import type { BackupHost, MetadataImage } from "@chronik/broker/internal";
import { errorCodes } from "@chronik/kafka-protocol";
import { type Scope, type Task, wait } from "@chronik/wal/internal";
import { Bucket, type BucketStats, emptyStats } from "./bucket/bucket.ts";
import { clusterDirectory, headOf, type PointName } from "./bucket/catalog.ts";
import { Point } from "./bucket/point.ts";
import { BackupError, rejected, unavailable } from "./error.ts";
import type { Failure, PeerRequest, ResponseTo } from "./messages.ts";
import type { ObjectStore } from "./ports.ts";
import type { BackupSettings } from "./settings.ts";
import { backupScope } from "./task-errors.ts";

/** A node responds to every peer request immediately, so a longer wait means that it is unresponsive. */
const PEER_TIMEOUT_MS = 2000;
const PROPOSAL_TIMEOUT_MS = 10_000;
/** The controller is busy or unknown, or another change, such as a deletion or an election, has come first. */
const TRANSIENT_ERRORS: readonly number[] = [
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.THROTTLING_QUOTA_EXCEEDED,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.INVALID_UPDATE_VERSION,
];

export interface BackupNodeInit {
  readonly host: BackupHost;
  readonly store: ObjectStore;
  readonly settings: BackupSettings;
  /** Default: the directory of the node's cluster. */
  readonly directory?: string;
  /** Handles a request that the node sends to itself. */
  readonly handle: (request: PeerRequest) => object;
  /** Called with an error that is not a {@link BackupError}. */
  readonly onBug: (error: Error) => void;
}

export class BackupNode {
  readonly host: BackupHost;
  readonly settings: BackupSettings;
  readonly stats: BucketStats = emptyStats();
  readonly #init: BackupNodeInit;
  #cached: { readonly object: string; readonly point: Point } | null = null;

  constructor(init: BackupNodeInit) {
    this.host = init.host;
    this.settings = init.settings;
    this.#init = init;
  }

  get directory(): string {
    return this.#init.directory ?? clusterDirectory(this.host.clusterId, this.host.image());
  }

  get bucket(): Bucket {
    return new Bucket(this.#init.store, this.directory, this.settings.requestTimeoutMs, this.stats);
  }

  /** The bucket for background work, which a brief outage should not make start over. */
  get retryingBucket(): Bucket {
    return this.bucket.withRetries({ limitMs: this.settings.retryLimitMs });
  }

  /** The directory that `remote.storage.url` names. */
  get root(): Bucket {
    return new Bucket(this.#init.store, "", this.settings.requestTimeoutMs, this.stats);
  }

  get head(): PointName | null {
    return headOf(this.host.image(), this.directory);
  }

  /** The point that the last round on this node has extended, or a later one. */
  get cachedPoint(): Point | undefined {
    return this.#cached?.point;
  }

  /** Reads and caches a restore point. The latest stays cached when another is read, in case the store has lost it. */
  *point(object: string): Task<Point> {
    if (this.#cached?.object === object) return this.#cached.point;
    const point = yield* Point.read(this.bucket, object);
    if (this.#cached === null || this.#cached.object !== this.head?.object) this.#cached = { object, point };
    return point;
  }

  /** Throws if the node does not respond, or responds with an error. */
  *ask<Request extends PeerRequest>(node: number, request: Request): Task<ResponseTo<Request>> {
    const response = node === this.host.nodeId ? this.#init.handle(request) : yield* this.#askOther(node, request);
    if (!("error" in response)) return response as ResponseTo<Request>;
    const { error, isTransient } = response as Failure;
    throw (isTransient ? unavailable : rejected)(request.kind === "now" ? error : `node ${node}: ${error}`);
  }

  *propose(command: Parameters<BackupHost["propose"]>[0]): Task {
    yield* wait((done) =>
      this.host.propose(command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) =>
        done(error === 0 ? undefined : (TRANSIENT_ERRORS.includes(error) ? unavailable : rejected)(`${message}`)),
      ),
    );
  }

  /** Returns once the image has everything that was committed before the call. */
  syncMetadata(): Task {
    return wait((done) => this.host.syncMetadata((ok) => done(ok ? undefined : unavailable("no controller is known"))));
  }

  createScope(): Scope {
    return backupScope(this.host.ports.timers, this.#init.onBug);
  }

  /** Returns the message of a task's error. A bug is also reported, and the task is retried like after any failure. */
  describe(error: Error): string {
    if (!(error instanceof BackupError)) this.#init.onBug(error);
    return error.message;
  }

  #askOther(node: number, request: PeerRequest): Task<object> {
    return wait<object>((done) =>
      this.host.ask(node, JSON.stringify(request), PEER_TIMEOUT_MS, (response) =>
        done(
          typeof response === "string"
            ? JSON.parse(response)
            : { error: `no response (${response.message})`, isTransient: true },
        ),
      ),
    );
  }
}

export function liveNodes({ nodes }: MetadataImage): number[] {
  return [...nodes.values()].filter(({ fenced }) => !fenced).map(({ nodeId }) => nodeId);
}
