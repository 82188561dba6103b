/**
 * Chooses the data directory of a node in a container. A Compose file that was written for one of Kafka's images mounts
 * its volume where that image keeps its data, so a node that wrote elsewhere would be empty in the next container.
 */
import { accessSync, constants, existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { isUsedDirectory, META_FILE, readEntries } from "@chronik/broker/internal";
import { systemErrorCode } from "@chronik/common";
import { holdsKafkaData, isKafkaMeta } from "../../data-dir/kafka-directory.ts";
import { type Mount, mountOf } from "../../data-dir/mounts.ts";

/** The `VOLUME` of Chronik's image. */
export const OWN_DATA_DIR = "/var/lib/chronik";

/** The data directories of Kafka's images, each with the mount points that Compose files use for it. */
const KAFKA_DATA_DIRS: Readonly<Record<string, readonly string[]>> = {
  "/var/lib/kafka/data": ["/var/lib/kafka/data", "/var/lib/kafka"],
  "/bitnami/kafka/data": ["/bitnami/kafka/data", "/bitnami/kafka", "/bitnami"],
  "/tmp/kraft-combined-logs": ["/tmp/kraft-combined-logs"],
  "/tmp/kafka-logs": ["/tmp/kafka-logs"],
};

/** The mount points of Kafka's volumes for an import of several brokers, as in docs/operations/compose.md. */
const IMPORT_MOUNT = /^\/import(\/|$)/;

/** A running Kafka broker rewrites this file every few seconds. */
const KAFKA_CHECKPOINT = "replication-offset-checkpoint";

/** Per directory. A volume may be a whole source tree. */
const SEARCHED_DIRECTORIES_MAX = 100;

/** Docker, Podman and containerd name an anonymous volume with 64 hexadecimal digits. */
const ANONYMOUS_VOLUME = /\/[0-9a-f]{64}(\/_data)?$/;
const NAMED_VOLUME = /\/(?![0-9a-f]{64}\/)[^/]+\/_data$/;

const KEEP_ANONYMOUS = `set KAFKA_LOG_DIRS=${OWN_DATA_DIR} if the data need not outlast the container`;
/** Mount points that are evidently meant for data, and those for the log files of Kafka's images. */
const DATA_MOUNT = /(data|kafka|-logs)$|^\/(var\/lib\/kafka|bitnami)\//;
const LOG_FILES_MOUNT = /\/logs?(\/|$)/;

export interface Container {
  readonly mounts: readonly Mount[];
  /** The directory that stands for `/`. Empty except in tests. */
  readonly root: string;
}

/** Why a node does not start. With `kafkaData`, the caller adds how to import that directory. */
type Problem = { readonly problem: string } | { readonly kafkaData: string };

export type DataDirChoice = { readonly path: string; readonly warning?: string } | Problem;

/** Returns the data directory if `log.dirs` is not set. */
export function defaultDataDir(container: Container): DataDirChoice {
  const { root, mounts } = container;
  const volumes = kafkaVolumes(container);
  const used = [OWN_DATA_DIR, ...volumes].filter((path) => holdsNodeData(root + path));
  if (used.length > 1) return ambiguous(used, "both contain the data of a node");
  const own = mounts.findLast(({ point }) => point === OWN_DATA_DIR);
  const isOwnAnonymous = own === undefined || ANONYMOUS_VOLUME.test(own.source);
  const isOwnNamed = own !== undefined && NAMED_VOLUME.test(own.source);
  const lasting = volumes.find((path) => !isRemovedWithContainer(path, mounts));
  if (used[0] === OWN_DATA_DIR && isOwnAnonymous && lasting !== undefined) {
    const problem =
      `the volume at ${lasting} is not used, because the data is in the anonymous volume at ${OWN_DATA_DIR}, which ` +
      `docker compose down loses; move the files as in docs/operations/compose.md, or ${KEEP_ANONYMOUS}`;
    return { problem };
  }
  if (used[0] !== undefined) return { path: used[0] };
  const kafkaData = volumes.find((path) => holdsKafkaData(root + path));
  if (kafkaData !== undefined) return { kafkaData };
  if (isOwnNamed) return { path: OWN_DATA_DIR };
  // Any other mount there is either the operator's choice, or the anonymous volume of another container engine.
  const candidates = isOwnAnonymous ? volumes : [OWN_DATA_DIR, ...volumes];
  if (candidates.length > 1) return ambiguous(candidates, "are both volumes");
  return volumes.length === 0 && isOwnAnonymous ? checkOtherVolumes(container) : { path: volumes[0] ?? OWN_DATA_DIR };
}

/**
 * Returns the data directory if `log.dirs` is set. Many files for Kafka copy a path under `/tmp` from its examples, and
 * mount their volume elsewhere. A directory that is on a volume or contains anything is kept.
 *
 * @param isForKafka Whether the settings were written for Kafka, which a volume at one of its paths also shows.
 */
export function dataDirFor(logDir: string, container: Container, isForKafka: boolean): DataDirChoice {
  const { root, mounts } = container;
  const hasKafkaVolume = kafkaVolumes(container).length > 0;
  if (!isForKafka && !hasKafkaVolume) return { path: logDir };
  if (holdsKafkaData(root + logDir)) {
    if (!holdsNodeData(root + OWN_DATA_DIR)) return { kafkaData: logDir };
    return { problem: `${logDir} is Apache Kafka's directory; remove this setting to use the data in ${OWN_DATA_DIR}` };
  }
  const isMounted = mounts.some(({ point, type }) => {
    // A container with a read-only root usually has a tmpfs at /tmp, which is not meant for the data.
    const isScratch = type === "tmpfs" && point === "/tmp" && hasKafkaVolume;
    return point !== "/" && !isScratch && `${logDir}/`.startsWith(`${point}/`);
  });
  if (isMounted || (existsSync(root + logDir) && readdirSync(root + logDir).length > 0)) return { path: logDir };
  const volume = defaultDataDir(container);
  if (!("path" in volume)) return volume;
  const isVolume = volume.path !== OWN_DATA_DIR || mounts.some(({ point }) => point === OWN_DATA_DIR);
  if (!isVolume) return { path: logDir };
  if (!holdsNodeData(root + volume.path) && !isWritable(root + volume.path)) {
    const problem =
      `${logDir} is not on a volume, so its data would be lost with the container, and the node's user may not write ` +
      `to the volume at ${volume.path}; change the volume's owner, or unmount it`;
    return { problem };
  }
  const warning =
    `${logDir} is not on a volume, so the node keeps its data in ${volume.path} instead` +
    (volume.warning === undefined ? "" : `; ${volume.warning}`);
  return { path: volume.path, warning };
}

/** Earlier releases ignored a mounted `server.properties`, and kept the data of such a container in their own volume. */
export function hasDataBesides(logDir: string, { root }: Container): boolean {
  return logDir !== OWN_DATA_DIR && holdsNodeData(root + OWN_DATA_DIR) && !holdsNodeData(root + logDir);
}

/**
 * Rejects a new data directory if a volume has this node's data in another one, as after a change of `log.dirs` or of
 * a mount point. The node would start an empty cluster. Other nodes may share the volume.
 *
 * @param nodeId Undefined if it is not set.
 */
export function findOwnData(dataDir: string, nodeId: string | undefined, container: Container): Problem | null {
  const { root } = container;
  if (holdsNodeData(root + dataDir)) return null;
  const own = directoriesOf(nodeId, container).find((path) => holdsNodeData(root + path));
  if (own === undefined) return null;
  const remedy = `set KAFKA_LOG_DIRS=${own}, or move those files; to start without them, remove or unmount them`;
  return { problem: `${dataDir} has no data, but ${own} contains the data of a node; ${remedy}` };
}

/** Returns the directories on any volume whose `meta.properties` has this node id. */
function directoriesOf(nodeId: string | undefined, container: Container): string[] {
  const { root } = container;
  const points = [...writableVolumes(container).map(({ point }) => point), ...kafkaMountPoints(container)];
  return withSubdirectories(points, root).filter((path) => {
    const meta = mayAccess(join(root + path, META_FILE), constants.R_OK) && readEntries(join(root + path, META_FILE));
    return meta && (nodeId === undefined || (meta.get("node.id") ?? meta.get("broker.id")) === nodeId);
  });
}

/**
 * Rejects a new data directory if a volume has the records of the Kafka broker that this node replaces. A directory in
 * one of Kafka's volumes that cannot be read may have them too.
 *
 * @param nodeId Undefined if it is not set.
 */
export function findKafkaData(dataDir: string, nodeId: string | undefined, container: Container): Problem | null {
  const { root } = container;
  if (holdsNodeData(root + dataDir)) return null;
  const pending = findPendingImport(dataDir, container);
  if (pending !== null) return pending;
  const kafkaData = directoriesOf(nodeId, container).find((path) => holdsKafkaData(root + path));
  if (kafkaData !== undefined) return { kafkaData };
  for (const path of withSubdirectories(kafkaMountPoints(container), root)) {
    const reason = path.endsWith("/lost+found") ? null : whyUnreadable(root + path);
    if (reason === null) continue;
    const remedy = 'run the container as its owner (user: "1001" for Bitnami\'s image), or unmount the volume';
    return { problem: `cannot check whether ${path} contains the records of Apache Kafka: ${reason}; ${remedy}` };
  }
  return null;
}

/**
 * Rejects a new data directory if Kafka's records are mounted for an import. A node that has lost its volume gets here
 * too, and a second import would give it a cluster of its own.
 */
export function findPendingImport(dataDir: string, container: Container): Problem | null {
  const { root } = container;
  if (holdsNodeData(root + dataDir)) return null;
  const paths = [...new Set(withSubdirectories(kafkaMountPoints(container), root))]
    .filter((path) => IMPORT_MOUNT.test(path) && whyUnreadable(root + path) === null && holdsKafkaData(root + path))
    .sort();
  if (paths.length === 0) return null;
  const problem =
    `${dataDir} is empty, and /import contains the data of Apache Kafka. To keep the records, run: docker compose ` +
    `run --rm <service> import ${paths.join(" ")} --data ${dataDir} (docs/operations/compose.md shows how to keep ` +
    "the retention settings too). If the other nodes already have the records, or to start without them, remove the " +
    "mounts at /import instead";
  return { problem };
}

/** Adds two levels of subdirectories, as far as they can be listed. */
function withSubdirectories(points: readonly string[], root: string): string[] {
  const subdirectories = (path: string): string[] => {
    if (!mayAccess(root + path, constants.R_OK | constants.X_OK)) return [];
    const entries = readdirSync(root + path, { withFileTypes: true }).filter((entry) => entry.isDirectory());
    return entries.slice(0, SEARCHED_DIRECTORIES_MAX).map(({ name }) => `${path}/${name}`);
  };
  const children = points.flatMap(subdirectories);
  return [...points, ...children, ...children.flatMap(subdirectories)];
}

/** Returns a warning if a mounted directory of Kafka was used after the node's was created, as after a rollback. */
export function staleImportWarning(dataDir: string, container: Container): string | undefined {
  const modifiedMs = (directory: string, name: string): number | undefined => {
    const path = join(container.root + directory, name);
    return existsSync(path) ? statSync(path).mtimeMs : undefined;
  };
  const createdMs = modifiedMs(dataDir, META_FILE);
  if (createdMs === undefined) return undefined;
  const mounted = withSubdirectories(kafkaMountPoints(container), container.root);
  const newer = [...kafkaVolumes(container), ...mounted].find(
    (path) => path !== dataDir && (modifiedMs(path, KAFKA_CHECKPOINT) ?? 0) > createdMs,
  );
  if (newer === undefined) return undefined;
  return (
    `Apache Kafka has run on ${newer} since ${dataDir} was created, so the node lacks the records that Kafka ` +
    "received then; import again as in docs/operations/compose.md, or unmount Kafka's volume"
  );
}

/** Whether the path is in the container's own file system or an anonymous volume, which `run --rm` deletes. */
export function isRemovedWithContainer(path: string, mounts: readonly Mount[]): boolean {
  const mount = mountOf(path, mounts);
  return mount !== undefined && (mount.point === "/" || ANONYMOUS_VOLUME.test(mount.source));
}

/** Includes those that are mounted read-only, as for an import. */
function kafkaMountPoints({ mounts, root }: Container): string[] {
  const known = Object.values(KAFKA_DATA_DIRS).flat();
  const isForImport = (point: string) =>
    IMPORT_MOUNT.test(point) && existsSync(root + point) && statSync(root + point).isDirectory();
  return mounts.map(({ point }) => point).filter((point) => known.includes(point) || isForImport(point));
}

/** Returns why the directory cannot be listed or its `meta.properties` cannot be read, or null. */
function whyUnreadable(path: string): string | null {
  try {
    accessSync(path, constants.R_OK);
    accessSync(join(path, META_FILE), constants.R_OK);
    return null;
  } catch (error) {
    const code = systemErrorCode(error) ?? String(error);
    if (code === "ENOENT") return null;
    return code === "EACCES" ? "permission denied" : code;
  }
}

function kafkaVolumes({ mounts }: Container): string[] {
  const find = (path: string) => mounts.findLast(({ point, isReadOnly }) => point === path && !isReadOnly);
  const volumes = Object.entries(KAFKA_DATA_DIRS).flatMap(([path, points]) => (points.some(find) ? path : []));
  // Apache Kafka's default directory is in /tmp. Beside any other volume, that is only scratch space.
  const isOnlyVolume = volumes.length === 0 && ANONYMOUS_VOLUME.test(find(OWN_DATA_DIR)?.source ?? "");
  const tmp = find("/tmp");
  const isKept = tmp !== undefined && tmp.type !== "tmpfs" && !ANONYMOUS_VOLUME.test(tmp.source);
  return isOnlyVolume && isKept ? ["/tmp/kraft-combined-logs"] : volumes;
}

function writableVolumes({ mounts, root }: Container): Mount[] {
  const isSystem = (point: string) => /^\/($|(etc|dev|proc|sys|run)(\/|$))/.test(point);
  return mounts.filter(({ point, isReadOnly }) => !isReadOnly && !isSystem(point) && existsSync(`${root}${point}/.`));
}

/**
 * Returns the anonymous volume, unless an empty one is evidently meant for the data. Kafka would not use that one
 * either, but the operator expects the data to be there. Any other volume may hold certificates, fixtures or backups.
 */
function checkOtherVolumes(container: Container): DataDirChoice {
  const others = writableVolumes(container).filter(({ source }) => !ANONYMOUS_VOLUME.test(source));
  const isEmpty = (path: string) =>
    mayAccess(path, constants.R_OK) && readdirSync(path).every((name) => /^(\.|lost\+found$)/.test(name));
  const meant = others.find(
    ({ point }) => DATA_MOUNT.test(point) && !LOG_FILES_MOUNT.test(point) && isEmpty(container.root + point),
  );
  const other = meant ?? others.find(({ point, source }) => NAMED_VOLUME.test(source) || DATA_MOUNT.test(point));
  if (other === undefined) return { path: OWN_DATA_DIR };
  const { point } = other;
  const text = `the volume at ${point} is not used for data; if it is meant for that, set KAFKA_LOG_DIRS=${point}`;
  return meant === undefined
    ? { path: OWN_DATA_DIR, warning: text }
    : { problem: `${text}, or else ${KEEP_ANONYMOUS}` };
}

/** Includes a directory that has lost its `meta.properties` or is being imported, so that it is not passed over. */
export function holdsNodeData(path: string): boolean {
  try {
    const hasOwnMeta = existsSync(join(path, META_FILE)) && !isKafkaMeta(path);
    return hasOwnMeta || isUsedDirectory(path) || readdirSync(path).some((name) => name.endsWith(".unfinished"));
  } catch (error) {
    // With `user:` in a Compose file, the node may not be able to list the image's own directory.
    if (["ENOENT", "ENOTDIR", "EACCES"].includes((error as NodeJS.ErrnoException).code ?? "")) {
      return existsSync(join(path, META_FILE));
    }
    throw error;
  }
}

/** A directory that does not exist yet is writable if its nearest parent is. */
function isWritable(path: string): boolean {
  return existsSync(path) ? mayAccess(path, constants.W_OK) : isWritable(join(path, ".."));
}

function mayAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}

function ambiguous([one, other]: readonly string[], state: string): DataDirChoice {
  return { problem: `${one} and ${other} ${state}; set KAFKA_LOG_DIRS to the one that the node should use` };
}
