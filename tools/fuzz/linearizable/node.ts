/** The process of one node. */
import { setTimeout as sleep } from "node:timers/promises";
import { openRaftNode } from "../../raft-node/built.ts";
import type { MemberOptions } from "../../raft-node/cluster.ts";
import { serve } from "../../raft-node/serve.ts";
import { type Command, Machine } from "./machine.ts";

export interface OpenOptions extends MemberOptions {
  readonly electionTimeoutMs: number;
}

interface TransferKill {
  readonly victim: "sender" | "receiver";
  readonly bytesMin: number;
  readonly bytesMax: number;
  /** The process ids of the members, by node id. */
  readonly pids: Readonly<Record<number, number>>;
}

const REQUEST_TIMEOUT_MS = 2000;
const SNAPSHOT_INTERVAL_COMMANDS = 3000;

const machine = new Machine();
let node: Awaited<ReturnType<typeof open>>;
let closed: Promise<void>;

function open(options: OpenOptions) {
  return openRaftNode({ ...options, machine, snapshotIntervalCommands: SNAPSHOT_INTERVAL_COMMANDS });
}

function log(event: string, detail: unknown): void {
  console.error(new Date().toISOString(), event, detail);
}

const methods = {
  async open(options: OpenOptions): Promise<void> {
    node = await open(options);
    closed = new Promise((resolve) => node.on("close", () => resolve()));
    node.on("error", (error) => {
      log("error", error);
      process.exit(1);
    });
    log("opened", node.status());
    for (const event of ["leader", "members", "snapshot", "removed", "warning"] as const) {
      node.on(event, (detail?: unknown) => log(event, detail));
    }
  },
  status: () => node.status(),
  submit: ({ command, ...options }: { command: Command; requestId?: string }) =>
    node.submit(command, { ...options, timeoutMs: REQUEST_TIMEOUT_MS }),
  get: (key: string) => node.read(() => machine.get(key), { timeoutMs: REQUEST_TIMEOUT_MS }),
  digest: () => node.read(() => machine.digest()),
  snapshot: () => node.snapshot(),
  add: ({ id, address }: { id: number; address: string }) => node.add(id, address),
  remove: (id: number) => node.remove(id),
  replace: (id: number) => node.replace(id),
  untilClosed: () => closed,

  /**
   * Kills this process or the leader's in the middle of a snapshot transfer to this node. The check and the signal are
   * in one synchronous step, so the transfer cannot finish between them. Returns the id of the killed sender, or null
   * if the transfer had already passed `bytesMax`.
   */
  async killDuringTransfer({ victim, bytesMin, bytesMax, pids }: TransferKill): Promise<number | null> {
    while (node.status().snapshotBytesReceived < bytesMin) await sleep(1);
    const { snapshotBytesReceived, leader } = node.status();
    if (snapshotBytesReceived > bytesMax || leader === null) return null;
    log(`killing the ${victim}`, { snapshotBytesReceived, leader });
    process.kill(victim === "sender" ? pids[Number(leader)]! : process.pid, "SIGKILL");
    return Number(leader);
  },
};

export type TestNode = typeof methods;

serve(methods);
