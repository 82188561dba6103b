/**
 * Keeps this process registered. Compares the node's entry in the metadata image with the desired state ("in" or "out")
 * and proposes one command at a time until they match:
 *
 * - in, but not registered, or registered by an earlier incarnation: register
 * - in, but the registration was rejected: fence the earlier incarnation, which may hold an address that another needs
 * - in, but the metadata lacks the node's current values of the shared settings: state them
 * - in, but fenced: unfence, since a node that can read the image is alive
 * - out, but not fenced: fence, so that leadership moves before the process stops (controlled shutdown)
 *
 * A node waits until the controller has set a feature level at which this version runs (`first-level.ts`).
 *
 * Attempts back off exponentially, so that a node too slow to stay unfenced does not cause constant elections.
 *
 * Invariants:
 * - At most one proposal is in flight.
 * - A node that was removed from the cluster never registers again with the same data directory, and must stop.
 * - A process whose registration was replaced by a later process never registers again, and must stop.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { Scope, sleep, type Task, TaskSlot, waitAtMost } from "@chronik/wal/internal";
import type { SettingValues } from "../../config/index.ts";
import type {
  CommandResult,
  Endpoint,
  Metadata,
  MetadataCommand,
  NodeRegistration,
  RegisterNode,
  TopicPartitions,
  UnsyncedReplica,
} from "../../metadata/index.ts";
import { isRemoved, LEVELS, missingStatement, storedTopic, waitForImage } from "../../metadata/index.ts";
import type { Address, Clock, Logger, Timers } from "../../ports.ts";
import { HOW_TO_MIGRATE, needsMigration } from "../quorum/earlier-release.ts";
import { ReplacedError } from "./replaced-error.ts";

/** A controller of this version migrates the metadata well within this time. */
const MIGRATION_WARNING_MS = 10_000;

export interface RegistrationSettings {
  /** Timeout of one proposal, after which the image is checked again. Default 5000. */
  readonly proposalTimeoutMs: number;
  /** Initial backoff between attempts; doubles each time. Default 100. */
  readonly retryDelayMsMin: number;
  /** Default 2000. */
  readonly retryDelayMsMax: number;
  /** The backoff resets after this long without an attempt. Default 10,000. */
  readonly calmMs: number;
}

export const REGISTRATION_DEFAULTS: RegistrationSettings = {
  proposalTimeoutMs: 5000,
  retryDelayMsMin: 100,
  retryDelayMsMax: 2000,
  calmMs: 10_000,
};

export interface RegistrationOptions {
  readonly nodeId: NodeId;
  /** Identifies this run of the process. */
  readonly incarnation: string;
  /** Identifies the data directory. A changed id means that the node has lost all its data. */
  readonly directoryId: string;
  readonly rack: string | null;
  /** See `NodeRegistration.machine`. */
  readonly machine?: NodeId;
  /** The node's default of `min.insync.replicas`, until the nodes share their settings. */
  readonly minInsyncReplicas: number;
  /** The shared settings that the node's own configuration has. */
  readonly stated: SettingValues;
  /** The address at which other nodes reach this one. */
  readonly controller: Address;
  /** The previous incarnation, if it shut down cleanly; otherwise null. */
  readonly stoppedIncarnation: string | null;
  /** Number of times the data directory has been opened; 0 if unknown. */
  readonly directoryStarts: number;
  /** Ids that the directory had before it lost part of the metadata log. */
  readonly earlierDirectoryIds: readonly string[];
  /** Replicas that may lack acknowledged records if an earlier incarnation crashed. */
  readonly unsyncedReplicas: () => readonly UnsyncedReplica[];
  /** Replicas that a repair has truncated since the last registration. Default: none. */
  readonly truncatedReplicas?: () => readonly UnsyncedReplica[];
  /** Replicas whose logs are currently unusable. */
  readonly failedReplicas: () => readonly TopicPartitions[];
  readonly metadata: Metadata;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Another process has registered as this node; this one must stop. Called at most once. */
  readonly onReplaced: (error: ReplacedError) => void;
  /** Called before the process registers. If it returns false, the process never does, and must stop. */
  readonly mayRegister?: () => boolean;
  /** Whether the quorum may still need this node's vote, including for its own removal. */
  readonly hasVote: () => boolean;
  /** The node was removed from the cluster; this process must stop. Called at most once. */
  readonly onRemoved: () => void;
  readonly settings?: Partial<RegistrationSettings>;
}

type DesiredState =
  | { readonly kind: "none" }
  | { readonly kind: "in"; readonly endpoints: readonly Endpoint[] }
  | { readonly kind: "out" };

