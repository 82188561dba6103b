import { ISOLATION, type IsolationLevel } from "@chronik/client";
import type {
  DecodedRecord,
  DecodeOptions,
  KafkaControls,
  NextRequests,
  ReceivedRequest,
  RecordToProduce,
  RequestFilter,
  StoredRecord,
  TopicOptions,
} from "../types.ts";
import { configureGroup } from "./configure-group.ts";
import { ControlError, formatValue, invalid } from "./control-error.ts";
import { createTopic } from "./create-topic.ts";
import { decoderOf } from "./decode-records.ts";
import { untilConsumed } from "./group-progress.ts";
import { expectOptions } from "./known-options.ts";
import { untilGroupsSettled } from "./local-groups.ts";
import { expectInteger } from "./named.ts";
import { produceRecords } from "./produce-records.ts";
import { readRecords } from "./read-records.ts";
import { pause, transientReason, withRetries } from "./retry.ts";
import { deliverDueRecords } from "./scheduled-records.ts";
import type { Testbed } from "./testbed.ts";
import { compactTopic, deleteTopic, emptyTopic } from "./topic-cleanup.ts";
import { partitionsOf } from "./topic-partitions.ts";

/** Below the 5 seconds after which Vitest and Jest fail a test without a diagnosis. */
const RECORDS_TIMEOUT_MS = 4000;

interface ReadOptions {
  readonly isolationLevel?: IsolationLevel;
}

interface Timeout {
  readonly timeoutMs?: number;
}

/** Implements the test controls for the nodes in this process. */
export class Controls implements KafkaControls {
  readonly #testbed: Testbed;

  constructor(testbed: Testbed) {
    this.#testbed = testbed;
  }

  async createTopic(topic: string | TopicOptions): Promise<void> {
    const { nodes, signal } = this.#testbed;
    const options = optionsOf(topic);
    await createTopic(nodes, options, signal);
    if (options.records) await this.produce(options.name, options.records);
  }

