/** The process of one `@chronik/raft-node` node. It needs `--expose-gc`. With `--sqlite`, its state is on disk. */
import type { RaftNode } from "../../../packages/raft-node/src/index.ts";
import { openRaftNode } from "../../raft-node/built.ts";
import { serve } from "../../raft-node/serve.ts";
import type { Application } from "./chronik-application.ts";
import { startLoad } from "./chronik-load.ts";
import { openMap } from "./chronik-machine.ts";
import { openSqlite } from "./chronik-sqlite.ts";
import type { BenchNode, LoadResult } from "./protocol.ts";

const NO_AUTOMATIC_SNAPSHOTS = { snapshotIntervalBytes: 2 ** 40, snapshotIntervalCommands: 2 ** 40 };

let application: Application;
let node: RaftNode;
let stopLoad: () => Promise<LoadResult>;

function read(key: string): Promise<Uint8Array | undefined> {
  return node.read(() => application.get(key));
}

serve<BenchNode>({
  async open({ automaticSnapshots, ...options }) {
    application = process.argv.includes("--sqlite") ? await openSqlite(`${options.directory}.db`) : openMap();
    const { machine } = application;
    node = await openRaftNode({ ...options, machine, ...(!automaticSnapshots && NO_AUTOMATIC_SNAPSHOTS) });
    node.on("warning", (warning) => console.error(warning));
  },
  status() {
    const { isLeader, term, appliedCommands } = node.status();
    return { isLeader, term, appliedIndex: appliedCommands, ...application.counts() };
  },
  async fill(range) {
    await node.submit(application.fillCommand(range));
  },
  startLoad(load) {
    stopLoad = startLoad(load, { write: (record) => node.submit(application.writeCommand(record)), read });
  },
  stopLoad: () => stopLoad(),
  snapshot: async () => (await node.snapshot()).bytes,
  async add({ id, address }) {
    await node.add(id, address);
  },
  collectGarbage: () => globalThis.gc!(),
  read: async (key) => (await read(key))?.length ?? 0,
  async close() {
    await node.close();
    application.close();
  },
});
