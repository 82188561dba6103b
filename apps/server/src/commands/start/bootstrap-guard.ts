/**
 * Keeps `chronik start` from bootstrapping a cluster if something on this machine or in the backup shows that it
 * exists. The broker itself looks for the other nodes.
 */
import { existsSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { findBackupOf, withStore } from "@chronik/backup/node";
import type { Logger } from "@chronik/broker";
import { isUsedDirectory } from "@chronik/broker/internal";
import { storedControllers } from "@chronik/broker/recovery";
import { isLoopback, ServerError, systemErrorCode } from "@chronik/common";
import { listLogs } from "@chronik/wal/internal";
import { nodeDisk } from "@chronik/wal/node";
import type { LoadedConfig } from "../../config/load.ts";
import type { NodeConfig } from "../../config/node-config.ts";
import { type Evidence, Receipts, receiptsDirOf } from "../../data-dir/receipts.ts";
import type { StartFlags } from "../flags.ts";

type BootstrapOptions = Pick<NodeConfig["broker"], "mayHaveUnlistedPeers" | "clusterEvidence">;
type Flags = Pick<StartFlags, "config" | "newCluster" | "ephemeral" | "supervised" | "machine">;

export class BootstrapGuard {
  readonly #config: NodeConfig;
  readonly #flags: Flags;
  readonly #logger: Logger;
  /** Whether the node can bootstrap a cluster, and is meant to last. */
  readonly #applies: boolean;
  /** Null if the node keeps none, or cannot. */
  #receipts: (() => Receipts) | null;
  /** The peers in the receipt that this process has written. */
  #recorded: string | null = null;

  constructor({ config, setIn }: LoadedConfig, flags: Flags, logger: Logger, environment = process.env) {
    this.#config = config;
    this.#flags = flags;
    this.#logger = logger;
    // `chronik cluster` has all of its nodes in one directory.
    const isLocalCluster = flags.supervised === true && flags.machine === undefined;
    this.#applies = config.voters.size > 0 && !flags.ephemeral && !isLocalCluster;
    const { nodeId, clusterId, dataDir, nodeCount } = config;
    // One file may serve many throwaway nodes, each with its own `--data`. Under `--nodes`, every child gets that flag.
    const isOwnPath = setIn.get("log.dirs") === "flag" && nodeCount === 1;
    const file = flags.config === undefined || isOwnPath ? null : resolve(flags.config);
    const { port } = config.clientListeners[0]!.bind;
    // No client can return to a port that the system assigns.
    const keepsReceipt = this.#applies && port !== 0;
    const node = { nodeId, clusterId, dataDir, file, port };
    this.#receipts = keepsReceipt ? () => new Receipts(receiptsDirOf(environment), node) : null;
  }

  /**
   * Returns the options with which the broker starts. Call it before the data directory is formatted.
   *
   * @throws ServerError if a cluster exists that the node cannot join, or if `--new-cluster` does not apply.
   */
  async check(): Promise<BootstrapOptions> {
    const { dataDir, voters, clusterId } = this.#config;
    if (this.#flags.newCluster) return this.#allowNewCluster();
    if (!this.#applies) return {};
    const isReachable = mayHaveUnlistedPeers(this.#config, this.#flags);
    const listening = { mayHaveUnlistedPeers: isReachable };
    if (!hasNoCluster(dataDir)) return listening;
    // Deleting the directories of a trial cluster on one machine starts it over.
    const ignoredPeers = voters.size > 1 && !isReachable && !existsSync(dataDir) ? [...voters.keys()] : [];
    const evidence =
      this.#withReceipts((receipts) => receipts.findEvidence({ ignoredPeers })) ?? (await this.#findBackup());
    if (evidence === null) return listening;
    const problem = `${dataDir} is empty, but ${evidence.text}`;
    const mayRejoin = voters.size > 1 || (evidence.hasPeers && isReachable && clusterId !== null);
    const where = voters.size > 1 ? "every initial voter" : "the node";
    const override = `To start an empty cluster instead, start ${where} once with --new-cluster`;
    if (mayRejoin) return { clusterEvidence: `${problem}. ${override}` };
    const join = evidence.hasPeers ? " with --cluster-id and --join" : "";
    throw new ServerError("FOLDER_OF_ANOTHER_CLUSTER", `${problem}${join}. ${override}`);
  }

  /** Writes the node's receipt, unless it is current. Call it once the node belongs to the cluster. */
  record(clusterId: string, nodes: readonly number[]): void {
    const { nodeId, nodeCount } = this.#config;
    const peers = nodes.filter((node) => node < nodeId || node >= nodeId + nodeCount).sort((a, b) => a - b);
    if (peers.join() === this.#recorded) return;
    this.#recorded = peers.join();
    this.#withReceipts((receipts) => receipts.write(clusterId, peers));
  }

  /** The flag fails on a directory with data, so that it cannot stay in a service definition and disable the guard. */
  #allowNewCluster(): BootstrapOptions {
    const { dataDir, voters, broker } = this.#config;
    // The parent has checked, and restarts its children with the same flags.
    if (this.#flags.supervised) return {};
    if (voters.size === 0) throw rejectFlag("this node joins a cluster through controller.quorum.bootstrap.servers");
    if (broker.bootstrapPolicy === "never") throw rejectFlag("cluster.bootstrap.policy is never");
    if (!hasNoCluster(dataDir)) throw rejectFlag(`it is for one start only, and ${dataDir} is not empty`);
    this.#logger.warn("starting a new cluster; remove --new-cluster before the next start, which would fail with it");
    return {};
  }

  /** A node must run without receipts, for example with a read-only home directory. */
  #withReceipts<Result>(use: (receipts: Receipts) => Result): Result | null {
    if (this.#receipts === null) return null;
    try {
      return use(this.#receipts());
    } catch (error) {
      this.#receipts = null;
      const message = "cannot record where this node keeps its data; set XDG_STATE_HOME to a writable directory";
      this.#logger.info(message, { reason: (error as Error).message });
      return null;
    }
  }

  /** A store that is not up yet, as in a new Compose project, must not prevent a first start. */
  async #findBackup(): Promise<Evidence | null> {
    const { backup, clusterId } = this.#config;
    if (backup === null || clusterId === null) return null;
    try {
      const location = await withStore(backup.location, (store, run) => run(findBackupOf(store, clusterId)));
      if (location === null) return null;
      const remedy =
        "mount the node's disk, join its peers (--join), run chronik restore into a new directory, or use another cluster.id";
      return { text: `cluster ${clusterId} has a backup at ${location}; ${remedy}`, hasPeers: false };
    } catch (error) {
      const reason = (error as Error).message;
      this.#logger.warn("cannot check whether remote.storage.url has a backup of this cluster", { reason });
      return null;
    }
  }
}

function rejectFlag(reason: string): ServerError {
  return new ServerError("INVALID_CONFIGURATION", `--new-cluster: ${reason}; remove the flag`);
}

/** Whether nodes that joined later could dial this one. Several voters on loopback are a trial on one machine. */
function mayHaveUnlistedPeers({ voters, raftIsPrivate, raftListener }: NodeConfig, { machine }: Flags): boolean {
  if (voters.size > 1) return [...voters.values()].some(({ host }) => !isLoopback(host));
  // `--nodes` declares a private listener to its children.
  const isPrivate = raftIsPrivate || (machine !== undefined && isLoopback(raftListener.host));
  return !isPrivate && raftListener.port !== 0;
}

/** Whether the directory is missing or empty, or was only formatted by a node that never became part of a cluster. */
function hasNoCluster(dataDir: string): boolean {
  try {
    if (readdirSync(dataDir).some((name) => name.endsWith(".unfinished"))) return false;
    if (listLogs(nodeDisk, dataDir).length > 0) return false;
    return !isUsedDirectory(dataDir) || storedControllers(nodeDisk, dataDir).size === 0;
  } catch (error) {
    // The node reports any other error when it opens the directory.
    return systemErrorCode(error) === "ENOENT";
  }
}
