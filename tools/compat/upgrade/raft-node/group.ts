/** A Raft group whose nodes run the code of a release or of this checkout. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { RaftCluster, type Member as RaftMember } from "../../../raft-node/cluster.ts";
import { CallError } from "../../../raft-node/node-process.ts";
import { until } from "../../../raft-node/until.ts";
import type { Trial } from "../release-cluster.ts";
import type { ReleaseNode } from "./node.ts";

export type Code = "old" | "current";
export type Ending = "closed" | "killed";
export type Member = RaftMember<ReleaseNode>;

export class Group extends RaftCluster<ReleaseNode> {
  /** By node id. A node keeps its code until `install` changes it. */
  readonly #codes = new Map<number, Code>();
  #codeOfNewNodes: Code = "old";
  #seeds: readonly string[] | undefined;

  constructor(trial: Trial) {
    mkdirSync(trial.directory);
    super({
      command: [process.execPath, join(import.meta.dirname, "node.ts")],
      open: (node, options) => {
        const code = this.#codes.getOrInsert(options.id, this.#codeOfNewNodes);
        const added = code === "current" && { metadata: { code }, seeds: this.#seeds };
        return node.call("open", { ...options, ...added, build: trial[code].directory });
      },
      directory: trial.directory,
      signal: trial.signal,
    });
  }

  codeOf(member: Member): Code {
    return this.#codes.get(member.options.id)!;
  }

  async stop(member: Member, ending: Ending): Promise<void> {
    if (ending === "closed") await member.process.call("close");
    await member.process.kill();
  }

  /** Starts a stopped member with this code. */
  install(member: Member, code: Code): Promise<void> {
    this.#codes.set(member.options.id, code);
    return this.restart(member);
  }

  startNewNodeWith(code: Code, seeds?: readonly string[]): Promise<Member> {
    this.#codeOfNewNodes = code;
    this.#seeds = seeds;
    return this.startNewNode().finally(() => {
      this.#seeds = undefined;
    });
  }

  /** Repeats an idempotent call while it fails in a way that an election or a restart explains. */
  async retry<Result>(what: string, call: () => Promise<Result>): Promise<Result> {
    let lastError: CallError | undefined;
    const attempt = async (): Promise<[Result] | false> => {
      try {
        return [await call()];
      } catch (error) {
        if (!(error instanceof CallError) || error.outcome === undefined || error.outcome === "applied") throw error;
        lastError = error;
        return false;
      }
    };
    const [result] = await until(what, this.signal, attempt).catch((error: Error) => {
      throw lastError === undefined ? error : new Error(`${error.message}; last error: ${lastError.message}`);
    });
    return result;
  }

  leader(): Promise<Member> {
    return until("a leader", this.signal, async () => {
      const statuses = await Promise.all(this.members.map((member) => member.process.call("status")));
      return this.members.find((_, at) => statuses[at]!.isLeader);
    });
  }

  /** Kills and restarts leaders until one has this code. Release 0.1 cannot transfer the leadership. */
  elect(code: Code): Promise<Member> {
    return until(`a leader with the ${code} code`, this.signal, async () => {
      const leader = await this.leader();
      if (this.codeOf(leader) === code) return leader;
      await this.stop(leader, "killed");
      await this.restart(leader);
      return false;
    });
  }
}
