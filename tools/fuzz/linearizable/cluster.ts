import { join } from "node:path";
import type { SeededRandom } from "@chronik/testkit";
import { RaftCluster, type Member as RaftMember } from "../../raft-node/cluster.ts";
import { CallError, type NodeProcess, typeScriptCommand } from "../../raft-node/node-process.ts";
import { until } from "../../raft-node/until.ts";
import type { Start, TestNode } from "./node.ts";

export const ELECTION_TIMEOUT_MS = 400;

export type Member = RaftMember<TestNode>;

/** The nodes of one run. */
export class Cluster extends RaftCluster<TestNode> {
  readonly directory: string;
  /** The version of the state machine that is in effect, and with which nodes start. */
  version = 1;
  #start: Partial<Start> = {};

  constructor(directory: string, signal: AbortSignal) {
    super({
      command: typeScriptCommand(join(import.meta.dirname, "node.ts")),
      open: (node, options) =>
        node.call("open", {
          ...options,
          version: this.version,
          ...this.#start,
          electionTimeoutMs: ELECTION_TIMEOUT_MS,
        }),
      directory,
      signal,
    });
    this.directory = directory;
  }

  /** Applies these options to the nodes that `work` starts. */
  async startingWith<Result>(start: Partial<Start>, work: () => Promise<Result>): Promise<Result> {
    this.#start = start;
    try {
      return await work();
    } finally {
      this.#start = {};
    }
  }

  get addresses(): string[] {
    return this.members.map(({ options }) => options.address);
  }

  /** Repeats an idempotent request on random nodes among `members` until it succeeds. */
  async request<Result>(
    what: string,
    random: SeededRandom,
    members: readonly Member[],
    send: (node: NodeProcess<TestNode>) => Promise<Result>,
  ): Promise<Result> {
    let lastError: CallError | undefined;
    const { result } = await until(what, this.signal, async () => {
      try {
        return { result: await send(random.pick(members).process) };
      } catch (error) {
        if (!(error instanceof CallError) || error.outcome === undefined) throw error;
        lastError = error;
        return false;
      }
    }).catch((error: Error) => {
      throw lastError === undefined ? error : new Error(`${error.message}; last error: ${lastError.message}`);
    });
    return result;
  }

  /**
   * Waits until every member is a voter, follows the same leader, and has applied what was committed at the call, and
   * returns the leader. Only then may another disk be destroyed.
   */
  async untilHealthy(): Promise<Member> {
    const readStatuses = () => Promise.all(this.members.map((member) => member.process.call("status")));
    const committed = Math.max(...(await readStatuses()).map((status) => status.commitIndex));
    return until("all members to be voters that have caught up", this.signal, async () => {
      const statuses = await readStatuses();
      const leader = this.members.find((_, index) => statuses[index]!.isLeader);
      const isHealthy = statuses.every(
        (status) =>
          status.leader === leader?.options.id &&
          status.appliedIndex >= committed &&
          status.members.length === this.members.length &&
          status.members.every(({ role }) => role === "voter"),
      );
      return isHealthy && leader;
    });
  }
}
