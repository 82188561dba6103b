/** The JavaScript library for Snappy. It is loaded on first use, because most processes never need it. */
import { loadCodec } from "./load-codec.ts";

export interface SnappyJs {
  compress(bytes: Uint8Array): Uint8Array;
  uncompress(bytes: Uint8Array): Uint8Array;
}

export function snappyJs(): SnappyJs {
  return load("snappyjs") as SnappyJs;
}

/** The message may be sent to a producer, so the loader's own, which names local paths, is only its cause. */
function load(name: string): unknown {
  try {
    return loadCodec(name);
  } catch (cause) {
    throw new Error(`cannot load the package ${name}; if the program is bundled, keep Chronik external`, { cause });
  }
}
