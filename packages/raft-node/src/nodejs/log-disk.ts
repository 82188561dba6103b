import type { Disk, DiskFile, Done } from "@chronik/wal";

/** The disk of a Raft log. It counts the writes and syncs that are running on other threads. */
export interface LogDisk extends Disk {
  /** Whether a write could still land, or its completion could cause another. */
  isWriting(): boolean;
}

/** It has no `lock`, because that of the node's directory covers the log, and each lock prolongs a start after a crash. */
export function logDiskOf({ lock: _, ...disk }: Disk): LogDisk {
  let inFlight = 0;
  const track = (start: (done: Done) => void, done: Done): void => {
    start((error) => {
      inFlight--;
      done(error);
    });
    inFlight++;
  };
  const watch = (file: DiskFile): DiskFile => {
    const datasync = file.datasync.bind(file);
    file.datasync = (done) => track(datasync, done);
    for (const method of ["writeLater", "writeDurably"] as const) {
      const write = file[method]?.bind(file);
      if (write === undefined) continue;
      file[method] = (buffers, position, done) => track((ended) => write(buffers, position, ended), done);
    }
    return file;
  };
  return {
    ...disk,
    open: (path, mode) => watch(disk.open(path, mode)),
    syncFolder: (path, done) => track((ended) => disk.syncFolder(path, ended), done),
    isWriting: () => inFlight > 0,
  };
}
