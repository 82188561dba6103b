/**
 * Decides which writes must stop while nodes shut down, so that the last restore point has every acknowledged record.
 *
 * A node that stops alone hands its partitions over, and the others back up what is written later. Nothing stops for
 * it. No node can do that for a partition whose in-sync replicas all stop, or for any partition once the quorum is
 * gone. Their leaders reject writes from before the last point is cut.
 *
 * A stopping node keeps notifying all others. It marks itself before it sends a request, so if two nodes stop at the
 * same time, at least one of them learns of the other.
 */
import { NO_LEADER, type Partition, storedTopics } from "@chronik/broker/internal";
import { mapTasks, type Scope, sleep, type Task } from "@chronik/wal/internal";
import { BackupError, hasCode } from "./error.ts";
import type { PeerRequest, ResponseTo } from "./messages.ts";
import { type BackupNode, liveNodes } from "./node.ts";
import { attempt } from "./task-errors.ts";
import type { Uploader } from "./upload/uploader.ts";

const POLL_MS = 100;
/** How long a request counts. The writes of a node that keeps running resume after this time. */
const LEASE_MS = 2000;

type Notice = Extract<PeerRequest, { kind: "stopping" }>;
type Report = ResponseTo<Notice>;

const RUNNING: Report = { isStopping: false, isCommitting: false, unsaved: null };
/** Stands for the response of a node that rejects the request, because it has no backup. */
const WITHOUT_BACKUP: Report = { ...RUNNING };

export class Departures {
  readonly #node: BackupNode;
  readonly #scope: Scope;
  readonly #covered: Pick<Uploader, "coveredOffsets">;
  #isStopping = false;
  /** The latest request of each stopping node. */
  readonly #notices = new Map<number, { readonly isLast: boolean; readonly untilMs: number }>();
  /** The latest response of each node to this one; null if it has not responded. */
  readonly #reports = new Map<number, Report | null>();
  /** The node epoch in which each node last began a clean shutdown. Such a node logs its own outcome. */
  readonly #departed = new Map<number, number | undefined>();
  /** Whether another node has announced that its departure ends the quorum, before this one began to stop. */
  #hasSeenEnd = false;

  constructor(node: BackupNode, scope: Scope, covered: Pick<Uploader, "coveredOffsets">) {
    this.#node = node;
    this.#scope = scope;
    this.#covered = covered;
  }

