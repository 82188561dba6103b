/**
 * Adds released member names to the internals that `@chronik/broker/testing` exposes, and declares their types.
 *
 * The names are added to the prototypes, because a wrapper would change an object's identity and miss the objects that
 * the broker creates later, such as partitions. A process that does not use this entry point never has them.
 */
import type { NodeId } from "@chronik/raft-core";
import { BootstrapUsers } from "../controller/duties/bootstrap-users.ts";
import { Quorum } from "../controller/quorum/quorum.ts";
import { QuorumKeeper } from "../controller/quorum/quorum-keeper.ts";
import { type MetadataImage, withDeprecatedFields } from "../inspect/deprecated-image.ts";
import type { CommandResult, MetadataCommand as CurrentCommand, SetDesiredRole } from "../metadata/command.ts";
import type { MetadataImage as CurrentImage } from "../metadata/image.ts";
import { MetadataLog } from "../metadata/metadata-log.ts";
import { TestCluster as CurrentTestCluster } from "../metadata/testing/cluster.ts";
import { ReplicaManager as CurrentReplicaManager } from "../partitions/replica/lifecycle/replica-manager.ts";
import type { ReplicaManagerOptions } from "../partitions/replica/lifecycle/replica-manager-options.ts";
import { Partition as CurrentPartition } from "../partitions/replica/partition.ts";
import { tryPeerHandlers } from "../peers/index.ts";
import type { NodeComponents as CurrentAssembly } from "./components.ts";

/** @deprecated Use the kind `setDesiredRole`. */
type DeprecatedCommand = Omit<SetDesiredRole, "kind"> & { readonly kind: "seatNode" };

/** A command of the metadata log. */
export type MetadataCommand = CurrentCommand | DeprecatedCommand;

interface FailOptions {
  /** Whether the metadata already records the failure. Default false. */
  readonly reported?: boolean;
  /** @deprecated Use `reported`. */
  readonly told?: boolean;
}

/** A node's replica of one partition. */
export interface Partition extends CurrentPartition {
  fail(error: Error, options?: FailOptions): void;
  /** @deprecated Use `followerDisconnected`. */
  followerGone(node: NodeId): void;
}

interface StartOptions {
  readonly isNewDirectory?: boolean;
  /** @deprecated Use `isNewDirectory`. */
  readonly isNewFolder?: boolean;
}

/** Opens a node's replicas, applies metadata changes to them, and replicates their logs. */
export interface ReplicaManager extends CurrentReplicaManager {
  start(image: CurrentImage, options?: StartOptions, done?: () => void): void;
  /** Returns this node's replica of a partition, if it has one. */
  partition(topicId: string, partition: number): Partition | undefined;
  /** Returns this node's replicas. */
  all(): readonly Partition[];
  /** @deprecated Use `awaitsDiskSpace`. */
  isPaused(partition: CurrentPartition): boolean;
}

type ProposeArguments = Parameters<MetadataLog["propose"]>;

interface InspectedMetadata extends MetadataLog {
  readonly image: MetadataImage;
  onChange(listener: (before: MetadataImage, after: MetadataImage) => void): () => void;
  propose(command: MetadataCommand, options: ProposeArguments[1], done: ProposeArguments[2]): void;
}

interface InspectedUsers extends BootstrapUsers {
  /** @deprecated Use `whenCreated`. */
  whenThere(done: () => void): void;
}

interface InspectedKeeper extends QuorumKeeper {
  /** @deprecated Use `onPeerConnected`. */
  somebodyCame(): void;
}

interface InspectedQuorum extends Quorum, Responder {
  readonly keeper: InspectedKeeper;
  /** @deprecated Use `accepts`. */
  isHeard(...message: Parameters<Quorum["accepts"]>): boolean;
}

/** The components that handle peer requests, except the quorum. */
const RESPONDERS = [
  "stopArbiter",
  "placement",
  "uncleanElections",
  "scrubber",
  "schemaLog",
  "appender",
  "peerTransactions",
  "shareGroups",
] as const;

interface Responder {
  /** @deprecated Use `BrokerNode.onPeerRequest`. */
  asked(request: Uint8Array, respond: (bytes: Uint8Array) => void): boolean;
}

type Responders = { readonly [Name in (typeof RESPONDERS)[number]]: CurrentAssembly[Name] & Responder };

