/**
 * The controller's decisions about stalled disks. While a node reports a slow disk, it has the other nodes probe
 * theirs, in rounds. It records a stall only if that lasts through a round in which:
 *
 * - A majority of the voters could write. The proposal is then committed at once. One that was made while all disks
 *   were stalled would be committed when they recover, and would move partitions for nothing.
 * - The nodes that share an ISR with it could write, or have stalled too. Other nodes may be about to report a stall,
 *   so the decision waits for them, but only for one more limit if there is a node that can take over.
 *
 * A controller whose own disk has stalled first transfers the Raft leadership, which takes no write.
 */
import type { NodeId } from "@chronik/raft-core";
import { sleep, type Task, wait } from "@chronik/wal/internal";
import type { CommandResult, Metadata, MetadataImage } from "../../metadata/index.ts";
import { sendPeerRequest } from "../../peers/index.ts";
import type { Address, Clock, Logger, PeerNetwork, Timers } from "../../ports.ts";
import type { Lifetime } from "../../subsystem/index.ts";
import type { RaftGroup } from "../raft/raft-group.ts";
import { majorityOf } from "../stop/stop-impact.ts";
import type { DiskMonitor } from "./disk-monitor.ts";
import { DISK_PROBE, type StallReport } from "./stall-messages.ts";

/** A node that has not reported for this long is healthy, or is about to be fenced. */
const REPORT_VALID_MS = 1000;
const POLL_MS = 50;
const PROPOSAL_TIMEOUT_MS = 2000;
/** Raft rejects proposals during a transfer, so one that fails must not be repeated at once. */
const TRANSFER_INTERVAL_MS = 5000;

export interface StallArbiterOptions {
  readonly self: NodeId;
  readonly monitor: Pick<DiskMonitor, "limitMs" | "slowMs" | "confirmWritable">;
  readonly metadata: Metadata;
  readonly loop: Pick<RaftGroup, "basicStatus" | "status" | "transferLeadership" | "reportStalled" | "propose">;
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly timers: Timers;
  readonly logger: Logger;
}

interface Reported {
  readonly nodeEpoch: number;
  readonly mayReturn: boolean;
  readonly atMs: number;
  /** When the node first reported the current stall; null if its disk is not stalled. */
  readonly stalledSinceMs: number | null;
}

/** Serves one period in which this node is the controller. */
export class StallArbiter {
  readonly #options: StallArbiterOptions;
  readonly #lifetime: Lifetime;
  readonly #reports = new Map<NodeId, Reported>();
  #isRunning = false;
  #transferredMs = Number.NEGATIVE_INFINITY;

  constructor(options: StallArbiterOptions, lifetime: Lifetime) {
    this.#options = options;
    this.#lifetime = lifetime;
  }

  received({ nodeId, incarnation, isStalled, mayReturn, term, commit, proposals }: StallReport): void {
    const { metadata, loop, clock } = this.#options;
    const node = metadata.image.nodes.get(nodeId);
    if (node?.incarnation !== incarnation) return;
    if (term !== loop.basicStatus().term || commit < 0) return;
    const atMs = clock.monotonicMs();
    const stalledSinceMs = isStalled ? (this.#reports.get(nodeId)?.stalledSinceMs ?? atMs) : null;
    this.#reports.set(nodeId, { nodeEpoch: node.nodeEpoch, mayReturn, atMs, stalledSinceMs });
    if (!this.#isRunning) {
      this.#isRunning = true;
      this.#lifetime.run(this.#run());
    }
    loop.reportStalled(nodeId, commit);
    if (proposals.length > 0) loop.propose(proposals.map(({ data }) => data));
  }

  *#run(): Task {
    const { self, monitor, clock } = this.#options;
    let probedMs = Number.NEGATIVE_INFINITY;
    for (; this.#dropOutdated() > 0; yield* sleep(POLL_MS)) {
      const returning = this.#reporting((node, { mayReturn }) => mayReturn && this.#isRecorded(node));
      if (returning.length > 0) yield* this.#record(returning, false);
      const undecided = this.#reporting(
        (node, { stalledSinceMs }) => !this.#isRecorded(node) || (node === self && stalledSinceMs !== null),
      );
      const isNew = undecided.some((node) => (this.#reports.get(node)!.stalledSinceMs ?? probedMs) > probedMs);
      if (undecided.length === 0 || (!isNew && clock.monotonicMs() - probedMs < monitor.slowMs / 2)) continue;
      probedMs = clock.monotonicMs();
      const writable = yield* wait<ReadonlySet<NodeId>>((done) => this.#probe(done));
      this.#dropOutdated();
      yield* this.#decide(writable, probedMs);
    }
    this.#isRunning = false;
  }

  /** Returns the number of reports that remain. */
  #dropOutdated(): number {
    const { metadata, clock } = this.#options;
    for (const [nodeId, { nodeEpoch, atMs }] of this.#reports) {
      const node = metadata.image.nodes.get(nodeId);
      const isCurrent = node?.nodeEpoch === nodeEpoch && !node.fenced && clock.monotonicMs() - atMs < REPORT_VALID_MS;
      if (!isCurrent) this.#reports.delete(nodeId);
    }
    return this.#reports.size;
  }

  #isRecorded(node: NodeId): boolean {
    return this.#options.metadata.image.nodes.get(node)?.diskStalled === true;
  }

