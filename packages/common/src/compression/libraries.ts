/** The JavaScript codecs. They are loaded on first use, because most processes never need them. */
import { loadCodec } from "./load-codec.ts";

export interface SnappyJs {
  compress(bytes: Uint8Array): Uint8Array;
  uncompress(bytes: Uint8Array): Uint8Array;
}

let loadedFzstd: typeof import("fzstd") | undefined;

export function snappyJs(): SnappyJs {
  return loadCodec("snappyjs") as SnappyJs;
}

export function fzstd(): typeof import("fzstd") {
  loadedFzstd ??= loadCodec("fzstd") as typeof import("fzstd");
  return loadedFzstd;
}
