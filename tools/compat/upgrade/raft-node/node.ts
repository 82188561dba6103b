/** The process of one node, with the `@chronik/raft-node` of any build. It replicates a list of the commands. */
import type * as RaftNodePackage from "../../../../packages/raft-node/src/index.ts";
import type { MemberOptions } from "../../../raft-node/cluster.ts";
import { serve } from "../../../raft-node/serve.ts";
import { Build } from "../builds.ts";

interface OpenOptions extends MemberOptions {
  /** The directory of the build. */
  readonly build: string;
  readonly metadata?: RaftNodePackage.Metadata;
  readonly seeds?: readonly string[] | undefined;
}

const FATAL_WARNINGS: readonly RaftNodePackage.RaftNodeErrorCode[] = ["diverged", "notComparable"];

let entries: string[] = [];
let node: RaftNodePackage.RaftNode<string, number>;

const machine: RaftNodePackage.StateMachine<string, number, string> = {
  apply: (entry) => entries.push(entry) - 1,
  snapshot: () => entries,
  async restore(records) {
    entries = await Array.fromAsync(records);
  },
};

function fail(error: Error): never {
  console.error(error);
  process.exit(1);
}

const methods = {
  async open({ build, ...options }: OpenOptions): Promise<void> {
    const { openRaftNode } = new Build(build).require<typeof RaftNodePackage>("raft-node");
    node = await openRaftNode({ ...options, machine, electionTimeoutMs: 300 });
    console.error(`opened with ${build}`);
    node.on("error", fail);
    node.on("warning", (warning) => (FATAL_WARNINGS.includes(warning.code) ? fail(warning) : console.error(warning)));
  },
  /** Returns the position of the entry, which is also its request id. */
  append: (entry: string) => node.submit(entry, { requestId: entry }),
  entries: () => node.read(() => [...entries]),
  status: () => node.status(),
  snapshot: () => node.snapshot(),
  add: ({ id, address }: MemberOptions) => node.add(id, address),
  replace: (id: number) => node.replace(id),
  remove: (id: number) => node.remove(id),
  transferLeadership: () => node.transferLeadership(),
  close: () => node.close(),
};

export type ReleaseNode = typeof methods;

serve(methods);