  #reporting(test: (node: NodeId, report: Reported) => boolean): NodeId[] {
    return [...this.#reports].filter(([node, report]) => test(node, report)).map(([node]) => node);
  }

  /** Finds the nodes that complete a write now. Returns a function that cancels the callback. */
  #probe(done: (writable: ReadonlySet<NodeId>) => void): () => void {
    const { self, monitor, metadata, addressOf, network, timers } = this.#options;
    const { nodes } = metadata.image;
    // The probe may wait for a write that is already in flight.
    const timeoutMs = 2 * monitor.slowMs;
    const open = new Set([...nodes.values()].filter(({ fenced }) => !fenced).map(({ nodeId }) => nodeId));
    const writable = new Set<NodeId>();
    const cancel = (): void => {
      open.clear();
      timer.cancel();
    };
    const finish = (): void => {
      cancel();
      done(writable);
    };
    const timer = timers.set(timeoutMs, finish);
    const responded = (node: NodeId, isWritable: boolean): void => {
      if (!open.delete(node)) return;
      if (isWritable) writable.add(node);
      if (open.size === 0) finish();
    };
    for (const node of [...open]) {
      const address = addressOf(node);
      if (node === self) monitor.confirmWritable((isWritable) => responded(node, isWritable));
      else if (address === undefined) responded(node, false);
      else {
        sendPeerRequest({ ...DISK_PROBE, timeoutMs }, { network }, address, null, (result) =>
          responded(node, !(result instanceof Error) && result.isWritable),
        );
      }
    }
    return cancel;
  }

  *#decide(writable: ReadonlySet<NodeId>, probedMs: number): Task {
    const { self, monitor, metadata, loop } = this.#options;
    const stalledMs = (node: NodeId) =>
      probedMs - (this.#reports.get(node)?.stalledSinceMs ?? Number.POSITIVE_INFINITY);
    const stalled = [...this.#reports.keys()].filter((node) => stalledMs(node) >= 0 && !writable.has(node));
    if (stalled.length === 0) return;
    const { voters } = loop.status().configuration;
    const able = voters.filter((voter) => writable.has(voter));
    if (able.length < majorityOf(voters)) {
      SIMULATION: globalThis.chronikSometimes?.("a stall moves nothing, since too few other disks are healthy");
      return;
    }
    if (stalled.includes(self) && this.#transfer(able.find((voter) => !this.#isRecorded(voter)))) return;
    const unrecorded = stalled.filter((node) => !this.#isRecorded(node));
    if (unrecorded.length === 0) return;
    const others = inSyncWith(metadata.image, unrecorded).filter((node) => !stalled.includes(node));
    const hasWaited = unrecorded.some((node) => stalledMs(node) >= monitor.limitMs);
    const isWritable = (node: NodeId) => writable.has(node);
    if (others.every(isWritable) || (hasWaited && others.some(isWritable))) yield* this.#record(unrecorded, true);
  }

  /** Returns whether a transfer has started. */
  #transfer(voter: NodeId | undefined): boolean {
    const { loop, clock, logger } = this.#options;
    if (voter === undefined || clock.monotonicMs() - this.#transferredMs < TRANSFER_INTERVAL_MS) return false;
    if (!loop.transferLeadership(voter).ok) return false;
    this.#transferredMs = clock.monotonicMs();
    SIMULATION: globalThis.chronikSometimes?.("a controller whose disk has stalled hands over");
    logger.warn("the disk has stalled: transferring the controller role", { to: voter });
    return true;
  }

  *#record(nodeIds: readonly NodeId[], diskStalled: boolean): Task {
    const { metadata, logger } = this.#options;
    const nodes = nodeIds.map((nodeId) => ({ nodeId, nodeEpoch: this.#reports.get(nodeId)!.nodeEpoch }));
    const fields = { nodes: nodeIds.join() };
    if (diskStalled) logger.warn("moving partitions away from nodes whose disk has stalled", fields);
    // It is never resent, because its evidence would be stale. The next round decides again.
    let isSent = false;
    const options = { timeoutMs: PROPOSAL_TIMEOUT_MS, isWithdrawn: () => isSent };
    const { error, message } = yield* wait<CommandResult>((done) => {
      metadata.propose({ kind: "setDisksStalled", nodes, diskStalled }, options, done);
      isSent = true;
    });
    if (error !== 0) logger.warn("recording the state of a disk failed; retrying", { ...fields, reason: message });
  }
}

/** Returns the members of all ISRs that include one of these nodes. */
function inSyncWith({ topics }: MetadataImage, nodes: readonly NodeId[]): NodeId[] {
  const members = new Set<NodeId>();
  for (const { partitions } of topics.values()) {
    for (const { isr } of partitions) {
      if (isr.some((node) => nodes.includes(node))) for (const node of isr) members.add(node);
    }
  }
  return [...members];
}
