import { existsSync, fsyncSync, lstatSync, openSync, readdirSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { decodeText } from "@chronik/common/text";
import { closeFile, FILE_MODE } from "@chronik/wal/internal/node";
import { nodeDisk } from "@chronik/wal/node";
import { FORMAT_VERSIONS } from "../node/index.ts";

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
 * marks a node that is running or was killed, and version 3 a truncation that no node has reported yet.
 */
export const FORMAT_NAME = "chronik.format.version";

/** A validator for each entry. Undefined means that the entry is missing. */
const CHECKS: Readonly<Record<string, (value: string | undefined) => boolean>> = {
  version: (value) => value === META_VERSION,
  "cluster.id": (value) => value !== undefined && /^[\w-]{1,64}$/.test(value),
  "node.id": (value) => value !== undefined && /^\d+$/.test(value),
  "directory.id": (value) => value !== undefined && value !== "",
  "chronik.earlier.directory.ids": (value) => value !== "",
  [FORMAT_NAME]: (value) => value !== undefined && FORMAT_VERSIONS.includes(value),
};

/** Validates the entries of the file. `meta` is null if any is missing or invalid, and `wrongNames` lists those. */
export function decodeMetaProperties(values: ReadonlyMap<string, string>): {
  readonly meta: MetaProperties | null;
  readonly wrongNames: readonly string[];
} {
  const wrongNames = Object.keys(CHECKS).filter((name) => !CHECKS[name]!(values.get(name)));
  if (wrongNames.length > 0) return { meta: null, wrongNames };
  const earlierDirectoryIds = values.get("chronik.earlier.directory.ids")?.split(",");
  const forkedFrom = values.get("chronik.forked.from");
  const meta = {
    clusterId: values.get("cluster.id")!,
    nodeId: Number(values.get("node.id")),
    directoryId: values.get("directory.id")!,
    ...(earlierDirectoryIds && { earlierDirectoryIds }),
    ...(forkedFrom && { forkedFrom }),
  };
  return { meta, wrongNames };
}

/** Returns an entry, or undefined if it is missing or invalid. */
export function validEntry(values: ReadonlyMap<string, string> | null, name: string): string | undefined {
  const value = values?.get(name);
  return CHECKS[name]!(value) ? value : undefined;
}

/** Returns why this version must not use a directory of a later format, or null if its format is not later. */
export function whyFormatIsNewer(directory: string, values: ReadonlyMap<string, string>): string | null {
  const version = values.get(FORMAT_NAME) ?? "";
  const latest = FORMAT_VERSIONS.at(-1)!;
  if (!/^\d+$/.test(version) || Number(version) <= Number(latest)) return null;
  return (
    `${directory} needs a newer version of Chronik (${FORMAT_NAME}=${version}); to use it with this version, start ` +
    `the newer one and shut it down cleanly. If no newer version has ever used it, ${META_FILE} is corrupt: delete ` +
    "that line from the file"
  );
}

/**
 * Writes the file atomically and durably.
 *
 * @param formatVersion Default: the existing one, because the rest of the directory is unchanged.
 */
export function writeMetaProperties(
  directory: string,
  meta: MetaProperties,
  formatVersion: string = readEntries(join(directory, META_FILE))?.get(FORMAT_NAME) ?? FORMAT_VERSIONS[0]!,
): void {
  const path = join(directory, META_FILE);
  const lines = [
    "# Identifies this data directory. Written at first startup; do not edit or delete.",
    `version=${META_VERSION}`,
    `cluster.id=${meta.clusterId}`,
    `node.id=${meta.nodeId}`,
    `directory.id=${meta.directoryId}`,
    ...(meta.earlierDirectoryIds ? [`chronik.earlier.directory.ids=${meta.earlierDirectoryIds.join(",")}`] : []),
    ...(meta.forkedFrom ? [`chronik.forked.from=${meta.forkedFrom}`] : []),
    `${FORMAT_NAME}=${formatVersion}`,
    "",
  ];
  const fd = openSync(`${path}.tmp`, "w", FILE_MODE);
  try {
    writeSync(fd, lines.join("\n"));
    fsyncSync(fd);
  } finally {
    closeFile(fd);
  }
  nodeDisk.rename(`${path}.tmp`, path);
  nodeDisk.syncFolderNow(directory);
}

/**
 * Reads the file, which an operator may have edited. `problem` is set if the file has to be written again, because a
 * running node updates it as ASCII.
 */
export function readMetaText(path: string): { readonly text: string; readonly problem: string | null } {
  const bytes = readFileSync(path);
  const decoded = decodeText(bytes);
  // Each entry is validated, so the intact lines of a corrupt file remain usable.
  if ("problem" in decoded) return { text: bytes.toString(), problem: null };
  const { text, encoding } = decoded;
  return { text, problem: encoding === "utf-8" ? null : `it is ${encoding.toUpperCase()} instead of UTF-8` };
}

/** Reads the `name=value` lines of the file, or returns null if it does not exist. */
export function readEntries(path: string): Map<string, string> | null {
  if (!existsSync(path)) return null;
  const lines = readMetaText(path).text.matchAll(/^[ \t]*([\w.]+)[ \t]*[=: \t](.*)$/gm);
  return new Map(Array.from(lines, ([, name, value]) => [name!, value!.trim()]));
}

/**
 * Entries that an unused directory may have: hidden ones, such as the lock files and `.gitkeep`, a partial meta
 * file left by a crash, and lost+found. The directory of a topic whose name starts with a dot is not one of them.
 */
const HARMLESS = new RegExp(`^(\\.(?!.*-\\d+(\\.|$)).*|${META_FILE}\\.tmp|lost\\+found)$`);

/** The files that a node, an import or a restore writes directly into a data directory or a partition directory. */
const OWN_FILE =
  /^(checkpoint|fork|journal|lost-markers|memory|meta\.properties|raft|truncated)(\.|-|$)|^\d{20}\.|\.(unfinished|journal)$/;

/** Returns the entries that prevent a directory from being the target of an import or a restore. */
export function foreignEntries(path: string): string[] {
  return readdirSync(path).filter((name) => !HARMLESS.test(name));
}

/** Returns the entries that prevent a node from formatting a directory. As in Kafka, unrelated files do not. */
export function entriesInTheWay(path: string): string[] {
  return foreignEntries(path).filter((name) => {
    const entry = lstatSync(join(path, name), { throwIfNoEntry: false });
    // A new volume gets the empty directories that the image has at its mount point.
    const isUnused = name === "data" && entry?.isDirectory() && readdirSync(join(path, name)).length === 0;
    return OWN_FILE.test(name) || !(entry?.isFile() || isUnused);
  });
}
