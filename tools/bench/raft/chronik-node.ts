/** The process of one `@chronik/raft-node` node. It needs `--expose-gc`. */
import { openRaftNode } from "../../raft-node/built.ts";
import { serve } from "../../raft-node/serve.ts";
import { startLoad } from "./chronik-load.ts";
import { Machine } from "./chronik-machine.ts";
import type { BenchNode, LoadResult, OpenOptions } from "./protocol.ts";

const NO_AUTOMATIC_SNAPSHOTS = { snapshotIntervalBytes: 2 ** 40, snapshotIntervalCommands: 2 ** 40 };

const machine = new Machine();
let node: Awaited<ReturnType<typeof open>>;
let stopLoad: () => Promise<LoadResult>;

function open({ automaticSnapshots, ...options }: OpenOptions) {
  return openRaftNode({ ...options, machine, ...(!automaticSnapshots && NO_AUTOMATIC_SNAPSHOTS) });
}

serve<BenchNode>({
  async open(options) {
    node = await open(options);
    node.on("warning", (warning) => console.error(warning));
  },
  status() {
    const { isLeader, term } = node.status();
    const { appliedIndex, restores } = machine;
    return { isLeader, term, appliedIndex, restores, records: machine.records.size };
  },
  async fill(range) {
    await node.submit(range);
  },
  startLoad(load) {
    stopLoad = startLoad(load, {
      write: (record) => node.submit(record),
      read: (key) => node.read(() => machine.records.get(key)),
    });
  },
  stopLoad: () => stopLoad(),
  snapshot: async () => (await node.snapshot()).bytes,
  async add({ id, address }) {
    await node.add(id, address);
  },
  collectGarbage: () => globalThis.gc!(),
});
