import type { MessageLoop } from "@chronik/raft-core";
import type { Call, CallOptions, Calls } from "./calls.ts";
import type { Discovery } from "./discovery.ts";
import { messageOf } from "./errors.ts";
import { startHandOver } from "./hand-over.ts";
import { type NodeId, nodeIdOf } from "./members.ts";
import { CONTACT_TICKS_MAX } from "./membership-steps.ts";
import type { NodeSettings } from "./options.ts";
import type { Ports } from "./ports.ts";
import type { Reader } from "./reader.ts";
import { ELECTION_TIMEOUT_TICKS, sleep } from "./timing.ts";

/** A transfer blocks commands for up to an election timeout, so one that has failed is not repeated. */
const GIVE_UP_TIMEOUTS = 2;

export interface TransferRequest {
  readonly kind: "transfer";
  readonly group: number;
  /** Null for any voter. */
  readonly id: NodeId | null;
}

export interface TransferResponse {
  /** Why the transfer has not started, or null. */
  readonly problem: string | null;
}

export interface TransfersOptions {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly loop: () => MessageLoop;
  readonly calls: Calls;
  readonly reader: Reader;
  readonly discovery: Discovery;
}

/** Transfers the leadership at the request of any node. */
export class Transfers {
  readonly #options: TransfersOptions;

  constructor(options: TransfersOptions) {
    this.#options = options;
  }

  async request(id: NodeId | undefined, options: CallOptions | undefined): Promise<NodeId> {
    const target = id === undefined ? null : nodeIdOf(id);
    const call = this.#options.calls.begin<NodeId>(options);
    void this.#pursue(call, target);
    return call.promise;
  }

  respond({ group, id }: TransferRequest): TransferResponse {
    const { ports, loop, discovery } = this.#options;
    const { role, peers } = loop().status();
    if (role !== "leader" || group !== ports.storage.group.id) return { problem: "the leader has changed" };
    const isEligible = (storage: number): boolean =>
      (id === null || discovery.peerOf(storage)?.id === id) &&
      peers.get(storage)!.ticksSinceContact <= CONTACT_TICKS_MAX;
    if (startHandOver(loop(), isEligible)) return { problem: null };
    return { problem: id === null ? "no other voter is reachable" : `the leader cannot reach node ${id}` };
  }

  async #pursue(call: Call<NodeId>, target: NodeId | null): Promise<void> {
    const { settings, discovery } = this.#options;
    let first: number | undefined;
    let attempt: { readonly leader: number; readonly endMs: number; problem: string | null } | undefined;
    for (; !call.isSettled; await sleep(settings.electionTimeoutMs / ELECTION_TIMEOUT_TICKS / 4)) {
      const leader = await this.#confirmedLeader(call);
      const peer = discovery.peerOf(leader);
      if (peer === undefined) continue;
      first ??= leader;
      if (target === null ? leader !== first : peer.id === target) return call.resolve(peer.id);
      if (target !== null && !discovery.members.some(({ id, isVoter }) => id === target && isVoter)) {
        return call.fail("changeRejected", `node ${target} is not a voter`);
      }
      if (attempt?.leader !== leader) {
        attempt = { leader, endMs: performance.now() + GIVE_UP_TIMEOUTS * settings.electionTimeoutMs, problem: "" };
      }
      if (performance.now() > attempt.endMs) {
        return call.fail("changeRejected", attempt.problem || "the new leader did not take over; check its status");
      }
      if (attempt.problem === null || call.isSettled) continue;
      attempt.problem = await this.#ask(leader, peer.address, target).catch(messageOf);
      if (attempt.problem === null) call.outcome = "unknown";
    }
  }

  async #ask(leader: number, address: string, id: NodeId | null): Promise<string | null> {
    const { storage, network } = this.#options.ports;
    const request: TransferRequest = { kind: "transfer", group: storage.group.id, id };
    if (leader === storage.storageId) return this.respond(request).problem;
    // Release 0.1 would take the request for a change of members.
    const { version } = await this.#options.discovery.introduce(address);
    if (version === undefined) return "upgrade @chronik/raft-node on the leader before you transfer the leadership";
    return ((await network.ask(address, request)) as TransferResponse).problem;
  }

  /** Resolves to 0 if the call has ended. A leader that is cut off would otherwise count as the target. */
  async #confirmedLeader(call: Call<NodeId>): Promise<number> {
    const { calls, reader, loop } = this.#options;
    const read = calls.beginStep<number>(call, 0);
    reader.read(() => loop().basicStatus().leader, read);
    return read.promise.catch((error: unknown) => {
      call.reject(error);
      return 0;
    });
  }
}
