/**
 * Receipts record, outside the data directory, where a node keeps its data. An empty directory cannot show that the
 * path is mistyped, that its disk is not mounted, or that the node had peers. A receipt can.
 *
 * There is one small file per data directory. Losing one only loses the protection.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { isAbsolute, join, relative } from "node:path";
import { META_FILE } from "@chronik/broker/internal";
import { type Mount, mountOf, readMounts } from "./mounts.ts";
import { realPathOf, realPrefixOf } from "./real-path.ts";

export const RECEIPTS_MAX = 100;
const RECEIPT_NAME = /^[0-9a-f]{16}\.json$/;

/** What tells the starts of one node from those of other nodes on the machine. */
export interface NodeIdentity {
  readonly nodeId: number;
  /** Null if the configuration has none. */
  readonly clusterId: string | null;
  readonly dataDir: string;
  /** The absolute path of the configuration file. Null if there is none, or if it does not choose the directory. */
  readonly file: string | null;
  /** The port of the first client listener. */
  readonly port: number;
}

interface Receipt extends NodeIdentity {
  readonly clusterId: string;
  /** The path of the data directory within its file system; null if the system does not list its mounts. */
  readonly location: string | null;
  /** The cluster's nodes on other machines. */
  readonly peers: readonly number[];
}

/** A reason not to start a new cluster. */
export interface Evidence {
  /** What shows that the cluster exists, and how to get back to it. */
  readonly text: string;
  /** Whether the cluster is known to have nodes on other machines. */
  readonly hasPeers: boolean;
}

/** Returns the directory for state that the XDG Base Directory Specification defines. */
export function receiptsDirOf({ XDG_STATE_HOME: state = "" }: NodeJS.ProcessEnv): string {
  return join(isAbsolute(state) ? state : join(homedir(), ".local", "state"), "chronik");
}

/** The receipts that concern one node. The methods throw the errors of the file system. */
export class Receipts {
  readonly #directory: string;
  readonly #node: NodeIdentity;
  readonly #mounts: readonly Mount[];

  constructor(directory: string, node: NodeIdentity, mounts: readonly Mount[] = readMounts()) {
    this.#directory = directory;
    this.#node = node;
    this.#mounts = mounts;
  }

  /** Returns why the node's empty data directory is not that of a first start, or of a single node that was wiped. */
  findEvidence({ ignoredPeers = [] }: { readonly ignoredPeers?: readonly number[] } = {}): Evidence | null {
    for (const [path, stored] of this.#read()) {
      const receipt = stored && { ...stored, peers: stored.peers.filter((peer) => !ignoredPeers.includes(peer)) };
      const text = receipt !== null && this.#isOwn(receipt) ? this.#explain(receipt, path) : null;
      if (text !== null) return { text, hasPeers: receipt!.peers.length > 0 };
    }
    return null;
  }

  /** Replaces the node's receipts, and deletes the oldest of the others if there are too many. */
  write(clusterId: string, peers: readonly number[]): void {
    const { dataDir } = this.#node;
    if (realPrefixOf(this.#directory).startsWith(realPrefixOf(dataDir))) {
      throw new Error(`${this.#directory} is inside the data directory`);
    }
    const own = join(this.#directory, `${createHash("sha256").update(dataDir).digest("hex").slice(0, 16)}.json`);
    const receipt: Receipt = { ...this.#node, clusterId, location: this.#locate(dataDir), peers };
    mkdirSync(this.#directory, { recursive: true, mode: 0o700 });
    writeFileSync(own, `${JSON.stringify(receipt)}\n`, { mode: 0o600, flush: true });
    const others: { readonly path: string; readonly hasData: boolean; readonly writtenMs: number }[] = [];
    for (const [path, other] of this.#read()) {
      if (path === own) continue;
      const writtenMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
      if (other !== null && this.#isOwn(other)) rmSync(path, { force: true });
      else others.push({ path, hasData: other !== null && hasData(other), writtenMs });
    }
    // Throwaway nodes, whose directories are deleted, must not displace a node that has been running for long.
    others.sort((a, b) => Number(b.hasData) - Number(a.hasData) || b.writtenMs - a.writtenMs);
    for (const { path } of others.slice(RECEIPTS_MAX - 1)) rmSync(path, { force: true });
  }

  /** Unrelated nodes often have the same id and port in turn, so that alone is not enough. */
  #isOwn(receipt: Receipt): boolean {
    const { nodeId, clusterId, dataDir, file, port } = this.#node;
    if (receipt.nodeId !== nodeId || (clusterId !== null && receipt.clusterId !== clusterId)) return false;
    return receipt.dataDir === dataDir || (file !== null && receipt.file === file && receipt.port === port);
  }

  #explain(receipt: Receipt, path: string): string | null {
    const { nodeId, clusterId, dataDir, location, peers } = receipt;
    const source = `according to ${path}, node ${nodeId} of cluster ${clusterId}`;
    if (dataDir !== this.#node.dataDir && hasData(receipt)) {
      return `${source} has its data in ${dataDir}; set log.dirs to that directory, or move the files`;
    }
    const now = this.#locate(dataDir);
    if (location !== null && now !== null && location !== now) {
      return `${source} had ${dataDir} on another file system; mount that disk`;
    }
    if (peers.length === 0) return null;
    return `${source} had data in ${dataDir}, and the peers ${peers.join(", ")}; mount its disk, or rejoin those nodes`;
  }

  /** Device numbers can change with every boot. This path changes only if another mount takes effect. */
  #locate(dataDir: string): string | null {
    const path = realPathOf(dataDir);
    const mount = mountOf(path, this.#mounts);
    return mount === undefined ? null : join(mount.source, relative(mount.point, path));
  }

  /** Returns the receipts by path, with null for one that is incomplete, as while another node writes it. */
  #read(): Map<string, Receipt | null> {
    const names = existsSync(this.#directory) ? readdirSync(this.#directory) : [];
    const paths = names.filter((name) => RECEIPT_NAME.test(name)).map((name) => join(this.#directory, name));
    return new Map(paths.map((path) => [path, readReceipt(path)]));
  }
}

function hasData({ dataDir }: Receipt): boolean {
  return existsSync(join(dataDir, META_FILE));
}

function readReceipt(path: string): Receipt | null {
  try {
    const receipt = JSON.parse(readFileSync(path, "utf8")) as Receipt | null;
    return typeof receipt?.dataDir === "string" && Array.isArray(receipt.peers) ? receipt : null;
  } catch (error) {
    if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}
