import { Backup, type BackupOptions, type ObjectStore } from "@chronik/backup";
import type { BackupHost } from "@chronik/broker/internal";
import type { EventQueue, RandomStreams } from "@chronik/simulator/internal";
import type { Invariants } from "../../invariants/index.ts";
import type { BackupKnobs } from "../plan.ts";
import { CutBounds } from "./cut-bounds.ts";
import { SimStore } from "./sim-store.ts";

export const REQUEST_TIMEOUT_MS = 400;

/** Bounds of the simulated time of a cut. */
export interface CutTime {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The object store of a run, and the backup services that use it. */
export class SimBackup {
  readonly store: SimStore;
  readonly #knobs: BackupKnobs;
  readonly #queue: EventQueue;
  readonly #replicas: Invariants["replicas"];
  /** By the key that publishes the point. */
  readonly #cuts = new Map<string, CutTime>();
  /** By topic id, the time of the deletion and the keys of the final points that were proposed. */
  readonly #deletions = new Map<string, { readonly timeMs: number; readonly keys: readonly string[] }>();
  #isPeerRequest = false;

  constructor(knobs: BackupKnobs, queue: EventQueue, streams: RandomStreams, replicas: Invariants["replicas"]) {
    this.#replicas = replicas;
    this.store = new SimStore(knobs, queue, streams.stream("object store"));
    this.#knobs = knobs;
    this.#queue = queue;
  }

  /** Returns the key and the time of a point, given the random part of its name. */
  cutOf(object: string): CutTime & { readonly key: string } {
    const [key, time] = [...this.#cuts].find(([each]) => each.includes(object.slice(object.indexOf("-"))))!;
    return { key, ...time };
  }

  /** Returns undefined if the topic has no final point. */
  deletionOf(topicId: string): { readonly timeMs: number; readonly isExpired: boolean } | undefined {
    const deletion = this.#deletions.get(topicId);
    return deletion && { timeMs: deletion.timeMs, isExpired: deletion.keys.some((key) => this.store.deleted.has(key)) };
  }

  readonly createService = (host: BackupHost): Backup => {
    const service = new Backup(this.#watched(host), backupOptions(this.#knobs, this.store.client(host.ports.timers)));
    const handlePeer = service.handlePeer.bind(service);
    service.handlePeer = (request, respond) => {
      this.#isPeerRequest = true;
      handlePeer(request, respond);
      this.#isPeerRequest = false;
    };
    return service;
  };

  #textOfPoint(head: string): string {
    const random = head.replace(/(-partial)?(-[0-9a-f]+-final)?$/, "").slice(-12);
    const [, { bytes }] = [...this.store.objects].findLast(([key]) => key.endsWith(random))!;
    return Buffer.from(bytes).toString();
  }

  /** A cut is taken after the controller has asked the last node to pause, and before it proposes the point. */
  #watched(host: BackupHost): BackupHost {
    let fromMs = 0;
    let bounds: CutBounds | undefined;
    const begin = () => {
      fromMs = this.#queue.nowMs;
      bounds = new CutBounds(this.#replicas, host.image());
    };
    // The invariants learn the high watermarks at the end of the current event.
    const end = (current = bounds) => this.#queue.after(0, () => current?.close());
    return {
      ...host,
      // A controller may be the only node that pauses.
      pauseCommits: (isPaused) => {
        if (!isPaused) end();
        else if (!this.#isPeerRequest) begin();
        host.pauseCommits(isPaused);
      },
      ask: (node, request, timeoutMs, done) => {
        const { kind } = JSON.parse(request);
        if (kind === "pause") begin();
        if (kind === "resume") end();
        host.ask(node, request, timeoutMs, done);
      },
      propose: (command, limits, done) => {
        if (command.kind === "recordBackup") {
          this.#cuts.set(command.head, { fromMs, untilMs: this.#queue.nowMs });
          const text = this.#textOfPoint(command.head);
          bounds?.check(text, host.image());
          for (const { topicId, timeMs } of JSON.parse(text.split("\n")[1]!).deleted ?? []) {
            this.#deletions.set(topicId, {
              timeMs,
              keys: [...(this.#deletions.get(topicId)?.keys ?? []), command.head],
            });
          }
          bounds = undefined;
        }
        host.propose(command, limits, done);
      },
    };
  }
}

export function backupOptions(
  knobs: BackupKnobs,
  store: ObjectStore,
): Required<Pick<BackupOptions, "onBug">> & BackupOptions {
  const { ageMsMax, retentionMs, spanBytes, fanOut } = knobs;
  return {
    store,
    place: { directoryId: "", inode: "", host: "simulated", listeners: "" },
    ageMsMax,
    retentionMs,
    spanBytes,
    fanOut,
    objectBytes: 4 * spanBytes,
    uploadMsMin: 300,
    requestTimeoutMs: REQUEST_TIMEOUT_MS,
    rebaseSlackBytes: 500,
    thinningAfterMs: 2000,
    thinnedStepMs: 1000,
    blockBytes: spanBytes,
    segmentBytes: 3 * spanBytes,
    sealAgeMs: 4 * ageMsMax,
    indexFanOut: fanOut,
    auditedSegmentsMax: 150,
    retryLimitMs: 1000,
    cacheBytes: 30_000 + 4 * spanBytes,
    shutdownTimeoutMs: 1000,
    onBug: (error) => {
      throw error;
    },
  };
}
