import { compressorFor, nodeDecompression } from "@chronik/common/compression";
import { encodeBatch } from "@chronik/kafka-protocol";

export const EVENT_BYTES = 100;
const ACTIONS = ["view", "click", "search", "add-to-cart", "checkout"];
const COUNTRIES = ["US", "DE", "BR", "IN", "JP", "FR", "GB"];

/** Encodes an LZ4 batch of JSON events with random fields. @throws Error if the LZ4 library is not installed. */
export async function encodeEventBatch(recordCount: number): Promise<Uint8Array> {
  // A fixed seed, so that every server gets the same content.
  let state = 1;
  const random = (bound: number): number => {
    state = (state * 48_271) % 0x7fff_ffff;
    return state % bound;
  };
  const timestamp = Date.now();
  const records = Array.from({ length: recordCount }, (_, index) => {
    const event = {
      time: 1_800_000_000_000 + 7 * index + random(7),
      user: random(1e6),
      action: ACTIONS[random(ACTIONS.length)],
      item: random(2 ** 24).toString(16),
      country: COUNTRIES[random(COUNTRIES.length)],
    };
    return { timestamp, key: null, value: Buffer.from(JSON.stringify(event).padEnd(EVENT_BYTES)) };
  });
  const compress = await compressorFor({ codec: "lz4", level: 0 });
  const compression = { ...nodeDecompression, compress: (_: string, bytes: Uint8Array) => compress(bytes) };
  const batch = encodeBatch({ records, compression: { codec: "lz4", with: compression } });
  if (batch.length >= recordCount * EVENT_BYTES) throw new Error("the batch was not compressed: install lz4-napi");
  return batch;
}
