import { BoundInvariants, type Bounds } from "./bounds.ts";
import { DeletionInvariants } from "./deletion-invariants.ts";
import { MetadataInvariants } from "./metadata-invariants.ts";
import { type ObservedDisk, type ObservedImage, type ObservedNode, UNSEEN_DISK } from "./observed.ts";
import { ProducerIdInvariants } from "./producer-id-invariants.ts";
import { RaftInvariants } from "./raft-invariants.ts";
import { ReplicaGlance } from "./replica-glance.ts";
import { ReplicaInvariants } from "./replica-invariants.ts";

/** Everything that always holds, looked at after every step of every node. Throws a `Violation` where it does not. */
export class Invariants {
  readonly replicas: ReplicaInvariants;
  readonly deletions = new DeletionInvariants((log) => this.replicas.shadowOf(log));
  readonly producerIds = new ProducerIdInvariants();
  readonly #raft = new RaftInvariants();
  readonly #metadata = new MetadataInvariants();
  readonly #bounds: BoundInvariants;
  readonly #glance = new ReplicaGlance((log) => this.replicas.shadowOf(log));
  readonly #diskOf: (node: number) => ObservedDisk;
  /** The node's parts in the process life that is watched. */
  readonly #lives = new Map<number, ObservedNode>();
  /** Nodes that came back with another disk, and were not seen since. */
  readonly #replaced = new Set<number>();
  /** Nodes whose folder is not what it was, and that were not seen since. */
  readonly #changed = new Set<number>();

  constructor(
    bounds: Bounds,
    diskOf: (node: number) => ObservedDisk = () => UNSEEN_DISK,
    isCompacted: (topic: string) => boolean = () => false,
    isRelaxed: (topic: string) => boolean = () => false,
  ) {
    this.replicas = new ReplicaInvariants(isCompacted, isRelaxed);
    this.#diskOf = diskOf;
    this.#bounds = new BoundInvariants(bounds);
  }

  /** The next life of the node begins with another disk: what it held is gone, and is not asked for. */
  diskReplaced(node: number): void {
    this.#replaced.add(node);
  }

  /** The next life of the node begins with a folder that somebody has changed: what is missing there is not asked for. */
  folderChanged(node: number): void {
    this.#changed.add(node);
  }

  /** What none of these nodes has of all that is committed: null where they have everything, one or the other. */
  whatIsLost(nodes: readonly number[]): string | null {
    const lives = nodes.flatMap((node) => this.#lives.get(node) ?? []);
    const lastIndex = Math.max(0, ...lives.map(({ raftLog }) => raftLog.lastIndex()));
    const { committedIndex } = this.#raft;
    if (lastIndex < committedIndex) return `the metadata log ends at ${lastIndex}, and ${committedIndex} are committed`;
    const topics = this.newestImage?.topics.values() ?? [];
    return this.replicas.lackedByAll(
      [...topics],
      lives.flatMap(({ wal }) => [...wal.partitions()]),
    );
  }

  /** The newest metadata that any node has shown, whether or not it runs. */
  get newestImage(): ObservedImage | null {
    const images = [...this.#lives.values()].map(({ metadata }) => metadata.image);
    return images.reduce<ObservedImage | null>(
      (newest, image) => (image.appliedIndex > (newest?.appliedIndex ?? -1) ? image : newest),
      null,
    );
  }

  /** A callback of the node has run. `wallMs`: the latest time by which it may hold records to be old. */
  afterStep(node: number, observed: ObservedNode, wallMs: () => number): void {
    const raft = observed.loop.basicStatus();
    if (this.#lives.get(node) !== observed) this.#begin(node, observed);
    this.#raft.afterStep(node, raft, observed.raftLog);
    this.#metadata.afterStep(node, observed.metadata.image);
    const replicas = observed.replicas.all();
    if (this.#glance.isSame(node, replicas)) return this.#bounds.afterStep(node, observed);
    this.replicas.afterStep(node, replicas, observed.metadata.image);
    this.deletions.afterStep(node, replicas, wallMs);
    this.#glance.note(node, replicas);
    this.#bounds.afterStep(node, observed);
  }

  #begin(node: number, observed: ObservedNode): void {
    const before = this.#lives.get(node);
    if (before !== undefined) {
      this.deletions.stopped(before.replicas.all());
      this.replicas.stopped(before.replicas.all());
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
    this.#lives.set(node, observed);
    this.#glance.forget(node);
    this.#raft.started(node, observed.loop.basicStatus(), observed.raftLog);
    this.#metadata.started(node);
    this.replicas.recovered(node, observed.wal.partitions(), this.#diskOf(node));
  }
}
