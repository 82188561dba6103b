import { existsSync, fsyncSync, openSync, readFileSync, renameSync, writeSync } from "node:fs";
import { join } from "node:path";
import { parseClusterId, parseProperties, ServerError } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";
import { closeFile } from "../adapters/close-file.ts";

/** The identity of a data directory. This is Kafka's `meta.properties` with additional Chronik entries. */
export interface MetaProperties {
  readonly clusterId: string;
  readonly nodeId: number;
  /** Generated when the directory is formatted. A new id means that the previous contents were lost. */
  readonly directoryId: string;
  /** The ids from before the node lost part of the metadata log. All other data is still valid under them. */
  readonly earlierDirectoryIds?: readonly string[];
  /** The cluster id that the directory had before `chronik fork`. */
  readonly forkedFrom?: string;
}

export const META_FILE = "meta.properties";

/** Kafka's version of this file's layout. */
const META_VERSION = "1";
/**
 * Chronik's version of the directory layout, which also distinguishes it from an Apache Kafka directory. Version 2
 * marks a node that is running or was killed.
 */
const FORMAT_VERSIONS = ["1", "2"];
const FORMAT_NAME = "chronik.format.version";

/** A validator for each entry. Undefined means that the entry is missing. */
const CHECKS: Readonly<Record<string, (value: string | undefined) => boolean>> = {
  version: (value) => value === META_VERSION,
  "cluster.id": (value) => value !== undefined && parseClusterId(value).ok,
  "node.id": (value) => value !== undefined && /^\d+$/.test(value),
  "directory.id": (value) => value !== undefined && value !== "",
  "chronik.earlier.directory.ids": (value) => value !== "",
  [FORMAT_NAME]: (value) => value !== undefined && FORMAT_VERSIONS.includes(value),
};

/**
 * Returns null if the directory has no `meta.properties`.
 *
 * @throws ServerError (FOLDER_DAMAGED) if the file is invalid.
 */
export function readMetaProperties(directory: string): MetaProperties | null {
  const path = join(directory, META_FILE);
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
  const isFromKafka = wrongNames.length === 1 && !values.has(FORMAT_NAME);
  if (isFromKafka) {
    const message =
      `${directory} is an Apache Kafka data directory; convert it with chronik import, or choose an empty ` +
      "directory with log.dirs (--data)";
    throw new ServerError("FOLDER_DAMAGED", message);
  }
  if (wrongNames.length === 1 && wrongNames[0] === FORMAT_NAME) {
    const message =
      `${directory} needs a newer version of Chronik (${FORMAT_NAME}=${values.get(FORMAT_NAME)}); to use it with ` +
      "this version, start the newer one and shut it down cleanly";
    throw new ServerError("FOLDER_DAMAGED", message);
  }
  const wrong = (wrongNames.length > 0 ? wrongNames : problems).join(", ");
  const message =
    `${path} was not written by this version of Chronik (${wrong}); choose another directory with log.dirs ` +
    "(--data), or restore the file";
  throw new ServerError("FOLDER_DAMAGED", message);
}

/** Writes the file atomically and durably. */
export function writeMetaProperties(directory: string, meta: MetaProperties): void {
  const path = join(directory, META_FILE);
  const lines = [
    "# Identifies this data directory. Written at first startup; do not edit or delete.",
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
  nodeDisk.syncFolderNow(directory);
}

/** Keeps the existing format version, because the rest of the directory is unchanged. */
function formatVersion(path: string): string {
  const { settings } = parseProperties(existsSync(path) ? readFileSync(path, "utf8") : "", path);
  return settings.find(({ name }) => name === FORMAT_NAME)?.value ?? FORMAT_VERSIONS[0]!;
}
