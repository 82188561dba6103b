import { Backup } from "@chronik/backup";
import type { BackupHost } from "@chronik/broker/internal";
import type { EventQueue, RandomStreams } from "../../world/index.ts";
import type { BackupKnobs } from "../plan.ts";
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
  /** By the key that publishes the point. */
  readonly #cuts = new Map<string, CutTime>();

  constructor(knobs: BackupKnobs, queue: EventQueue, streams: RandomStreams) {
    this.store = new SimStore(knobs, queue, streams.stream("object store"));
    this.#knobs = knobs;
    this.#queue = queue;
  }

  /** Returns the key and the time of a point, given the random part of its name. */
  cutOf(object: string): CutTime & { readonly key: string } {
    const [key, time] = [...this.#cuts].find(([each]) => each.includes(object.slice(object.indexOf("-"))))!;
    return { key, ...time };
  }

  readonly createService = (host: BackupHost): Backup => {
    const { ageMsMax, retentionMs, spanBytes, fanOut } = this.#knobs;
    return new Backup(this.#watched(host), {
      ...{ store: this.store.client(host.ports.timers), ageMsMax, retentionMs, spanBytes, fanOut },
      ...{ objectBytes: 4 * spanBytes, uploadMsMin: 300, requestTimeoutMs: REQUEST_TIMEOUT_MS, rebaseSlackBytes: 500 },
      ...{ thinningAfterMs: 2000, thinnedStepMs: 1000, sweepObjectsMax: 150, cacheBytes: 30_000 + 4 * spanBytes },
      onBug: (error) => {
        throw error;
      },
    });
  };

  /** A cut is taken after the controller has asked the last node to pause, and before it proposes the point. */
  #watched(host: BackupHost): BackupHost {
    let fromMs = 0;
    return {
      ...host,
      // A single node asks no other.
      pauseCommits: (isPaused) => {
        if (isPaused && host.image().nodes.size === 1) fromMs = this.#queue.nowMs;
        host.pauseCommits(isPaused);
      },
      ask: (node, request, timeoutMs, done) => {
        if (JSON.parse(request).kind === "pause") fromMs = this.#queue.nowMs;
        host.ask(node, request, timeoutMs, done);
      },
      propose: (command, limits, done) => {
        if (command.kind === "recordBackup") this.#cuts.set(command.head, { fromMs, untilMs: this.#queue.nowMs });
        host.propose(command, limits, done);
      },
    };
  }
}
