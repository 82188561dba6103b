import type { ProducedRecord } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import { BadInput } from "./bad-input.ts";
import type { Line } from "./lines.ts";
import { recordFromJson } from "./record-json.ts";

export interface RecordFlags {
  readonly key?: string;
  readonly keySeparator?: string;
  readonly header: readonly { readonly name: string; readonly value: string }[];
  readonly json?: true;
  readonly partition?: number;
}

/** Converts input lines to records according to the flags. */
export class RecordParser {
  readonly #isJson: boolean;
  readonly #key: Uint8Array | null;
  readonly #partition: number | null;
  readonly #headers: readonly RecordHeader[];
  readonly #separator: Buffer | null;

  constructor({ json, key, partition, header, keySeparator }: RecordFlags) {
    this.#isJson = json ?? false;
    this.#key = key === undefined ? null : Buffer.from(key);
    this.#partition = partition ?? null;
    this.#headers = header.map(({ name, value }) => ({ key: name, value: Buffer.from(value) }));
    this.#separator = keySeparator === undefined ? null : Buffer.from(keySeparator);
  }

  /** Returns the records before the first invalid line, and that line's error. */
  parse(lines: readonly Line[], nowMs: number): { readonly records: ProducedRecord[]; readonly problem: unknown } {
    const records: ProducedRecord[] = [];
    try {
      for (const line of lines) records.push(this.#isJson ? this.#fromJson(line, nowMs) : this.#fromText(line, nowMs));
      return { records, problem: null };
    } catch (problem) {
      return { records, problem };
    }
  }

  #fromJson({ bytes, number }: Line, nowMs: number): ProducedRecord {
    const { key, value, headers, partition, timestamp } = recordFromJson(bytes, `line ${number}`);
    return {
      timestamp: timestamp ?? nowMs,
      key: key ?? this.#key,
      value,
      headers: [...headers, ...this.#headers],
      partition: this.#partition ?? partition,
      line: number,
    };
  }

  #fromText({ bytes, number }: Line, timestamp: number): ProducedRecord {
    const headers = this.#headers;
    const partition = this.#partition;
    if (this.#separator === null) return { timestamp, key: this.#key, value: bytes, headers, partition, line: number };
    const at = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).indexOf(this.#separator);
    if (at < 0)
      throw new BadInput(`line ${number} has no "${this.#separator}" between a key and a value (--key-separator)`);
    const value = bytes.subarray(at + this.#separator.length);
    return { timestamp, key: bytes.subarray(0, at), value, headers, partition, line: number };
  }
}
