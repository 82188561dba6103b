/**
 * Saves and restores an Emscripten module: its memory, its files and its open file descriptors. Unlike a reset in SQL,
 * this also covers object ids, transaction ids, statistics and caches, so a run cannot depend on an earlier one.
 */
interface FileNode {
  node_ops: object;
  /** A file's bytes, which may be followed by spare capacity, or a directory's entries. */
  contents?: Uint8Array | Record<string, FileNode> | null;
  usedBytes?: number;
}

interface OpenFile {
  /** The position and the flags. */
  readonly shared: object;
}

/** The parts of Emscripten's `FS` that the simulator uses. */
export interface FileSystem {
  readonly root: FileNode;
  readonly ErrnoError: new (code: number) => object;
  nameTable: unknown[];
  streams: (OpenFile | null)[];
  nextInode: number;
  mkdir(path: string): FileNode;
  unlink(path: string): void;
  createDevice(directory: string, name: string, read: () => number): void;
}

interface Module {
  readonly HEAPU8: Uint8Array;
  readonly FS: FileSystem;
  stackSave(): number;
  stackRestore(pointer: number): void;
}

const PAGE_BYTES = 65_536;

/** Returns a function that restores the module's current state, any number of times. */
export function takeSnapshot(module: Module): () => void {
  const { FS } = module;
  const memory = Buffer.from(module.HEAPU8.subarray(0, usedBytesOf(module.HEAPU8)));
  const stackPointer = module.stackSave();
  const { nextInode } = FS;
  const nameTable = [...FS.nameTable];
  const streams = [...FS.streams];
  const parts = [...nodesOf(FS.root)].map(saveNode);
  for (const stream of streams) if (stream) parts.push(saveFields(stream), saveFields(stream.shared));
  return () => {
    module.HEAPU8.set(memory);
    module.stackRestore(stackPointer);
    Object.assign(FS, { nextInode, nameTable: [...nameTable], streams: [...streams] });
    for (const restore of parts) restore();
  };
}

/** The allocator marks the end of its heap, and assumes nothing about the memory after it. */
function usedBytesOf(memory: Uint8Array): number {
  const zeros = Buffer.alloc(PAGE_BYTES);
  let end = memory.length;
  while (zeros.equals(memory.subarray(end - PAGE_BYTES, end))) end -= PAGE_BYTES;
  return Math.min(memory.length, end + PAGE_BYTES);
}

function* nodesOf(node: FileNode): Generator<FileNode> {
  yield node;
  if (!node.contents || ArrayBuffer.isView(node.contents)) return;
  for (const child of Object.values(node.contents)) yield* nodesOf(child);
}

function saveNode(node: FileNode): () => void {
  const restoreFields = saveFields(node);
  const { contents } = node;
  if (!contents) return restoreFields;
  if (!ArrayBuffer.isView(contents)) {
    const entries = { ...contents };
    return () => {
      restoreFields();
      node.contents = Object.assign(Object.create(Object.getPrototypeOf(contents)), entries);
    };
  }
  const bytes = contents.slice(0, node.usedBytes);
  return () => {
    restoreFields();
    // A write after the end of a file assumes that the spare capacity is zero.
    contents.fill(0, bytes.length).set(bytes);
  };
}

function saveFields(object: object): () => void {
  const fields = { ...object };
  return () => Object.assign(object, fields);
}
