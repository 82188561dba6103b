import type { BackupHost, BackupOperations, Finding, Partition, TierReader } from "@chronik/broker/internal";
import type { Scope } from "@chronik/wal/internal";
import { lastPointOf } from "../bucket/catalog.ts";
import { BackupNode } from "../node.ts";
import type { NodePlace } from "../ownership/moves.ts";
import { Ownership } from "../ownership/ownership.ts";
import type { ObjectStore } from "../ports.ts";
import { unsealedTier } from "../sealed/borrowed.ts";
import { DEFAULT_TUNING, type Tuning } from "../settings.ts";
import { Tier } from "./tier.ts";

export interface BorrowingReaderOptions extends Partial<Tuning> {
  /** Its own requests fail. It only opens other stores. */
  readonly store: ObjectStore;
  /** See `BackupOptions.place`. */
  readonly place?: NodePlace | undefined;
  /** `remote.fetch.cache.bytes` */
  readonly cacheBytes: number;
  /** Called with an unexpected error. Default: it is logged. */
  readonly onBug?: (error: Error) => void;
}

/**
 * The tier of a node without `remote.storage.url`, which was restored from a backup or has joined a cluster that has
 * one. It writes nothing to a store except the cluster's holds.
 */
export class BorrowingReader implements TierReader {
  readonly tier: Tier;
  readonly confirmMoves: BackupOperations["confirmMoves"];
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #ownership: Ownership;
  #isRunning = false;
  #isController = false;

  constructor(host: BackupHost, { store, place, onBug, ...given }: BorrowingReaderOptions) {
    this.#node = new BackupNode({
      host,
      store,
      // No index has this directory, so all records are read from the location that their index names.
      directory: "none/",
      settings: { ...DEFAULT_TUNING, ...given, ageMsMax: 0, retentionMs: 0 },
      handle: () => ({ error: "remote.storage.url is not set" }),
      onBug: onBug ?? ((error) => host.ports.logger.error("internal error in tiered storage", { error })),
    });
    this.#scope = this.#node.createScope();
    this.tier = new Tier(this.#node, this.#scope, null);
    this.#ownership = new Ownership(this.#node, this.#scope, { hasStore: false, place });
    this.confirmMoves = this.#ownership.confirmMoves;
  }

  start(): void {
    this.#ownership.start(() => {
      this.#isRunning = true;
      this.controllerChanged(this.#isController);
    });
  }

  controllerChanged(isController: boolean): void {
    this.#isController = isController;
    this.#ownership.controllerChanged(isController && this.#isRunning);
  }

  canRead(partition: Partition): boolean {
    return unsealedTier(this.#node, partition) === null;
  }

  lastPoint(): ReturnType<TierReader["lastPoint"]> {
    return lastPointOf(this.#node.host.clusterId, this.#node.host.image());
  }

  *findings(): Iterable<Finding> {
    yield* this.tier.findings();
    yield* this.#ownership.findings();
  }

  stop(): void {
    this.#isRunning = false;
    this.controllerChanged(false);
    this.#scope.close();
  }
}
