/** The node processes of one run. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { SeededRandom } from "@chronik/testkit";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { CallError, NodeProcess, typeScriptCommand } from "../../raft-node/node-process.ts";
import { until } from "../../raft-node/until.ts";
import type { OpenOptions, TestNode } from "./node.ts";

export const ELECTION_TIMEOUT_MS = 400;
const COMMAND = typeScriptCommand(join(import.meta.dirname, "node.ts"));

export interface Member {
  /** Every start of the node has the same options. */
  readonly options: OpenOptions;
  /** The latest process that has opened the node. */
  process: NodeProcess<TestNode>;
}

export class Cluster {
  /** The nodes that clients use, including any that are down, joining or leaving. */
  readonly members: Member[] = [];
  /** Aborts when the run is interrupted or has failed. */
  readonly signal: AbortSignal;
  readonly #failure = new AbortController();
  readonly #directory: string;
  readonly #processes: NodeProcess<TestNode>[] = [];
  readonly #ports: number[] = [];

  constructor(directory: string, signal: AbortSignal) {
    this.#directory = directory;
    this.signal = AbortSignal.any([signal, this.#failure.signal]);
  }

  async bootstrap(): Promise<void> {
    const initial = [await this.#allocate(), await this.#allocate(), await this.#allocate()];
    const bootstrap = Object.fromEntries(initial.map(({ id, address }) => [id, address]));
    const start = async (options: OpenOptions) => ({ options, process: await this.#open(options) });
    this.members.push(...(await Promise.all(initial.map((options) => start({ ...options, bootstrap })))));
  }

  /** Starts a node with a new id, which the caller must add to the group. */
  async startNewNode(): Promise<Member> {
    const options = await this.#allocate();
    const member = { options, process: await this.#open(options) };
    this.members.push(member);
    return member;
  }

  async restart(member: Member): Promise<void> {
    member.process = await this.#open(member.options);
  }

  async destroyDisk(member: Member): Promise<void> {
    await member.process.kill();
    rmSync(member.options.directory, { recursive: true });
  }

  /** Deletes a node that was removed from the group. */
  async discard(member: Member): Promise<void> {
    this.members.splice(this.members.indexOf(member), 1);
    await this.destroyDisk(member);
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

  /** Ends the run. The first reason becomes that of `signal`. */
  fail(reason: unknown): void {
    this.#failure.abort(reason);
  }

  async stop(): Promise<void> {
    this.fail(new Error("the cluster has stopped"));
    await Promise.all(this.#processes.map((node) => node.kill()));
  }

  async #allocate(): Promise<OpenOptions> {
    const port = await findFreePorts(1, this.#ports);
    const id = this.#ports.push(port);
    const directory = join(this.#directory, `node-${id}`);
    return { id, directory, address: `127.0.0.1:${port}`, electionTimeoutMs: ELECTION_TIMEOUT_MS };
  }

  async #open(options: OpenOptions): Promise<NodeProcess<TestNode>> {
    this.signal.throwIfAborted();
    const logFile = `${options.directory}.log`;
    const node = new NodeProcess<TestNode>(`node ${options.id}`, COMMAND, logFile);
    this.#processes.push(node);
    void node.exited.then((status) => {
      if (status !== "SIGKILL") this.fail(new Error(`node ${options.id} exited with ${status}; see ${logFile}`));
    });
    await node.call("open", options);
    return node;
  }
}