  /** Creates the topics of the start options. Existing topics are left unchanged. */
  async createMissingTopics(topics: readonly (string | TopicOptions)[]): Promise<void> {
    if (!Array.isArray(topics)) throw invalid('topics must be a list: ["orders"]');
    for (const topic of topics.map(optionsOf)) {
      if (!(await this.#hasTopic(topic.name))) await this.createTopic(topic);
    }
  }

  async deleteTopic(topic: string): Promise<void> {
    await deleteTopic(this.#open, topic);
  }

  async emptyTopic(topic: string): Promise<void> {
    await emptyTopic(this.#open, topic);
  }

  async compactTopic(topic: string): Promise<void> {
    await compactTopic(this.#open, topic);
  }

  async configureGroup(...call: Parameters<KafkaControls["configureGroup"]>): Promise<void> {
    await configureGroup(this.#open.nodes, ...call);
  }

  async produce(topic: string, records: readonly RecordToProduce[]): Promise<void> {
    const { nodes, signal } = this.#testbed;
    if (!Array.isArray(records)) throw invalid("records must be a list");
    await produceRecords({ nodes, signal }, topic, records);
  }

  records<Value, Key>(topic: string, options: DecodeOptions): Promise<DecodedRecord<Value, Key>[]>;
  records(topic: string, options?: ReadOptions): Promise<StoredRecord[]>;
  async records(topic: string, options: Partial<DecodeOptions> = {}): Promise<DecodedRecord[]> {
    expectOptions("records()", options);
    const { nodes } = this.#testbed;
    const decode = decoderOf(nodes, options);
    const isolation = isolationOf(options);
    return decode(topic, await withRetries(this.#testbed.signal, () => readRecords(nodes, topic, isolation)));
  }

  untilRecords<Value, Key>(
    topic: string,
    count: number,
    options: DecodeOptions & Timeout,
  ): Promise<DecodedRecord<Value, Key>[]>;
  untilRecords(topic: string, count: number, options?: ReadOptions & Timeout): Promise<StoredRecord[]>;
  async untilRecords(
    topic: string,
    count: number,
    options: Partial<DecodeOptions> & Timeout = {},
  ): Promise<DecodedRecord[]> {
    expectOptions("untilRecords()", options);
    if (typeof topic !== "string") throw invalid(`topic must be a topic name, not ${formatValue(topic)}`);
    expectInteger("count", count, 0);
    const isolation = isolationOf(options);
    const { nodes, signal } = this.#testbed;
    const decode = decoderOf(nodes, options);
    const { timeoutMs = RECORDS_TIMEOUT_MS } = options;
    const endMs = performance.now() + expectInteger("timeoutMs", timeoutMs, 0);
    for (;;) {
      const found = (await this.#hasTopic(topic).catch(transientReason))
        ? await readRecords(nodes, topic, isolation).catch(transientReason)
        : "the topic does not exist";
      if (typeof found !== "string" && found.length >= count) return decode(topic, found);
      if (performance.now() >= endMs) {
        const reason = typeof found === "string" ? found : `it has ${found.length}`;
        const message = `topic ${topic} did not reach a record count of ${count} within ${timeoutMs} ms: ${reason}`;
        throw new ControlError("TIMED_OUT", message);
      }
      await pause(signal);
    }
  }

  failNext(api: string, error: string | number, which?: NextRequests): void {
    this.#open.faults.fail(api, error, which);
  }

  delayNext(api: string, delayMs: number, which?: NextRequests): void {
    this.#open.faults.delay(api, delayMs, which);
  }

  disconnectNext(api: string, which?: NextRequests): void {
    this.#open.faults.disconnect(api, which);
  }

  dropNextResponse(api: string, which?: NextRequests): void {
    this.#open.faults.dropResponse(api, which);
  }

  resetFaults(): void {
    this.#testbed.faults.reset();
  }

  async advanceTime(ms: number): Promise<void> {
    const { nodes, signal, time } = this.#testbed;
    signal.throwIfAborted();
    await time.skip(expectInteger("ms", ms, 0));
    await deliverDueRecords(this.#testbed);
    await withRetries(signal, () => untilGroupsSettled(nodes));
  }

  async untilConsumed(group: string, options: { topic?: string; timeoutMs?: number } = {}): Promise<void> {
    expectOptions("untilConsumed()", options);
    await untilConsumed(this.#testbed, group, options);
  }

  requests(filter: RequestFilter & { readonly api?: string } = {}): ReceivedRequest[] {
    expectOptions("requests()", filter);
    return this.#testbed.log.select(filter);
  }

  /** @throws ControlError after `close()`. */
  get #open(): Testbed {
    this.#testbed.signal.throwIfAborted();
    return this.#testbed;
  }

  async #hasTopic(topic: string): Promise<boolean> {
    try {
      await partitionsOf(this.#testbed.nodes, topic);
      return true;
    } catch (error) {
      if (error instanceof ControlError && error.code === "REFUSED") return false;
      if (error instanceof ControlError && error.code === "NOT_NOW") return true;
      throw error;
    }
  }
}

function isolationOf(options: { isolationLevel?: IsolationLevel }): IsolationLevel {
  const { isolationLevel = "read_uncommitted" } = options;
  if (!Object.hasOwn(ISOLATION, isolationLevel)) {
    throw invalid(`isolationLevel must be ${Object.keys(ISOLATION).join(" or ")}, not ${formatValue(isolationLevel)}`);
  }
  return isolationLevel;
}

function optionsOf(topic: string | TopicOptions): TopicOptions {
  const options = typeof topic === "string" ? { name: topic } : topic;
  if (typeof options?.name !== "string")
    throw invalid('a topic must have a name: "orders", or { name: "orders", partitions: 3 }');
  expectOptions("a topic", options);
  return options;
}
