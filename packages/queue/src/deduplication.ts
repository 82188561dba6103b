/** The headers with which a job takes a deduplication id, and with which that id is freed. */
import type { ConsumedRecord, SentRecord } from "@chronik/client";
import type { RecordHeader } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS, SCHEDULE_LIMITS } from "@chronik/kafka-protocol/internal";
import { checkDuration, checkText, invalid, isRecord } from "./arguments.ts";
import { header } from "./headers.ts";
import { retryHeader } from "./job.ts";
import { checkOptionNames } from "./option-names.ts";
import type { DeduplicationOptions } from "./types.ts";

/** Accepts a number, as BullMQ does. @throws TypeError */
export function checkDeduplicationId(value: unknown): string {
  const what = "deduplication.id";
  const id = checkText(what, Number.isFinite(value) ? String(value) : value);
  if (Buffer.byteLength(id) <= SCHEDULE_LIMITS.dedupIdBytesMax) return id;
  throw invalid(what, `at most ${SCHEDULE_LIMITS.dedupIdBytesMax} bytes long`, value);
}

/** @throws TypeError */
export function parseDeduplication(options: DeduplicationOptions): { id: string; headers: RecordHeader[] } {
  if (!isRecord(options)) throw invalid("deduplication", "{ id, ttl?, extend?, replace? }", options);
  checkOptionNames("deduplication", options, ["id", "ttl", "extend", "replace"]);
  const id = checkDeduplicationId(options.id);
  const ttl = options.ttl ?? 0;
  const ttlMs = Number.isFinite(ttl) && ttl < 0 ? 0 : checkDuration("deduplication.ttl", ttl);
  const headers = [header(SCHEDULE_HEADERS.dedupId, id), header(SCHEDULE_HEADERS.dedupMs, ttlMs)];
  if (checkFlag("extend", options.extend) && ttlMs > 0) headers.push(header(SCHEDULE_HEADERS.dedupExtend, "true"));
  if (checkFlag("replace", options.replace)) headers.push(header(SCHEDULE_HEADERS.dedupReplace, "true"));
  return { id, headers };
}

/** Returns the record that frees the deduplication id of a finished job, or null if the job holds none until then. */
export function toRelease(record: ConsumedRecord, jobId: string): SentRecord | null {
  const id = retryHeader(record, SCHEDULE_HEADERS.dedupId);
  if (id === null) return null;
  const { cancel, dedupId, jobId: holder } = SCHEDULE_HEADERS;
  return { key: null, value: null, headers: [header(cancel, "true"), header(dedupId, id), header(holder, jobId)] };
}

function checkFlag(name: string, value: unknown): boolean {
  if (typeof (value ?? false) === "boolean") return value === true;
  throw invalid(`deduplication.${name}`, "true or false", value);
}
