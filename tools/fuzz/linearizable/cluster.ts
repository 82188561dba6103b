import { join } from "node:path";
import type { SeededRandom } from "@chronik/testkit";
import { RaftCluster, type Member as RaftMember } from "../../raft-node/cluster.ts";
import { CallError, type NodeProcess, typeScriptCommand } from "../../raft-node/node-process.ts";
import { until } from "../../raft-node/until.ts";
import type { TestNode } from "./node.ts";

export const ELECTION_TIMEOUT_MS = 400;

export type Member = RaftMember<TestNode>;

/** The nodes of one run. */
export class Cluster extends RaftCluster<TestNode> {
  constructor(directory: string, signal: AbortSignal) {
    super({
      command: typeScriptCommand(join(import.meta.dirname, "node.ts")),
      open: (node, options) => node.call("open", { ...options, electionTimeoutMs: ELECTION_TIMEOUT_MS }),
      directory,
      signal,
    });
  }

  /** Repeats an idempotent request on random nodes among `members` until it succeeds. */
  async request(
    what: string,
    random: SeededRandom,
    members: readonly Member[],
    send: (node: NodeProcess<TestNode>) => Promise<unknown>,
  ): Promise<void> {
    let lastError: CallError | undefined;
    await until(what, this.signal, async () => {
      try {
        await send(random.pick(members).process);
        return true;
      } catch (error) {
        if (!(error instanceof CallError) || error.outcome === undefined) throw error;
        lastError = error;
        return false;
      }
    }).catch((error: Error) => {
      throw lastError === undefined ? error : new Error(`${error.message}; last error: ${lastError.message}`);
    });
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
