import type { Message } from "kafkajs";
import type { CommittedRecord } from "./transactions/committed-fetch.ts";

/** Only some records have keys or headers, so that every combination is exercised during a failover. */
const KEY_EVERY = 2;
const HEADERS_EVERY = 3;
const VALUE = /^record (\d+) of run ([\w-]+)$/;

/** Returns the deterministic record with this id. */
export function makeRecord(id: number, run: string, partition = 0): Message & { value: string; partition: number } {
  return {
    partition,
    value: `record ${id} of run ${run}`,
    key: id % KEY_EVERY === 0 ? `key-${id % 7}` : null,
    ...(id % HEADERS_EVERY === 0 ? { headers: { id: String(id), run } } : {}),
  };
}

/** Returns a record's id and whether it is intact, or undefined if it is not from this run. */
export function readRecord(message: CommittedRecord, run: string): { id: number; intact: boolean } | undefined {
  const match = VALUE.exec(message.value);
  if (match === null || match[2] !== run) return undefined;
  const id = Number(match[1]);
  const sent = makeRecord(id, run);
  const headers = message.headers.map(({ key, value }) => `${key}=${textOf(value)}`);
  const sentHeaders = Object.entries(sent.headers ?? {}).map(([name, value]) => `${name}=${value}`);
  const intact = textOf(message.key) === sent.key && headers.join() === sentHeaders.join();
  return { id, intact };
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString();
}
