/** Loads the records that Confluent wrote during a sequence into Chronik, and compares everything that can be read. */
import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { type Admin, type Consumer, Kafka, logLevel } from "kafkajs";
import { MemorySchemaLog, type StoredRecord } from "../../../packages/schema-registry/src/index.ts";
import type { Endpoint, Request } from "./endpoint.ts";
import { judge } from "./explanation.ts";
import { type Observation, observe } from "./observation.ts";
import type { Response } from "./schemas/family.ts";
import type { Outcome, Setup } from "./setup.ts";

const READ_TIMEOUT_MS = 30_000;

/** Follows the topic of Confluent's registry. */
export class SchemasTopic {
  readonly #name: string;
  readonly #admin: Admin;
  readonly #consumer: Consumer;
  readonly #records: StoredRecord[] = [];
  #nextOffset = 0;

  constructor(bootstrap: string, name: string) {
    const kafka = new Kafka({ brokers: bootstrap.split(","), logLevel: logLevel.NOTHING });
    this.#name = name;
    this.#admin = kafka.admin();
    this.#consumer = kafka.consumer({ groupId: randomUUID(), maxWaitTimeInMs: 500 });
  }

  async connect(): Promise<void> {
    await Promise.all([this.#admin.connect(), this.#consumer.connect()]);
    await this.#consumer.subscribe({ topic: this.#name, fromBeginning: true });
    await this.#consumer.run({
      autoCommit: false,
      eachMessage: async ({ message: { offset, key, value } }) => {
        this.#records.push({ offset: Number(offset), key, value });
        this.#nextOffset = Number(offset) + 1;
      },
    });
  }

  /** Returns the records that were written since the previous call. */
  async take(): Promise<StoredRecord[]> {
    const [partition] = await this.#admin.fetchTopicOffsets(this.#name);
    const deadline = performance.now() + READ_TIMEOUT_MS;
    while (this.#nextOffset < Number(partition!.high)) {
      if (performance.now() > deadline) throw new Error(`cannot read ${this.#name} up to offset ${partition!.high}`);
      await setTimeout(5);
    }
    return this.#records.splice(0);
  }

  async close(): Promise<void> {
    await Promise.all([this.#admin.disconnect(), this.#consumer.disconnect()]);
  }
}

/** @param isCompacted Whether Chronik gets only the last record of each key. */
export async function compareMigrated(
  { local, chronik, confluent, differences }: Setup,
  records: readonly StoredRecord[],
  isCompacted: boolean,
  outcome: Outcome,
): Promise<void> {
  const last = new Map(records.map((record) => [String(record.key), record]));
  const compacted = records.filter((record) => record.value !== null && last.get(String(record.key)) === record);
  local.restart(new MemorySchemaLog(isCompacted ? compacted : records));
  const { body: versions } = await confluent({ method: "GET", path: "/schemas?deleted=true" });
  const withoutTimes: Endpoint = async (request) => {
    const { status, body } = await confluent(request);
    // The reference lists that a migrated version has no `ts`.
    return { status, body: JSON.parse(JSON.stringify(body), (name, value) => (name === "ts" ? undefined : value)) };
  };
  for (const request of readsOf(versions as Listed[])) {
    const responses = await Promise.all([chronik(request), withoutTimes(request)]);
    const [ours] = responses;
    outcome.history.push({ request, status: ours.status });
    const look = (sent: Request, theirs: Response): Observation => observe(sent, undefined, ours, theirs, records);
    const { listed, mismatch, isUnlisted } = await judge(request, responses, differences, look, withoutTimes);
    outcome.listed.push(...listed);
    if (isUnlisted) {
      outcome.unlisted = mismatch!;
      return;
    }
  }
}

interface Listed extends Record<string, unknown> {
  readonly subject: string;
  readonly id: number;
}

function readsOf(versions: readonly Listed[]): Request[] {
  const paths = ["/schemas?deleted=true&aliases=true", "/subjects", "/subjects?deletedOnly=true", "/config", "/mode"];
  const lookups: Request[] = [];
  for (const { subject: name, version, id, guid, schemaType, schema, references, metadata } of versions) {
    const subject = encodeURIComponent(name);
    const path = `/subjects/${subject}/versions/${version}`;
    paths.push(
      `/subjects/${subject}/versions`,
      `/config/${subject}`,
      `/mode/${subject}`,
      `${path}?deleted=true`,
      `${path}/referencedby?deleted=true`,
      `${path}/schema?deleted=true&format=${schemaType === "AVRO" ? "resolved" : "serialized"}`,
      `/schemas/ids/${id}?subject=${subject}`,
      `/schemas/ids/${id}/versions`,
      `/schemas/guids/${guid}`,
    );
    const body = { schemaType, schema, references, metadata };
    lookups.push({ method: "POST", path: `/subjects/${subject}?deleted=true`, body });
  }
  return [...Array.from(new Set(paths), (path) => ({ method: "GET", path })), ...lookups];
}
