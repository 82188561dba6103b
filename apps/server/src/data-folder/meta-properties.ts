import { existsSync, fsyncSync, openSync, readFileSync, renameSync, writeSync } from "node:fs";
import { join } from "node:path";
import { nodeDisk } from "@chronik/wal/node";
import { closeFile } from "../adapters/close-file.ts";
import { parseClusterId } from "../config/endpoint.ts";
import { parseProperties } from "../config/properties.ts";
import { ServerError } from "../error.ts";

/** What a data folder says about whose it is. Kafka's file of the same name, with one line more. */
export interface MetaProperties {
  readonly clusterId: string;
  readonly nodeId: number;
  /** Drawn when the folder is first used: another one means that what was in the folder is gone. */
  readonly directoryId: string;
  /** Earlier ids, from before the node forgot a part of the metadata log: all else in the folder is from then. */
  readonly earlierDirectoryIds?: readonly string[];
  /** The cluster id that the directory had before `chronik fork`. */
  readonly forkedFrom?: string;
}

export const META_FILE = "meta.properties";

/** Kafka's number for the layout of this file. */
const META_VERSION = "1";
/** Ours for the layout of everything else in the folder; it also tells the folder from one of Apache Kafka's. The second is that of a node that runs, or was killed. */
const FORMAT_VERSIONS = ["1", "2"];
const FORMAT_NAME = "chronik.format.version";

/** Whether each line is what it has to be; undefined stands for one that is missing. */
const CHECKS: Readonly<Record<string, (value: string | undefined) => boolean>> = {
  version: (value) => value === META_VERSION,
  "cluster.id": (value) => value !== undefined && parseClusterId(value).ok,
  "node.id": (value) => value !== undefined && /^\d+$/.test(value),
  "directory.id": (value) => value !== undefined && value !== "",
  "chronik.earlier.directory.ids": (value) => value !== "",
  [FORMAT_NAME]: (value) => value !== undefined && FORMAT_VERSIONS.includes(value),
};

/**
 * Null where the folder has no such file.
 *
 * @throws ServerError (FOLDER_DAMAGED) where it makes no sense.
 */
export function readMetaProperties(folder: string): MetaProperties | null {
  const path = join(folder, META_FILE);
  if (!existsSync(path)) return null;
  const { settings, problems } = parseProperties(readFileSync(path, "utf8"), path);
  const values = new Map(settings.map(({ name, value }) => [name, value]));
  const wrongNames = Object.keys(CHECKS).filter((name) => !CHECKS[name]!(values.get(name)));
  if (wrongNames.length === 0 && problems.length === 0) {
    const earlierDirectoryIds = values.get("chronik.earlier.directory.ids")?.split(",");
    const forkedFrom = values.get("chronik.forked.from");
    return {
      clusterId: values.get("cluster.id")!,
      nodeId: Number(values.get("node.id")),
      directoryId: values.get("directory.id")!,
      ...(earlierDirectoryIds && { earlierDirectoryIds }),
      ...(forkedFrom && { forkedFrom }),
    };
  }
  const isKafkas = wrongNames.length === 1 && !values.has(FORMAT_NAME);
  if (isKafkas) {
    const sentence = `${folder} is a folder of Apache Kafka's, which chronik import takes over into a new one; choose an empty one with log.dirs (--data)`;
    throw new ServerError("FOLDER_DAMAGED", sentence);
  }
  if (wrongNames.length === 1 && wrongNames[0] === FORMAT_NAME) {
    const sentence = `${folder} needs a newer version of Chronik (${FORMAT_NAME}=${values.get(FORMAT_NAME)}); start the node with that, and stop it in order if this version is to open the folder again`;
    throw new ServerError("FOLDER_DAMAGED", sentence);
  }
  const wrong = (wrongNames.length > 0 ? wrongNames : problems).join(", ");
  const sentence = `${path} was not written by this version of Chronik (${wrong}); choose another folder with log.dirs (--data), or restore the file`;
  throw new ServerError("FOLDER_DAMAGED", sentence);
}

/** Writes the file so that after a crash it is there whole, or not at all. */
export function writeMetaProperties(folder: string, meta: MetaProperties): void {
  const path = join(folder, META_FILE);
  const lines = [
    "# Whose data folder this is. Written at the first start; do not change or remove it.",
    `version=${META_VERSION}`,
    `cluster.id=${meta.clusterId}`,
    `node.id=${meta.nodeId}`,
    `directory.id=${meta.directoryId}`,
    ...(meta.earlierDirectoryIds ? [`chronik.earlier.directory.ids=${meta.earlierDirectoryIds.join(",")}`] : []),
    ...(meta.forkedFrom ? [`chronik.forked.from=${meta.forkedFrom}`] : []),
    `${FORMAT_NAME}=${formatVersion(path)}`,
    "",
  ];
  const fd = openSync(`${path}.tmp`, "w");
  try {
    writeSync(fd, lines.join("\n"));
    fsyncSync(fd);
  } finally {
    closeFile(fd);
  }
  renameSync(`${path}.tmp`, path);
  nodeDisk.syncFolderNow(folder);
}

/** What else is in the folder stays, and so does its format. */
function formatVersion(path: string): string {
  const { settings } = parseProperties(existsSync(path) ? readFileSync(path, "utf8") : "", path);
  return settings.find(({ name }) => name === FORMAT_NAME)?.value ?? FORMAT_VERSIONS[0]!;
}
