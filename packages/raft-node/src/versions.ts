/**
 * The version of the state machine that is in effect in a group. A log entry raises it, so every node applies each
 * command under the same version. A node whose code is older stops at that entry, or at a snapshot that follows it.
 * The same entry raises the group's level, because only nodes that support level 2 report a version.
 */
import type { MessageLoop } from "@chronik/raft-core";
import { encodeControl } from "./control.ts";
import type { Discovery } from "./discovery.ts";
import { RaftNodeError } from "./errors.ts";
import type { GroupState } from "./group-state.ts";
import type { Member } from "./members.ts";

/** Number of checks after which a member that is down is reported. A restart takes fewer. */
const ABSENT_CHECKS_MAX = 60;

export interface VersionRaiserOptions {
  /** The version of this node's state machine. */
  readonly ownVersion: number;
  readonly storage: number;
  readonly state: () => GroupState;
  readonly loop: () => MessageLoop;
  readonly discovery: Discovery;
  readonly onWarning: (warning: RaftNodeError) => void;
}

/** On the leader, raises the version in effect once every member supports a higher one. */
export class VersionRaiser {
  readonly #options: VersionRaiserOptions;
  #isAsking = false;
  #absentChecks = 0;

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
    const versions = await Promise.all(members.map((member) => this.#versionOf(member)));
    this.#isAsking = false;
    const absent = members.find((_, at) => versions[at] === null);
    this.#absentChecks = absent === undefined ? 0 : this.#absentChecks + 1;
    if (this.#absentChecks >= ABSENT_CHECKS_MAX) {
      const problem = `the group cannot finish its upgrade while node ${absent!.id} at ${absent!.address} is missing`;
      this.#options.onWarning(new RaftNodeError("peerProblem", `${problem}; start, replace or remove it`));
    }
    const common = Math.min(ownVersion, ...versions.map((version) => version ?? 0));
    // A repeated or late entry has no effect, because the version never falls.
    if (common <= inEffect() || members !== discovery.members) return;
    loop().propose([encodeControl({ kind: "version", version: common })]);
  }

  /** Returns null for a member that is down or has lost its directory. */
  async #versionOf({ storage }: Member): Promise<number | null> {
    const { ownVersion, discovery } = this.#options;
    if (storage === this.#options.storage) return ownVersion;
    const other = await discovery.introduce(discovery.peerOf(storage)!.address).catch(() => null);
    return other?.storage === storage ? (other.version ?? 0) : null;
  }
}