export class Registration {
  readonly #options: RegistrationOptions;
  readonly #settings: RegistrationSettings;
  readonly #unsubscribe: () => void;
  readonly #scope: Scope;
  readonly #retry: TaskSlot;
  #desired: DesiredState = { kind: "none" };
  /** Called when the image matches the desired state. */
  #fulfilled: (() => void) | null = null;
  #seenOwn = false;
  #wasRejected = false;
  #lastKind: MetadataCommand["kind"] | null = null;
  #proposing = false;
  #delayMs = 0;
  /** No attempt before this. */
  #earliestMs = Number.NEGATIVE_INFINITY;

  constructor(options: RegistrationOptions) {
    this.#options = options;
    this.#settings = { ...REGISTRATION_DEFAULTS, ...options.settings };
    this.#scope = new Scope(options.timers);
    this.#retry = new TaskSlot(this.#scope);
    this.#unsubscribe = options.metadata.onChange(() => this.#reconcileLater());
  }

  /**
   * Registers this process, tries until it succeeds, and keeps the node unfenced from then on. `done` is called once,
   * never from inside this call, when the image shows the registration; not at all after `leave`, `stop` or a
   * replacement.
   */
  register(endpoints: readonly Endpoint[], done: () => void): void {
    this.#want({ kind: "in", endpoints }, done);
    this.#scope.run(this.#warnOfMissingMigration());
  }

