export { type Compress, compressorFor } from "./compress.ts";
export { nodeDecompression } from "./decompression.ts";
