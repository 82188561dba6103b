/** The process of one node. */
import { createWriteStream } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import type { RaftNode, RaftNodeError } from "../../../packages/raft-node/src/index.ts";
import { openRaftNode, restoreRaftNode } from "../../raft-node/built.ts";
import type { MemberOptions } from "../../raft-node/cluster.ts";
import { serve } from "../../raft-node/serve.ts";
import type { Output } from "./history.ts";
import { type Command, describeState, type Machine, openMachine, readRegister } from "./machine.ts";

/** What may differ between the starts of a node. */
export interface Start {
  /** The version of its state machine. */
  readonly version: number;
  readonly seeds?: readonly string[];
  /** A backup from which it creates a new group. */
  readonly backup?: string;
  /** Whether `machineOutdated` is expected. Any other failure ends the process. */
  readonly isOutdated?: boolean;
}

export interface OpenOptions extends MemberOptions, Start {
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

let machine: Machine;
let node: RaftNode<Command, Required<Output>>;
let closed: Promise<void>;

function log(event: string, detail: unknown): void {
  console.error(new Date().toISOString(), event, detail);
}

function fail(error: RaftNodeError): never {
  log("failed", error);
  process.exit(1);
}

const methods = {
  async open({ version, backup, isOutdated, ...options }: OpenOptions): Promise<void> {
    const directory = join(options.directory, "raft");
    if (backup !== undefined) await restoreRaftNode({ id: options.id, address: options.address, directory, backup });
    machine = openMachine(join(options.directory, "sqlite/state.db"), version);
    node = await openRaftNode({ ...options, directory, machine, snapshotIntervalCommands: SNAPSHOT_INTERVAL_COMMANDS });
    closed = new Promise((resolve) => node.on("close", () => resolve()));
    node.on("error", (error) => (isOutdated && error.code === "machineOutdated" ? log("error", error) : fail(error)));
    node.on("warning", (warning) => {
      if (warning.code === "diverged" || warning.code === "notComparable") fail(warning);
    });
    log(`opened with version ${version}`, node.status());
    for (const event of ["leader", "members", "snapshot", "removed", "warning"] as const) {
      node.on(event, (detail?: unknown) => log(event, detail));
    }
  },
  status: () => node.status(),
  submit: ({ command, ...options }: { command: Command; requestId?: string }) =>
    node.submit(command, { ...options, timeoutMs: REQUEST_TIMEOUT_MS }),
  get: (key: string) => node.read(() => readRegister(machine, key), { timeoutMs: REQUEST_TIMEOUT_MS }),
  digest: () => node.read(() => describeState(machine)),
  snapshot: () => node.snapshot(),
  add: ({ id, address }: { id: number; address: string }) => node.add(id, address),
  remove: (id: number) => node.remove(id),
  replace: (id: number) => node.replace(id),
  transferLeadership: (id: number) => node.transferLeadership(id),
  backup: (file: string) => pipeline(node.backup(), createWriteStream(file)),
  close: () => node.close().then(() => machine.close()),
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
