import type { MessageLoop } from "@chronik/raft-core";
import { type Control, encodeControl } from "./control.ts";
import type { Discovery } from "./discovery.ts";
import type { NodeSettings } from "./options.ts";
import type { Replica } from "./replica.ts";
import { ELECTION_TIMEOUT_TICKS } from "./timing.ts";

export interface UpkeepOptions {
  readonly settings: NodeSettings;
  readonly loop: () => MessageLoop;
  readonly replica: Replica;
  readonly discovery: Discovery;
}

/** Proposes this node's metadata, and on the leader a limit to the times in request ids, until they are recorded. */
export class Upkeep {
  readonly #options: UpkeepOptions;
  #ticksToWait = 0;

  constructor(options: UpkeepOptions) {
    this.#options = options;
  }

  tick(): void {
    const { loop, replica } = this.#options;
    if (--this.#ticksToWait > 0 || !replica.isRestored || replica.state.level === 1) return;
    const control = this.#metadata() ?? this.#time();
    if (control !== null && loop().propose([encodeControl(control)]).ok) this.#ticksToWait = ELECTION_TIMEOUT_TICKS;
  }

  #metadata(): Control | null {
    const { settings, replica, discovery } = this.#options;
    const storage = discovery.self?.storage;
    const { metadata } = settings;
    if (
      storage === undefined ||
      JSON.stringify(replica.state.metadata.get(storage) ?? {}) === JSON.stringify(metadata)
    ) {
      return null;
    }
    return { kind: "metadata", storage, metadata, members: discovery.members.map((member) => member.storage) };
  }

  #time(): Control | null {
    const { loop, replica } = this.#options;
    const timeMs = Date.now();
    return loop().basicStatus().ready && replica.state.oldRequests.isAheadOf(timeMs) ? { kind: "time", timeMs } : null;
  }
}
