import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";
import { parse } from "node:path";
import { BadInput, bytesOfMember, membersOf, recordFromJson, textOfFile } from "@chronik/common";
import type { InputRecord, InputRequest, RequestOptions, TopicOptions } from "../service/types.ts";
import { parseKeepingDigits } from "./exact-numbers.ts";

/** The contents of input files, as options of `simulate` and `simulateAndCompare`. */
export interface Input {
  /** The records, by topic. */
  readonly topics: Record<string, TopicOptions>;
  /** The requests, by the name of the process that receives them. */
  readonly requests: Record<string, RequestOptions>;
}

type Line = Readonly<Record<string, unknown>>;

const REQUEST = ["to", "method", "path", "headers", "body", "bodyBase64"];
const FORMS =
  'Each line is a record, such as {"topic":"orders","key":"a","value":{"id":1}}, or a request, such as ' +
  '{"path":"/orders","body":{"id":1}}';

/**
 * Reads files with one record or request per line, in JSON, and returns the options `topics` and `requests`. A record's
 * topic defaults to the name of its file, without the extension. The output of `chronik consume --json` is such a file.
 *
 * @param defaults.to The process that receives the requests that name none.
 * @throws TypeError if a file cannot be read, is empty, or has an invalid line.
 * @example
 * ```js
 * const { topics, requests } = readInput(["orders.jsonl", "requests.jsonl"], { to: "api" });
 * ```
 */
export function readInput(files: string | readonly string[], defaults: { readonly to?: string } = {}): Input {
  const topics = new Map<string, InputRecord[]>();
  const requests = new Map<string, InputRequest[]>();
  for (const file of [files].flat()) {
    for (const [place, line, source] of linesOf(file)) {
      try {
        if ("value" in line || "valueBase64" in line) {
          const { topic = parse(file).name } = line;
          if (typeof topic !== "string") throw new TypeError(`${place} has a topic that is not a string`);
          topics.getOrInsert(topic, []).push(recordOf(place, source));
        } else {
          const request = requestOf(place, line, source);
          const { to = defaults.to } = line;
          if (typeof to !== "string") throw new TypeError(`${place} must name a process, as in "to":"api"`);
          requests.getOrInsert(to, []).push(request);
        }
      } catch (cause) {
        throw cause instanceof BadInput ? new TypeError(cause.message, { cause }) : cause;
      }
    }
  }
  return {
    topics: Object.fromEntries([...topics].map(([name, input]) => [name, { input }])),
    requests: Object.fromEntries([...requests].map(([to, input]) => [to, { to, input }])),
  };
}

function linesOf(file: string): [place: string, line: Line, source: string][] {
  let text: string;
  try {
    text = textOfFile(readFileSync(file), "it");
  } catch (cause) {
    throw new TypeError(`cannot read the input file ${file}: ${(cause as Error).message}`, { cause });
  }
  if (text.trim() === "") throw new TypeError(`${file} is empty. ${FORMS}`);
  return text.split("\n").flatMap((source, index): [string, Line, string][] => {
    if (source.trim() === "") return [];
    const place = `line ${index + 1} of ${file}`;
    let line: unknown;
    try {
      line = JSON.parse(source.trim());
    } catch (cause) {
      throw new TypeError(`${place} is not JSON (${(cause as Error).message}). ${FORMS}`, { cause });
    }
    if (!isLine(line)) throw new TypeError(`${place} is not an object. ${FORMS}`);
    return [[place, line, source.trim()]];
  });
}

/** Drops the partition and the timestamp, because the simulation has its own topics and its own clock. */
function recordOf(place: string, source: string): InputRecord {
  const { key, value, headers } = recordFromJson(Buffer.from(source), place);
  const byName = new Map(headers.flatMap((header) => (header.value ? [[header.key, dataOf(header.value)]] : [])));
  const isSimple = byName.size === headers.length;
  return {
    key: key && dataOf(key),
    value: value && dataOf(value),
    ...(isSimple ? { headers: Object.fromEntries(byName) } : { headerList: headers }),
  };
}

function dataOf(bytes: Uint8Array): string | Uint8Array {
  return isUtf8(bytes) ? Buffer.from(bytes).toString() : bytes;
}

function requestOf(place: string, line: Line, source: string): InputRequest {
  const known = "path" in line ? REQUEST : ["topic", "key", "headers"];
  const unknown = Object.keys(line).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new TypeError(`${place} has the unknown field ${unknown}. ${FORMS}`);
  if (!("path" in line)) throw new TypeError(`${place} has neither a value nor a path. ${FORMS}`);
  const { to: _, bodyBase64, ...fields } = line;
  const request = fields as unknown as InputRequest;
  const members = new Map(membersOf(source));
  if (bodyBase64 !== undefined) return { ...request, bodyBytes: bytesOfMember(members, "body", place)! };
  const body = members.get("body");
  return body === undefined ? request : { ...request, body: parseKeepingDigits(body) };
}

function isLine(value: unknown): value is Line {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
