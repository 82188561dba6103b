import { crc32cConcat } from "@chronik/crc32c";
import { fork, type Task } from "@chronik/wal/internal";
import { type Bucket, dataKey, type Extent } from "../bucket/bucket.ts";
import type { Run } from "./log-reader.ts";

const UPLOADS_MAX = 3;
/** The open packs together hold at most this many times the size of an object. */
const OPEN_OBJECTS_MAX = 2;

interface Pack {
  readonly object: string;
  readonly chunks: Uint8Array[];
  size: number;
  crc: number;
}

/**
 * Packs the spans of one round into few objects, because requests cost more than bytes. An object is deleted only as a
 * whole, so it holds spans of one group, which expire at about the same time.
 */
export class Packs {
  readonly #bucket: Bucket;
  readonly #objectBytes: number;
  readonly #newName: () => string;
  readonly #open = new Map<string, Pack>();
  readonly #uploads: Task[] = [];
  #openBytes = 0;

  constructor(bucket: Bucket, objectBytes: number, newName: () => string) {
    this.#bucket = bucket;
    this.#objectBytes = objectBytes;
    this.#newName = newName;
  }

  /** Takes ownership of the chunks. The extent is stored only once {@link flush} has succeeded. */
  *add(group: string, { chunks, crc }: Pick<Run, "chunks" | "crc">): Task<Extent> {
    const pack = this.#open.getOrInsertComputed(group, () => ({
      object: this.#newName(),
      chunks: [],
      size: 0,
      crc: 0,
    }));
    const position = pack.size;
    for (const chunk of chunks) {
      pack.chunks.push(chunk);
      pack.size += chunk.length;
    }
    const extent = { object: pack.object, position, size: pack.size - position, crc };
    pack.crc = crc32cConcat(pack.crc, crc, extent.size);
    this.#openBytes += extent.size;
    if (pack.size >= this.#objectBytes) yield* this.#upload(group);
    while (this.#openBytes > OPEN_OBJECTS_MAX * this.#objectBytes) {
      const [largest] = [...this.#open].reduce((one, other) => (other[1].size > one[1].size ? other : one));
      yield* this.#upload(largest);
    }
    return extent;
  }

  *flush(): Task {
    for (const group of [...this.#open.keys()]) yield* this.#upload(group);
    while (this.#uploads.length > 0) yield* this.#uploads.shift()!;
  }

  *#upload(group: string): Task {
    const { object, chunks, size, crc } = this.#open.get(group)!;
    this.#open.delete(group);
    this.#openBytes -= size;
    if (this.#uploads.length === UPLOADS_MAX) yield* this.#uploads.shift()!;
    this.#uploads.push(yield* fork(this.#bucket.put(dataKey(object), chunks, crc)));
  }
}
