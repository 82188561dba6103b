import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { nodeDisk } from "@chronik/wal/node";
import { BrokerError } from "../errors.ts";
import { FORMAT_VERSIONS } from "../node/directory-format.ts";
import { drawKafkaUuid } from "./node-random.ts";

/** Identifies the owner of a data directory. */
export interface DirectoryIdentity {
  readonly clusterId: string;
  readonly nodeId: number;
  /** Generated when the directory is first used. */
  readonly directoryId: string;
}

/** Same file and format as the server's, so that either can open a directory written by the other. */
const FILE = "meta.properties";
const FORMAT = { version: "1", "chronik.format.version": FORMAT_VERSIONS[0]! };

/** Entries allowed in an unused directory: our lock, and files that file systems create. */
const HARMLESS = /^(\.lock\.\d+|meta\.properties\.tmp|lost\+found)$/;

/**
 * Reads the directory's identity, or claims an unused directory for this node.
 *
 * @throws BrokerError `folderNotUsable` if it belongs to another node or contains unrelated files.
 */
export function claimDirectory(directory: string, nodeId: number): DirectoryIdentity {
  const file = join(directory, FILE);
  const identity = existsSync(file) ? read(file) : claim(directory, nodeId);
  if (identity.nodeId === nodeId) return identity;
  throw unusable(
    `${directory} belongs to node ${identity.nodeId}, and this is node ${nodeId}: choose another directory`,
  );
}

function read(file: string): DirectoryIdentity {
  const lines = readFileSync(file, "utf8").matchAll(/^([^#=\s]+)=(.*)$/gm);
  const values = new Map(Array.from(lines, ([, name, value]) => [name!, value!.trim()]));
  const isKnown =
    values.get("version") === FORMAT.version && FORMAT_VERSIONS.includes(values.get("chronik.format.version") ?? "");
  const [clusterId, directoryId] = [values.get("cluster.id"), values.get("directory.id")];
  const nodeId = Number(values.get("node.id") || Number.NaN);
  // Earlier ids mean that the node was part of a larger cluster and lost its copy of the metadata log.
  const hadOthers = values.has("chronik.earlier.directory.ids");
  if (isKnown && clusterId && directoryId && Number.isInteger(nodeId) && !hadOthers) {
    return { clusterId, nodeId, directoryId };
  }
  throw unusable(`${file} is invalid, or was written by an incompatible node: choose another directory`);
}

function claim(directory: string, nodeId: number): DirectoryIdentity {
  const unrelated = readdirSync(directory).find((name) => !HARMLESS.test(name));
  if (unrelated !== undefined) {
    throw unusable(
      `${directory} is not empty (${unrelated}) and has no ${FILE}: choose another directory, or a new one`,
    );
  }
  const identity = { clusterId: drawKafkaUuid(), nodeId, directoryId: drawKafkaUuid() };
  const ids = { "cluster.id": identity.clusterId, "node.id": nodeId, "directory.id": identity.directoryId };
  const lines = Object.entries({ ...FORMAT, ...ids }).map(([name, value]) => `${name}=${value}\n`);
  writeAtomically(directory, Buffer.from(lines.join("")));
  return identity;
}

/** Writes the file atomically. */
function writeAtomically(directory: string, bytes: Uint8Array): void {
  const temporary = join(directory, `${FILE}.tmp`);
  nodeDisk.remove(temporary);
  const file = nodeDisk.open(temporary, "create");
  try {
    file.write([bytes], 0);
    file.datasyncNow();
  } finally {
    file.close();
  }
  nodeDisk.rename(temporary, join(directory, FILE));
  nodeDisk.syncFolderNow(directory);
}

function unusable(message: string): BrokerError {
  return new BrokerError("folderNotUsable", message);
}
