import type { MessageLoop } from "@chronik/raft-core";
import type { Discovery } from "../discovery.ts";
import type { Ports } from "../ports.ts";
import type { Replica } from "../replica.ts";
import type { Divergence } from "./divergence.ts";
import type { StateDigest, StateDigests } from "./state-digests.ts";
import type { Vote } from "./verdict.ts";

/** Maximum number of results in one response. */
export const RESULTS_MAX = 32_768;

export interface DigestRequest {
  readonly kind: "digests";
  readonly group: number;
  /** The results after one index and up to another. */
  readonly after: number;
  readonly last: number;
}

export interface DigestReport {
  readonly storage: number;
  readonly isLeader: boolean;
  readonly hasDiverged: boolean;
  readonly isProven: boolean;
  readonly commands: number;
  /** In Base64. */
  readonly results: string;
  readonly states: readonly StateDigest[];
  readonly isDigesting: boolean;
}

/** This node's report, and those of the voters that have responded. */
export interface Reports {
  readonly own: DigestReport;
  readonly others: readonly DigestReport[];
}

export interface VotersOptions {
  readonly ports: Ports;
  readonly loop: () => MessageLoop;
  readonly replica: Replica;
  readonly discovery: Discovery;
  readonly states: StateDigests;
  readonly divergence: Divergence;
  /** See `Vote.isProven`. */
  readonly isProven: () => boolean;
}

/** Exchanges digests with the voters. */
export class Voters {
  readonly #options: VotersOptions;

  constructor(options: VotersOptions) {
    this.#options = options;
  }

  /** Whether this node is one of them. */
  get includeSelf(): boolean {
    return this.#options.discovery.self?.isVoter === true;
  }

  get otherCount(): number {
    return this.#options.discovery.members.filter(({ isVoter }) => isVoter).length - Number(this.includeSelf);
  }

  respond({ group, after, last }: DigestRequest): DigestReport {
    const { ports, loop, replica, states, divergence, isProven } = this.#options;
    if (group !== ports.storage.group.id) throw new Error("the node belongs to another group");
    return {
      storage: ports.storage.storageId,
      isLeader: loop().basicStatus().role === "leader",
      hasDiverged: divergence.problem !== null,
      isProven: isProven(),
      commands: replica.results.last,
      results: replica.results.range(after, Math.min(last, after + RESULTS_MAX)).toBase64(),
      states: states.kept,
      isDigesting: states.running !== null,
    };
  }

  /** Resolves to null if no voter responds. One that is down shows in the status, and the next round asks it again. */
  async ask(after: number, last: number): Promise<Reports | null> {
    const { ports, discovery, loop } = this.#options;
    const request: DigestRequest = { kind: "digests", group: ports.storage.group.id, after, last };
    const own = this.respond(request);
    const voters = discovery.members.filter(({ isVoter, storage }) => isVoter && ports.network.isConnected(storage));
    const responses = await Promise.all(
      voters.map(async ({ storage }) => {
        const response = await ports.network.ask(discovery.peerOf(storage)!.address, request).catch(() => null);
        return (response as DigestReport | null)?.storage === storage ? [response as DigestReport] : [];
      }),
    );
    const others = responses.flat();
    return others.length === 0 || !loop().running ? null : { own, others };
  }
}

/** A tie goes to a node that has not differed, and then to the leader. */
export function voteOf(report: DigestReport, digest: Vote["digest"], isVoter = true): Vote {
  const merit = 2 * Number(!report.hasDiverged) + Number(report.isLeader);
  return { digest, isVoter, isProven: report.isProven, rank: merit * 2 ** 32 + report.storage };
}
