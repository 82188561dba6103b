/**
 * The version of the state machine that is in effect in a group. A log entry raises it, so every node applies each
 * command under the same version. A node whose code is older stops at that entry, or at a snapshot that follows it.
 * The same entry raises the group's level, because only nodes that support level 2 report a version.
 */
import type { MessageLoop } from "@chronik/raft-core";
import { encodeControl } from "./control.ts";
import type { Discovery } from "./discovery.ts";
import type { GroupState } from "./group-state.ts";
import type { Member } from "./members.ts";

export interface VersionRaiserOptions {
  /** The version of this node's state machine. */
  readonly ownVersion: number;
  readonly storage: number;
  readonly state: () => GroupState;
  readonly loop: () => MessageLoop;
  readonly discovery: Discovery;
}

/** On the leader, raises the version in effect once every member supports a higher one. */
export class VersionRaiser {
  readonly #options: VersionRaiserOptions;
  #isAsking = false;

  constructor(options: VersionRaiserOptions) {
    this.#options = options;
  }

  /** Called periodically. Asks every member again, because one may have been rolled back since its last response. */
  async check(): Promise<void> {
    const { ownVersion, state, loop, discovery } = this.#options;
    const inEffect = (): number => (state().level === 1 ? 0 : state().version);
    if (this.#isAsking || ownVersion <= inEffect() || !loop().basicStatus().ready) return;
    this.#isAsking = true;
    const { members } = discovery;
    const common = Math.min(ownVersion, ...(await Promise.all(members.map((member) => this.#versionOf(member)))));
    this.#isAsking = false;
    // A repeated or late entry has no effect, because the version never falls.
    if (common <= inEffect() || members !== discovery.members) return;
    loop().propose([encodeControl({ kind: "version", version: common })]);
  }

  /** Returns 0 for a member that is down or has lost its directory. The status shows that, and the next check retries. */
  async #versionOf({ storage }: Member): Promise<number> {
    const { ownVersion, discovery } = this.#options;
    if (storage === this.#options.storage) return ownVersion;
    const other = await discovery.introduce(discovery.peerOf(storage)!.address).catch(() => null);
    return other?.storage === storage ? (other.version ?? 0) : 0;
  }
}
