import type { BackupOperations, Finding } from "@chronik/broker/internal";
import type { Scope } from "@chronik/wal/internal";
import { hasCode } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { HoldWatch } from "./foreign-holds.ts";
import { whenIdentified } from "./fork-identity.ts";
import { Moves, type NodePlace } from "./moves.ts";
import { notesOf } from "./notes.ts";
import { SourceKeeper, sourceFindings } from "./source-keeper.ts";

export interface OwnershipOptions {
  /** Whether the node has a `remote.storage.url`. */
  readonly hasStore: boolean;
  readonly place: NodePlace | undefined;
}

/** Keeps the cluster from deleting what others need, and others from deleting what it needs. Every node has one. */
export class Ownership {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #options: OwnershipOptions;
  readonly #moves: Moves;
  /** What runs while this node is the controller. */
  #duties: { readonly scope: Scope; readonly keeper: SourceKeeper; readonly watch: HoldWatch | null } | null = null;

  constructor(node: BackupNode, scope: Scope, options: OwnershipOptions) {
    this.#node = node;
    this.#scope = scope;
    this.#options = options;
    this.#moves = new Moves(node, options.place);
  }

  /** See `Holder.host`. Null if the node's data is temporary. */
  get host(): string | null {
    return this.#options.place?.host ?? null;
  }

  /** Whether a node has an unconfirmed move. */
  get mayBeCopy(): boolean {
    return this.#moves.mayBeCopy;
  }

  /** Whether the cluster may delete objects. */
  readonly mayDelete = (): boolean => this.#moves.mayDelete;

  readonly confirmMoves: BackupOperations["confirmMoves"] = (request, respond) => {
    this.#scope.runCatching(this.#moves.confirm(request), (result) => {
      if (!(result instanceof Error)) return respond(result);
      const isTransient = hasCode(result, "CLUSTER_UNAVAILABLE");
      respond({ failure: { message: this.#node.describe(result), isTransient } });
    });
  };

  /** Calls `done`, usually synchronously, once the node may use stores. */
  start(done: () => void): void {
    whenIdentified(this.#node, this.#scope, this.#options.place?.forkId, () => {
      const image = this.#node.host.image();
      // A cluster that has neither a backup nor a hold in another one has nothing that a copy could delete.
      const usesStore = this.#options.hasStore || image.backupHead || notesOf(image, "source").size > 0;
      if (usesStore) this.#scope.run(this.#moves.record());
      done();
    });
  }

  /** Call this with true before the controller's first round, and only after {@link start} is done. */
  controllerChanged(isController: boolean): void {
    this.#duties?.scope.close();
    this.#duties = null;
    if (!isController) return;
    const node = this.#node;
    const { hasStore } = this.#options;
    const scope = node.createScope();
    const keeper = new SourceKeeper(node, { hasStore, host: this.host, mayDelete: this.mayDelete });
    const watch = hasStore ? new HoldWatch(node) : null;
    this.#duties = { scope, keeper, watch };
    scope.run(keeper.run());
    if (watch !== null) scope.run(watch.run());
  }

  /** Lists the holds in the cluster's backup now, if this node is the controller. */
  refreshHolds(): void {
    const duties = this.#duties;
    if (duties?.watch) duties.scope.run(duties.watch.refresh());
  }

  *findings(): Iterable<Finding> {
    const { host } = this.#node;
    yield* this.#moves.findings();
    yield* sourceFindings(host.image(), host.clusterId);
    yield* this.#duties?.keeper.findings() ?? [];
    yield* this.#duties?.watch?.findings() ?? [];
  }
}
