import type { PartitionLog } from "@chronik/wal";
import { BoundInvariants, type Bounds } from "./bounds.ts";
import { CoordinatorExpiries } from "./coordinator-expiries.ts";
import { DeletionInvariants } from "./deletion-invariants.ts";
import { LossInvariants } from "./loss-invariants.ts";
import { MetadataInvariants } from "./metadata-invariants.ts";
import { type ObservedDisk, type ObservedImage, type ObservedNode, storedReplicas } from "./observed.ts";
import { ProducerIdInvariants } from "./producer-id-invariants.ts";
import { RaftInvariants } from "./raft-invariants.ts";
import { ReplicaChangeDetector } from "./replica-change-detector.ts";
import { ReplicaInvariants } from "./replica-invariants.ts";

export interface InvariantsInit {
  readonly bounds: Bounds;
  readonly diskOf: (node: number) => ObservedDisk;
  /** Whether the topic may be compacted. */
  readonly isCompacted: (topic: string) => boolean;
  /** Whether its records may be acknowledged before they are on disk. */
  readonly isRelaxed: (topic: string) => boolean;
  /** Whether the history checks must know which of its records were lost. */
  readonly mayLose: (topic: string) => boolean;
  readonly isUncleanByDefault: boolean;
  /** The rate of the fastest monotonic clock in the run. */
  readonly clockRateMax: number;
  readonly time: { readonly nowMs: number };
}

/** Checks all safety invariants after every step of every node, and throws a `Violation` if one fails. */
export class Invariants {
  readonly replicas: ReplicaInvariants;
  readonly deletions: DeletionInvariants;
  readonly expiries: CoordinatorExpiries;
  readonly metadata: MetadataInvariants;
  readonly losses: LossInvariants;
  readonly producerIds = new ProducerIdInvariants();
  readonly #raft = new RaftInvariants();
  readonly #bounds: BoundInvariants;
  readonly #changeDetector = new ReplicaChangeDetector((log) => this.replicas.shadowOf(log));
  readonly #diskOf: (node: number) => ObservedDisk;
  /** The components of each node's observed incarnation. */
  readonly #incarnations = new Map<number, ObservedNode>();
  /** Nodes that restarted with a new disk and have not been observed since. */
  readonly #replaced = new Set<number>();
  /** Nodes whose data directory was modified and that have not been observed since. */
  readonly #changed = new Set<number>();

  constructor(init: InvariantsInit) {
    const { bounds, diskOf, isCompacted, isRelaxed, mayLose, time } = init;
    const shadowOf = (log: PartitionLog) => this.replicas.shadowOf(log);
    const nodeOf = (node: number) => this.#incarnations.get(node);
    this.replicas = new ReplicaInvariants(isCompacted, isRelaxed, time, mayLose);
    this.metadata = new MetadataInvariants(init.isUncleanByDefault);
    this.deletions = new DeletionInvariants(shadowOf, time, init.clockRateMax);
    this.expiries = new CoordinatorExpiries(shadowOf, time);
    this.losses = new LossInvariants({ mayLose, isRelaxed, nodeOf, shadowOf, expiries: this.expiries.all, time });
    this.#diskOf = diskOf;
    this.#bounds = new BoundInvariants(bounds);
  }

  /** Records that the node's next incarnation starts with a new disk, so its earlier data is no longer required. */
  diskReplaced(node: number): void {
    this.#replaced.add(node);
  }

  /** Records that the node's data directory was modified externally, so data missing from it is no longer required. */
  directoryChanged(node: number): void {
    this.#changed.add(node);
  }

  /** Records that the node has set its corrupt metadata log aside. Its partition logs are still required. */
  metadataLogLost(node: number): void {
    this.#raft.emptied(node);
  }

  /** Describes committed data that none of these nodes has, or returns null if together they have all of it. */
  whatIsLost(nodes: readonly number[]): string | null {
    const incarnations = nodes.flatMap((node) => this.#incarnations.get(node) ?? []);
    const lastIndex = Math.max(0, ...incarnations.map(({ raftLog }) => raftLog.lastIndex()));
    const { committedIndex } = this.#raft;
    if (lastIndex < committedIndex) return `the metadata log ends at ${lastIndex}, and ${committedIndex} are committed`;
    const topics = this.newestImage?.topics.values() ?? [];
    return this.replicas.lackedByAll(
      [...topics],
      incarnations.flatMap(({ wal }) => [...wal.partitions()]),
    );
  }

  /** The newest metadata image observed on any node, running or not. */
  get newestImage(): ObservedImage | null {
    const images = [...this.#incarnations.values()].map(({ metadata }) => metadata.image);
    return images.reduce<ObservedImage | null>(
      (newest, image) => (image.appliedIndex > (newest?.appliedIndex ?? -1) ? image : newest),
      null,
    );
  }

  /** Checks a node after one of its callbacks. */
  afterStep(node: number, observed: ObservedNode): void {
    const raft = observed.loop.basicStatus();
    if (this.#incarnations.get(node) !== observed) this.#begin(node, observed);
    this.#raft.afterStep(node, raft, observed.raftLog);
    this.metadata.afterStep(node, observed.metadata.image);
    this.losses.afterStep(node, observed);
    const replicas = storedReplicas(observed);
    if (this.#changeDetector.isSame(node, replicas)) return this.#bounds.afterStep(node, observed);
    this.replicas.afterStep(node, replicas, observed.metadata.image);
    this.deletions.afterStep(node, replicas);
    this.expiries.afterStep(replicas);
    this.losses.replicasChanged(node, replicas);
    this.#changeDetector.note(node, replicas);
    this.#bounds.afterStep(node, observed);
  }

  #begin(node: number, observed: ObservedNode): void {
    const before = this.#incarnations.get(node);
    if (before !== undefined) {
      this.deletions.stopped(storedReplicas(before));
      this.replicas.stopped(storedReplicas(before));
      this.replicas.ended(node, before.metadata.image.nodes.get(node)?.nodeEpoch ?? 0);
    }
    if (this.#replaced.delete(node)) {
      this.#raft.emptied(node);
      this.replicas.forget(node, before?.metadata.image.nodes.get(node)?.directoryId);
    }
    if (this.#changed.delete(node)) {
      this.#raft.forget(node);
      this.replicas.changed(node, before?.metadata.image.nodes.get(node)?.nodeEpoch ?? 0);
    }
    this.#incarnations.set(node, observed);
    this.#changeDetector.forget(node);
    this.#raft.started(node, observed.loop.basicStatus(), observed.raftLog);
    this.metadata.started(node);
    this.replicas.recovered(node, observed.wal.partitions(), this.#diskOf(node));
  }
}