/** The components of a node, as `inspectNode` returns them. */
export interface NodeAssembly extends Omit<CurrentAssembly, keyof Responders>, Responders {
  readonly metadata: InspectedMetadata;
  readonly standingOptions: () => ReturnType<CurrentAssembly["standingOptions"]> & { readonly image: MetadataImage };
  readonly bootstrapUsers: InspectedUsers;
  readonly quorum: InspectedQuorum;
  readonly replicas: ReplicaManager;
  readonly scrubber: Responders["scrubber"] & { readonly conditions: Responder & { stop(): void } };
  /** @deprecated Use `bootstrapUsers`. */
  readonly foundingUsers: InspectedUsers;
  /** @deprecated Use `peerTransactions`. */
  readonly transactionAnswers: Responders["peerTransactions"];
}

export function withDeprecatedParts(assembly: CurrentAssembly): NodeAssembly {
  const { quorum, scrubber } = assembly;
  for (const component of [...RESPONDERS.map((name) => assembly[name]), quorum, scrubber.conditions]) {
    const asked: Responder["asked"] = (request, respond) => tryPeerHandlers(component.peerHandlers, request, respond);
    Object.assign(component, { asked });
  }
  const stop = (): void => {
    for (const handler of scrubber.conditions.peerHandlers) handler.stop();
  };
  Object.assign(scrubber.conditions, { stop });
  const parts = { foundingUsers: assembly.bootstrapUsers, transactionAnswers: assembly.peerTransactions };
  return Object.assign(assembly, parts) as NodeAssembly;
}

export function withCurrentKind(command: MetadataCommand): CurrentCommand {
  return command.kind === "seatNode" ? { ...command, kind: "setDesiredRole" } : command;
}

/** Applies commands to an image and checks its invariants after each. Starts at the highest feature level. */
export class TestCluster extends CurrentTestCluster {
  declare image: MetadataImage;

  constructor() {
    super();
    withDeprecatedFields(this.image);
  }

  /** Applies a command, and returns its result. */
  override apply(command: MetadataCommand): CommandResult {
    const result = super.apply(withCurrentKind(command));
    withDeprecatedFields(this.image);
    return result;
  }

  override do(command: MetadataCommand): void {
    super.do(withCurrentKind(command));
  }
}

interface ManagerOptions extends Omit<ReplicaManagerOptions, "awaitsRepair"> {
  readonly awaitsRepair?: (partition: Partition) => boolean;
}

/** The constructor of the `ReplicaManager` interface. */
export const ReplicaManager = CurrentReplicaManager as {
  new (options: ManagerOptions): ReplicaManager;
  readonly prototype: ReplicaManager;
};

/** Adds or replaces members of a class. Like those that the class declares, they are not enumerable. */
function extend<Extended>(target: { prototype: object }, members: Partial<Extended> & ThisType<Extended>): void {
  for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(members))) {
    Object.defineProperty(target.prototype, name, { ...(member as PropertyDescriptor), enumerable: false });
  }
}

extend<InspectedUsers>(BootstrapUsers, {
  whenThere(done) {
    this.whenCreated(done);
  },
});

extend<InspectedKeeper>(QuorumKeeper, {
  somebodyCame() {
    this.onPeerConnected();
  },
});

extend<InspectedQuorum>(Quorum, {
  isHeard(...message) {
    return this.accepts(...message);
  },
});

const { fail } = CurrentPartition.prototype;
extend<Partition>(CurrentPartition, {
  fail(error, options = {}) {
    fail.call(this, error, { ...options, reported: options.reported ?? options.told ?? false });
  },
  followerGone(node) {
    this.followerDisconnected(node);
  },
});

const { start } = CurrentReplicaManager.prototype;
extend<ReplicaManager>(CurrentReplicaManager, {
  start(image, options = {}, done) {
    start.call(
      this,
      image,
      { ...options, isNewDirectory: options.isNewDirectory ?? options.isNewFolder ?? false },
      done,
    );
  },
  isPaused(partition) {
    return this.awaitsDiskSpace(partition);
  },
});

const { onChange, propose } = MetadataLog.prototype;
const currentImage = Object.getOwnPropertyDescriptor(MetadataLog.prototype, "image")!.get!;
extend<InspectedMetadata>(MetadataLog, {
  get image() {
    return withDeprecatedFields(currentImage.call(this));
  },
  onChange(listener) {
    return onChange.call(this, (before, after) => listener(withDeprecatedFields(before), withDeprecatedFields(after)));
  },
  propose(command, options, done) {
    propose.call(this, withCurrentKind(command), options, done);
  },
});
