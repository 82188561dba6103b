import type { NodeId } from "@chronik/raft-core";
import type { CommandResult, IsrRequest, MetadataCommand, MetadataImage } from "../../../metadata/index.ts";
import { partitionId } from "../../../metadata/index.ts";
import type { Timers } from "../../../ports.ts";
import type { IsrChange } from "../partition-host.ts";

/** Keeps a command well below the message size limit. */
const CHANGES_MAX = 1000;

export interface IsrProposalsOptions {
  readonly self: NodeId;
  readonly timers: Timers;
  readonly image: () => MetadataImage;
  readonly propose: (command: MetadataCommand, done: (result: CommandResult) => void) => void;
}

interface PendingChange {
  readonly request: IsrRequest;
  readonly done: (result: CommandResult) => void;
}

/**
 * Batches the ISR changes of one event loop turn into one command, so that a returning node costs each leader one
 * metadata entry instead of one per partition.
 *
 * Invariant: a request captures the members' node epochs when it is made. It does not admit a process that replaces one
 * of them before the batch is sent (KIP-903).
 */
export class IsrProposals {
  readonly #options: IsrProposalsOptions;
  #gathered: PendingChange[] = [];

  constructor(options: IsrProposalsOptions) {
    this.#options = options;
  }

  /** `done` is called once, when the metadata log has decided. */
  propose({ key, leaderEpoch, partitionEpoch, isr }: IsrChange, done: (result: CommandResult) => void): void {
    const { self, image, timers } = this.#options;
    const { nodes } = image();
    const members = isr.map((nodeId) => ({ nodeId, nodeEpoch: nodes.get(nodeId)?.nodeEpoch ?? 0 }));
    if (this.#gathered.length === 0) timers.defer(() => this.#flush());
    this.#gathered.push({ request: { ...key, leader: self, leaderEpoch, partitionEpoch, isr: members }, done });
  }

  #flush(): void {
    const gathered = this.#gathered;
    this.#gathered = [];
    for (let at = 0; at < gathered.length; at += CHANGES_MAX) this.#send(gathered.slice(at, at + CHANGES_MAX));
  }

  #send(pending: readonly PendingChange[]): void {
    const [{ request, done }] = pending as [PendingChange];
    if (pending.length === 1) return this.#options.propose({ kind: "changeIsr", ...request }, done);
    SIMULATION: globalThis.chronikSometimes?.("the ISRs of many partitions change at once");
    const changes = pending.map((each) => each.request);
    this.#options.propose({ kind: "changeIsrs", changes }, (result) => {
      const rejected = new Map(result.refused?.map((rejection) => [partitionId(rejection), rejection]));
      for (const each of pending) each.done(rejected.get(partitionId(each.request)) ?? result);
    });
  }
}
