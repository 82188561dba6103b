/**
 * Reports this node's disk to the controller, from when it is slow until the metadata no longer records a stall.
 *
 * The reports also stand in for the Raft messages that the node cannot send without a write. They keep it from being
 * fenced, make the leader send it the committed metadata, and carry its proposals. The node thus resigns and redirects
 * its clients like any other that has lost a leadership.
 *
 * Invariants:
 * - At most one report is in flight.
 * - The node asks to return only after its disk has been healthy for the hold period, which doubles each time that the
 *   disk stalls again soon. The first period suffices if a partition rejects writes without this node.
 */
import type { BasicStatus, NodeId } from "@chronik/raft-core";
import {
  electionContext,
  leastInSync,
  type MetadataImage,
  NO_LEADER,
  NO_NODE,
  type NodeRegistration,
} from "../../metadata/index.ts";
import { sendPeerRequest } from "../../peers/index.ts";
import type { Address, Clock, Logger, PeerNetwork } from "../../ports.ts";
import type { DiskMonitor, DiskStall } from "./disk-monitor.ts";
import { STALL_REPORT, type StallReport } from "./stall-messages.ts";

/** The longest hold period, in multiples of the first: about five minutes by default. */
const HOLD_FACTOR_MAX = 32;
/** The hold period starts over if the node has been back for this long. */
const BACKOFF_RESET_MS = 10 * 60_000;
/** Keeps a report below the size limit of a peer request. Proposals that do not fit are resent by their proposers. */
const PROPOSAL_BYTES_MAX = 512 * 1024;

export interface StallReporterOptions {
  readonly self: NodeId;
  readonly incarnation: string;
  readonly dataDir: string;
  readonly monitor: DiskMonitor;
  readonly image: () => MetadataImage;
  readonly raft: () => Pick<BasicStatus, "leader" | "term" | "commit">;
  /** Receives the reports while this node is the controller. */
  readonly reportLocally: (report: StallReport) => void;
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
}

export class StallReporter {
  readonly #options: StallReporterOptions;
  #isFailedOver = false;
  #holdMs = 0;
  #returnedMs = Number.NEGATIVE_INFINITY;
  #isSending = false;
  /** Whether the controller may believe that the disk is stalled, and must be told if it no longer is. */
  #hasReportedStall = false;
  #proposals: { readonly data: Uint8Array }[] = [];
  #proposalBytes = 0;

  constructor(options: StallReporterOptions) {
    this.#options = options;
  }

  /** Whether the metadata records that this node's disk has stalled. */
  get isFailedOver(): boolean {
    return this.#isFailedOver;
  }

  /** Null while the disk is not stalled, and the node is not waiting to return. */
  get stall(): DiskStall | null {
    const { monitor, self, dataDir } = this.#options;
    if (!monitor.isStalled && !this.#isFailedOver) return null;
    const directory = monitor.directory ?? dataDir;
    const description = monitor.isStalled
      ? `the disk of node ${self} has stalled: writes to ${directory} do not complete`
      : `the disk of node ${self} had stalled: writes to ${directory} must be prompt for ` +
        `${Math.ceil(this.#holdMs / 1000)} s before the node returns`;
    return { directory, isRecovering: !monitor.isStalled, isFailedOver: this.#isFailedOver, description };
  }

  imageChanged(): void {
    const { monitor, clock, logger } = this.#options;
    const registration = this.#registration;
    const isFailedOver = registration?.diskStalled === true;
    if (isFailedOver === this.#isFailedOver) return;
    this.#isFailedOver = isFailedOver;
    if (isFailedOver) {
      const isRepeated = clock.monotonicMs() - this.#returnedMs < BACKOFF_RESET_MS;
      this.#holdMs = isRepeated ? Math.min(2 * this.#holdMs, HOLD_FACTOR_MAX * monitor.limitMs) : monitor.limitMs;
      SIMULATION: globalThis.chronikSometimes?.("a node leaves the ISRs, since its disk has stalled");
      logger.warn("the disk has stalled: this node left the ISRs, and other in-sync replicas lead its partitions", {
        directory: monitor.directory,
        holdMs: this.#holdMs,
      });
      return;
    }
    this.#returnedMs = clock.monotonicMs();
    if (registration?.fenced !== false) return;
    SIMULATION: globalThis.chronikSometimes?.("a node comes back whose disk had stalled");
    logger.info("the disk has stayed healthy: this node rejoins the ISRs and can lead partitions");
  }

  /** Called with each proposal of this node. The metadata log discards the duplicate if Raft delivers it too. */
  proposed(data: Uint8Array): void {
    const { self, monitor, raft } = this.#options;
    // A controller's decisions must not reach its successor, which judges for itself.
    if (!(monitor.isSlow || monitor.isStalled) || raft().leader === self) return;
    if (this.#proposalBytes + data.length > PROPOSAL_BYTES_MAX) return;
    this.#proposals.push({ data });
    this.#proposalBytes += data.length;
  }

  /** Sends a report if one is needed. Called after each check of the disk. */
  report(): void {
    if (this.#isSending) return;
    const proposals = this.#proposals;
    if (proposals.length > 0) this.#proposals = [];
    this.#proposalBytes = 0;
    const { self, incarnation, monitor, raft, reportLocally, addressOf, network, logger } = this.#options;
    if (!monitor.isSlow && !monitor.isStalled && !this.#isFailedOver && !this.#hasReportedStall) return;
    const { leader, term, commit } = raft();
    if (leader === NO_NODE || this.#registration === undefined) return;
    const mayReturn = this.#isFailedOver && this.#hasWaited();
    const report = { nodeId: self, incarnation, isStalled: monitor.isStalled, mayReturn, term, commit, proposals };
    this.#hasReportedStall ||= report.isStalled;
    if (leader === self) {
      this.#hasReportedStall = report.isStalled;
      return reportLocally(report);
    }
    const address = addressOf(leader);
    if (address === undefined) return;
    this.#isSending = true;
    sendPeerRequest(STALL_REPORT, { network }, address, report, (result) => {
      this.#isSending = false;
      // The next check sends another, and the transport logs a peer that stays unreachable.
      if (result instanceof Error) logger.debug("cannot report the disk's state", { reason: result.message });
      else this.#hasReportedStall = report.isStalled;
    });
  }

  #hasWaited(): boolean {
    const { monitor, image, self } = this.#options;
    return monitor.healthyMs >= this.#holdMs || (monitor.healthyMs >= monitor.limitMs && isNeeded(image(), self));
  }

  /** The registration of this process, if it has one. */
  get #registration(): NodeRegistration | undefined {
    const { image, self, incarnation } = this.#options;
    const node = image().nodes.get(self);
    return node?.incarnation === incarnation ? node : undefined;
  }
}

/** Whether a partition with a replica on this node rejects writes until a further replica can write. */
function isNeeded(image: MetadataImage, node: NodeId): boolean {
  for (const topic of image.topics.values()) {
    const context = electionContext(image, topic);
    for (const partition of topic.partitions) {
      if (!partition.replicas.includes(node) || partition.leader === NO_LEADER) continue;
      const others = partition.isr.filter((member) => member !== node);
      if (others.length < (leastInSync(partition, context) ?? 1)) return true;
    }
  }
  return false;
}