  /**
   * Gives up all leadership. Calls `done` once, asynchronously: with `true` when the image shows the node as fenced, or
   * with `false` after `timeoutMs`.
   */
  leave({ timeoutMs }: { readonly timeoutMs: number }, done: (left: boolean) => void): void {
    const leaving = waitAtMost(timeoutMs, false, (left) => this.#want({ kind: "out" }, () => left(true)));
    this.#scope.run(leaving, (hasLeft) => {
      this.stop();
      done(hasLeft);
    });
  }

  /** Stops proposing and drops pending callbacks. */
  stop(): void {
    this.#unsubscribe();
    this.#desired = { kind: "none" };
    this.#fulfilled = null;
    this.#scope.close();
  }

  #want(desired: DesiredState, fulfilled: () => void): void {
    this.#desired = desired;
    this.#fulfilled = fulfilled;
    // Earlier backoff does not delay a new desired state.
    this.#earliestMs = Number.NEGATIVE_INFINITY;
    this.#reconcileLater();
  }

  /** Deferred so that the rest of the node has acted on the image first. */
  #reconcileLater(): void {
    this.#options.timers.defer(() => this.#reconcile());
  }

  #reconcile(): void {
    if (this.#desired.kind === "none") return;
    const { nodeId, incarnation, metadata, onRemoved } = this.#options;
    if (this.#desired.kind === "in" && isRemoved(metadata.image, this.#options)) {
      if (this.#options.hasVote()) return this.#retry.start(this.#reconcileAfter(this.#settings.retryDelayMsMin));
      this.stop();
      onRemoved();
      return;
    }
    const node = metadata.image.nodes.get(nodeId);
    const own = node?.incarnation === incarnation;
    if (own) this.#seenOwn = true;
    else if (this.#seenOwn && node !== undefined) {
      this.#replaced(node);
      return;
    }
    if (this.#proposing) return;
    if (metadata.image.featureLevel < LEVELS.oldest) {
      // This process has not registered, so it has nothing to hand over.
      if (this.#desired.kind === "out") this.#fulfill();
      return;
    }
    if (this.#desired.kind === "in" && !own && this.#options.mayRegister?.() === false) return this.stop();
    const command = this.#missing(node, own);
    if (command === null) this.#fulfill();
    else this.#attempt(command);
  }

  *#warnOfMissingMigration(): Task {
    const { metadata, logger } = this.#options;
    if (yield* waitForImage(metadata, (image) => !needsMigration(image), MIGRATION_WARNING_MS)) return;
    logger.warn(`this node waits, because the controller runs an earlier version; ${HOW_TO_MIGRATE}`);
  }

  /** The command that brings the image closer to the desired state; null if they match. */
  #missing(node: NodeRegistration | undefined, own: boolean): MetadataCommand | null {
    const { image } = this.#options.metadata;
    const { nodeId, incarnation, directoryId, rack, machine, minInsyncReplicas, controller } = this.#options;
    // Two nodes that restart with each other's address both respond to the controller, so neither would be fenced.
    if (this.#wasRejected && !own && node?.fenced === false && node.directoryId === directoryId) {
      return { kind: "fenceNode", nodeId, nodeEpoch: node.nodeEpoch };
    }
    if (this.#desired.kind === "in" && !own) {
      const { endpoints } = this.#desired;
      const identity = { nodeId, incarnation, directoryId, previousNodeEpoch: node?.nodeEpoch ?? 0, endpoints, rack };
      const failed = this.#options.failedReplicas();
      const machineField = machine !== undefined && { machine };
      return {
        kind: "registerNode",
        ...identity,
        ...machineField,
        failed,
        ...this.#directoryState(node),
        minInsyncReplicas,
        controller,
      };
    }
    const statement = this.#desired.kind === "in" && missingStatement(image, nodeId, this.#options.stated);
    if (statement) return statement;
    if (node === undefined || !own || node.fenced === (this.#desired.kind === "out")) return null;
    return { kind: this.#desired.kind === "out" ? "fenceNode" : "unfenceNode", nodeId, nodeEpoch: node.nodeEpoch };
  }

  /** The registration fields that describe what survived in the data directory. */
  #directoryState(node: NodeRegistration | undefined): Partial<RegisterNode> {
    const { stoppedIncarnation, directoryStarts, earlierDirectoryIds } = this.#options;
    const unsynced = this.#unsyncedSince(node);
    return {
      ...(unsynced.length > 0 && { unsynced }),
      stoppedIncarnation,
      ...(directoryStarts > 0 && { directoryStarts }),
      ...(earlierDirectoryIds.length > 0 && { earlierDirectoryIds }),
    };
  }

  /**
   * Replicas for which the last registered incarnation may have lost data. A clean shutdown of a later incarnation that
   * never registered proves nothing about it (KIP-966 compares broker epochs for the same reason).
   */
  #unsyncedSince(node: NodeRegistration | undefined): readonly UnsyncedReplica[] {
    const { incarnation, stoppedIncarnation, unsyncedReplicas, truncatedReplicas, metadata } = this.#options;
    if (node === undefined || node.incarnation === incarnation) return [];
    const truncated = truncatedReplicas?.() ?? [];
    if (node.incarnation !== stoppedIncarnation) return [...unsyncedReplicas(), ...truncated];
    // A failed log was not synced at the shutdown, and has not led since, so no loss has been recorded for it.
    const hasFailed = ({ topicId, partition }: UnsyncedReplica) =>
      storedTopic(metadata.image, topicId)?.partitions[partition]?.failed?.includes(node.nodeId) === true;
    return [...unsyncedReplicas().filter(hasFailed), ...truncated];
  }

  #attempt(command: MetadataCommand): void {
    const nowMs = this.#options.clock.monotonicMs();
    // The statement completes the registration, whose backoff would delay every start.
    const followsRegistration = command.kind === "alterNodeConfigs" && this.#lastKind === "registerNode";
    if (nowMs < this.#earliestMs && !followsRegistration) {
      this.#retry.start(this.#reconcileAfter(this.#earliestMs - nowMs));
      return;
    }
    if (!followsRegistration) this.#backOff(nowMs);
    this.#lastKind = command.kind;
    this.#proposing = true;
    if (command.kind === "unfenceNode") {
      SIMULATION: globalThis.chronikSometimes?.("a fenced node requests to be unfenced");
    }
    this.#options.metadata.propose(command, { timeoutMs: this.#settings.proposalTimeoutMs }, (result) => {
      this.#proposing = false;
      this.#wasRejected = command.kind === "registerNode" && result.error === errorCodes.INVALID_REQUEST;
      if (this.#desired.kind !== "none") this.#report(command, result);
      this.#reconcile();
    });
  }

  #backOff(nowMs: number): void {
    const { retryDelayMsMin, retryDelayMsMax, calmMs } = this.#settings;
    const calm = nowMs - this.#earliestMs >= calmMs;
    this.#delayMs = calm ? retryDelayMsMin : Math.min(2 * this.#delayMs, retryDelayMsMax);
    this.#earliestMs = nowMs + this.#delayMs;
  }

  *#reconcileAfter(delayMs: number): Task {
    yield* sleep(delayMs);
    this.#reconcile();
  }

  #fulfill(): void {
    const fulfilled = this.#fulfilled;
    this.#fulfilled = null;
    fulfilled?.();
  }

  #replaced(node: NodeRegistration): void {
    const { nodeId, incarnation, onReplaced } = this.#options;
    SIMULATION: globalThis.chronikSometimes?.("a process is replaced by a later one of its node");
    this.stop();
    onReplaced(new ReplacedError({ nodeId, incarnation, replacedBy: node.incarnation }));
  }

  #report(command: MetadataCommand, { error, message }: CommandResult): void {
    const { logger, nodeId } = this.#options;
    const fields = { node: nodeId, command: command.kind, error, reason: message };
    // A stale epoch is normal when a restarted node races with its previous incarnation; the next image resolves it.
    const usual = error === errorCodes.NONE || error === errorCodes.STALE_BROKER_EPOCH;
    if (usual) logger.debug("registration changed", fields);
    else logger.warn("broker registration failed; retrying", fields);
  }
}