  /** Begins this node's departure. It lasts until the service stops. */
  begin(): void {
    const { host } = this.#node;
    this.#isStopping = true;
    // Their senders may have restarted since.
    for (const [node, { isLast }] of this.#notices) if (!isLast) this.#notices.delete(node);
    this.#hold();
    for (const node of host.image().nodes.keys()) if (node !== host.nodeId) this.#scope.run(this.#notify(node));
  }

  handle({ node, isLast }: Notice): Report {
    this.#notices.set(node, { isLast, untilMs: this.#node.host.ports.clock.monotonicMs() + LEASE_MS });
    this.#noteDeparture(node);
    if (isLast) {
      this.#hasSeenEnd ||= !this.#isStopping;
      this.#hold();
    }
    return this.#report();
  }

  /** Returns once every node that responds has reported its state after the call, and holds what it has to. */
  *refresh(): Task {
    if (!this.#isStopping) return;
    const { host } = this.#node;
    for (let wasLast: boolean | undefined; wasLast !== this.#isLast;) {
      wasLast = this.#isLast;
      const nodes = liveNodes(host.image()).filter((node) => node !== host.nodeId && this.#reports.get(node) !== null);
      yield* mapTasks(nodes, nodes.length, (node) => this.#ask(node));
    }
  }

  /** Whether a partition that takes no more writes has records that are about to be committed. */
  get isCommitting(): boolean {
    return [this.#report(), ...this.#reports.values()].some((report) => report?.isCommitting);
  }

  /** Names a partition that takes no more writes, and that has records which no complete point is known to have. */
  get unsaved(): string | null {
    return this.#unsavedAmong([...this.#reports.values()]);
  }

  /** Like {@link unsaved}, without the other stopping nodes. They log their own outcome, which may be newer. */
  get unsavedToLog(): string | null {
    return this.#unsavedAmong([...this.#reports.values()].filter((report) => !report?.isStopping));
  }

  /** Whether another node has ended the quorum, so that the last point was its task. */
  get followsLastNode(): boolean {
    return this.#hasSeenEnd && this.isEnding;
  }

  /** Whether the voters that keep running are no majority. */
  get #isLast(): boolean {
    if (!this.#isStopping) return false;
    const { host } = this.#node;
    const voters = host.voters();
    const { nodes } = host.image();
    // A voter whose disk has stalled responds, but cannot acknowledge the commit of a later point.
    const isUp = (node: number) =>
      host.isConnected(node) && nodes.get(node)?.fenced === false && nodes.get(node)?.diskStalled !== true;
    return voters.filter((node) => this.#stays(node) && isUp(node)).length <= voters.length / 2;
  }

  /** Whether the cluster is about to lose its quorum. */
  get isEnding(): boolean {
    const nowMs = this.#node.host.ports.clock.monotonicMs();
    return this.#isLast || [...this.#notices.values()].some(({ isLast, untilMs }) => isLast && nowMs < untilMs);
  }

  #unsavedAmong(others: readonly (Report | null)[]): string | null {
    if (!this.isEnding) return this.#report().unsaved;
    return [this.#report(), ...others].find((report) => report?.unsaved)?.unsaved ?? this.#unreported();
  }

  /** Names a partition that no node can report on, as when its only in-sync replica has crashed. */
  #unreported(): string | null {
    const { host } = this.#node;
    const image = host.image();
    const voters = host.voters();
    const hasDeparted = (node: number) => this.#departed.get(node) === (image.nodes.get(node)?.nodeEpoch ?? -1);
    const responds = (node: number) => {
      const report = node === host.nodeId ? RUNNING : this.#reports.get(node);
      // A node that stops without a quorum does not wait for responses.
      if (report === undefined) return host.isConnected(node) || !voters.includes(node);
      return report !== null && report !== WITHOUT_BACKUP;
    };
    for (const { name, restore, partitions } of storedTopics(image)) {
      const found = partitions.find(
        ({ isr, leader }) => !isr.some((node) => hasDeparted(node) || (leader !== NO_LEADER && responds(node))),
      );
      if (found !== undefined && restore === undefined) return `${name}-${found.partition}`;
    }
    return null;
  }

  #noteDeparture(node: number): void {
    this.#departed.set(node, this.#node.host.image().nodes.get(node)?.nodeEpoch);
  }

  #stays(node: number): boolean {
    const { host } = this.#node;
    if (node === host.nodeId) return !this.#isStopping;
    const report = this.#reports.get(node);
    const hasNotified = host.ports.clock.monotonicMs() < (this.#notices.get(node)?.untilMs ?? 0);
    return report !== null && report?.isStopping !== true && !hasNotified;
  }

  #hold(): void {
    const { host } = this.#node;
    host.holdWrites((partition) => {
      const isEnding = this.isEnding;
      if (!isEnding && !this.#isStopping) host.holdWrites(null);
      return isEnding || this.#losesAllReplicas(partition);
    });
  }

  #losesAllReplicas({ image }: Partition): boolean {
    return !image.isr.some((node) => this.#stays(node));
  }

  #report(): Report {
    const { host } = this.#node;
    const isEnding = this.isEnding;
    if (!isEnding && !this.#isStopping) return RUNNING;
    const held = host.partitions().filter((partition) => {
      const { config, image, fault } = partition;
      // A topic that is being restored has acknowledged nothing.
      if (config.isRestoring || fault !== null || !image.isr.includes(host.nodeId)) return false;
      return isEnding || this.#losesAllReplicas(partition);
    });
    const { coveredOffsets } = this.#covered;
    const unsaved = held.find((each) => each.replica.logEndOffset > (coveredOffsets.get(each) ?? each.startOffset));
    return {
      isStopping: this.#isStopping,
      isCommitting: held.some((each) => each.highWatermark < each.replica.logEndOffset && !isStalled(each)),
      unsaved: unsaved === undefined ? null : `${unsaved.topic}-${unsaved.key.partition}`,
    };
  }

  *#notify(node: number): Task {
    for (;;) {
      yield* sleep(POLL_MS);
      yield* this.#ask(node);
    }
  }

  *#ask(node: number): Task {
    const notice = { kind: "stopping", node: this.#node.host.nodeId, isLast: this.#isLast } as const;
    const report = yield* attempt(this.#node.ask(node, notice));
    if (hasCode(report, "CLUSTER_UNAVAILABLE")) this.#reports.set(node, null);
    else this.#reports.set(node, report instanceof BackupError ? WITHOUT_BACKUP : report);
    if (this.#reports.get(node)?.isStopping) this.#noteDeparture(node);
  }
}

/** Whether the high watermark cannot advance, because the partition has too few in-sync replicas. */
export function isStalled({ isr, image, config }: Partition): boolean {
  return isr.length < Math.min(config.minInsyncReplicas, image.replicas.length);
}
