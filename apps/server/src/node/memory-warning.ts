import { MEMORY_BYTES_MIN, MIB, RUNTIME_BYTES } from "../config/memory-shares.ts";
import type { NodeConfig } from "../config/node-config.ts";

/** Returns a warning if the node has less than the minimum memory, or if its settings do not fit in its memory. */
export function memoryWarning({ memory, broker, backup, nodeCount }: NodeConfig): string | null {
  const { limitBytes } = memory;
  const shared = nodeCount > 1 ? `, as one of ${nodeCount} on this machine` : "";
  const risk = `this node may run out of memory: it has ${formatMib(limitBytes)}${shared}`;
  if (limitBytes < MEMORY_BYTES_MIN) {
    return `${risk}. Raise the memory limit to at least ${formatMib(MEMORY_BYTES_MIN * nodeCount)}`;
  }
  const settings = [
    ["queued.max.request.bytes", broker.queuedRequestBytesMax ?? 0, memory.queuedBytes],
    ["queued.max.response.bytes", broker.queuedResponseBytesMax ?? 0, memory.queuedBytes],
    ["remote.fetch.cache.bytes", backup?.cacheBytes ?? 0, memory.remoteCacheBytes],
    ["log.cleaner.dedupe.buffer.size", broker.logCleaner?.keyBytesMax ?? 0, memory.dedupeBytes],
  ] as const;
  const totalBytes = settings.reduce((sum, [, bytes]) => sum + bytes, 0);
  const availableBytes = limitBytes - RUNTIME_BYTES - unconfigurableBytes({ memory, backup });
  const raised = settings.filter(([, bytes, defaultBytes]) => bytes > defaultBytes);
  if (totalBytes <= availableBytes || raised.length === 0) return null;
  const names = raised.map(([name, bytes]) => `${name}=${bytes}`).join(", ");
  return (
    `${risk}, of which ${formatMib(availableBytes)} are left for pools and caches, but their settings add up to ` +
    `${formatMib(totalBytes)}. Raise the memory limit or chronik.memory.bytes, or reduce or remove ${names}`
  );
}

/** Returns the memory of the parts that have no setting. */
function unconfigurableBytes({ memory, backup }: Pick<NodeConfig, "memory" | "backup">): number {
  const { freeBufferBytes, wal, freeUploadBytes } = memory;
  // Two writers each fill one segment while they upload two.
  const uploadBytes = backup === null ? 0 : freeUploadBytes + 6 * memory.backup.segmentBytes;
  return freeBufferBytes + wal.writeBehindBytes + wal.tailBytes + uploadBytes;
}

function formatMib(bytes: number): string {
  return `${Math.floor(bytes / MIB)} MiB`;
}
