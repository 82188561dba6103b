/*
 * The codec of simulated runs, whichever one a batch names. Real codecs produce different bytes on different platforms,
 * which would change the course of a seed. The format is a list of runs: one byte, and its count as a uint16.
 */
import type { BrokerPorts } from "@chronik/broker";
import { type Compression, readBatchHeader, recompressBatch } from "@chronik/kafka-protocol";

const RUN_BYTES = 3;
const COUNT_MAX = 0xffff;

export const RUN_LENGTH_CODEC: Compression = {
  compress(_codec, bytes) {
    const runs: number[] = [];
    for (let start = 0, end = 0; start < bytes.length; start = end) {
      while (end - start < COUNT_MAX && bytes[end] === bytes[start]) end++;
      runs.push(bytes[start]!, (end - start) >> 8, (end - start) & 0xff);
    }
    return Uint8Array.from(runs);
  },
  decompress(_codec, runs, bytesMax) {
    const countAt = (at: number) => (runs[at + 1]! << 8) | runs[at + 2]!;
    let sizeBytes = 0;
    for (let at = 0; at < runs.length; at += RUN_BYTES) sizeBytes += countAt(at);
    if (sizeBytes > bytesMax) throw new RangeError(`the records have more than ${bytesMax} bytes`);
    const bytes = new Uint8Array(sizeBytes);
    for (let at = 0, start = 0; at < runs.length; start += countAt(at), at += RUN_BYTES) {
      bytes.fill(runs[at]!, start, start + countAt(at));
    }
    return bytes;
  },
};

/** Returns a node's ports for this codec. The recompression thread takes one timer tick per batch. */
export function runLengthPorts(
  timers: BrokerPorts["timers"],
): Pick<BrokerPorts, "decompression" | "gzip" | "recompressor"> {
  return {
    decompression: RUN_LENGTH_CODEC,
    gzip: (bytes) => RUN_LENGTH_CODEC.compress("gzip", bytes),
    recompressor: {
      recompress: (batch, { codec }, done) => {
        const read = readBatchHeader(batch);
        const options = { codec, compression: RUN_LENGTH_CODEC };
        timers.set(1, () => done(read.ok ? recompressBatch(batch, read.header, options) : null));
      },
    },
  };
}
