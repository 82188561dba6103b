import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { RaftCluster } from "../../raft-node/cluster.ts";
import type { NodeProcess } from "../../raft-node/node-process.ts";
import { until } from "../../raft-node/until.ts";
import type { CountingProxy } from "./counting-proxy.ts";
import type { BenchNode, Status } from "./protocol.ts";

export type BenchProcess = NodeProcess<BenchNode>;

export interface System {
  readonly name: string;
  /** Starts a program that implements `BenchNode`. */
  readonly command: readonly string[];
}

export interface ClusterOptions {
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly automaticSnapshots?: boolean;
  /** Carries every connection between the nodes. */
  readonly proxy?: CountingProxy;
}

/** The nodes of one system. */
export class Cluster extends RaftCluster<BenchNode> {
  /** Runs `work` on a new cluster that has a leader. Its data and logs are deleted unless `work` fails. */
  static async run<Result>(
    { command }: System,
    { directory: parent, signal, automaticSnapshots = false, proxy }: ClusterOptions,
    work: (cluster: Cluster) => Promise<Result>,
  ): Promise<Result> {
    const directory = mkdtempSync(join(parent, "cluster-"));
    const runOnCluster = async (): Promise<Result> => {
      await using cluster = new Cluster({
        command,
        open: (node, options) => node.call("open", { ...options, automaticSnapshots }),
        startProxy: proxy && ((port) => proxy.forward(port)),
        directory,
        signal,
      });
      await cluster.bootstrap();
      await cluster.leader();
      return await work(cluster);
    };
    const result = await runOnCluster();
    rmSync(directory, { recursive: true });
    return result;
  }

  statuses(): Promise<Status[]> {
    return Promise.all(this.members.map((member) => member.process.call("status")));
  }

  leader(): Promise<BenchProcess> {
    return until("a leader", this.signal, async () => {
      const statuses = await this.statuses();
      return this.members.find((_, index) => statuses[index]!.isLeader)?.process;
    });
  }
}
