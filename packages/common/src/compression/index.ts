export { type Compress, compressorFor, lz4Stored } from "./compress.ts";
export { nodeDecompression } from "./decompression.ts";
