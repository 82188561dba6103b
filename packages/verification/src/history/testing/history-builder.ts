import type { Evidence, FinalLog } from "../evidence.ts";
import { checkHistory, History } from "../index.ts";
import type {
  Acks,
  CommitValue,
  OperationValue,
  OutcomeType,
  SeekReason,
  SendValue,
  TransactionValue,
} from "../operation.ts";

/**
 * Builds a history for tests, with one topic and one partition. Each call adds one completed operation, a millisecond
 * after the previous one.
 */
export class HistoryBuilder {
  readonly history: History;
  #nowMs = 0;
  #logs: FinalLog[] = [];
  #committedLogs: FinalLog[] | undefined;

  constructor() {
    const time = (): number => this.#nowMs;
    this.history = new History({
      get nowMs() {
        return time();
      },
    });
  }

  /** Sends a record that is acknowledged at offset `at`. */
  send(
    value: string,
    at: number | null,
    options: { type?: OutcomeType; acks?: Acks; attempts?: number; key?: string | null } & Partial<SendValue> = {},
  ): this {
    const { type = "ok", acks = -1, attempts = 1, key = null, ...rest } = options;
    const process = value.slice(0, value.lastIndexOf("-"));
    const send = this.#tick().history.invoke<SendValue>(process, {
      f: "send",
      topic: "t",
      partition: 0,
      key,
      value,
      acks,
      idempotent: true,
      inFlightMax: 5,
      attempts,
      ...rest,
    });
    if (type === "ok") this.#tick().history.ok(send, { offset: at });
    else if (type === "fail") this.#tick().history.fail(send, "refused");
    else if (type === "info") this.#tick().history.info(send, "no response");
    return this;
  }

  /** A consumer receives records, given as `value@offset`. */
  poll(process: string, position: number, records: string, group: string | null = null, readCommitted = false): this {
    const value = { topic: "t", partition: 0, position, records: parse(records), group, node: 1, readCommitted };
    return this.#done(process, { f: "poll", ...value });
  }

  /** Completes a transaction. Its records are the sends that name it. */
  transaction(name: string, type: OutcomeType, value: Partial<TransactionValue> = {}): this {
    const of = { f: "transaction", transactionalId: "x", name, producerId: 1, producerEpoch: 0 } as const;
    const transaction = this.#tick().history.invoke<TransactionValue>("x", { ...of, ...value });
    if (type === "ok") this.#tick().history.ok(transaction);
    else if (type === "fail") this.#tick().history.fail(transaction, "aborted");
    else if (type === "info") this.#tick().history.info(transaction, "no response");
    return this;
  }

  seek(process: string, offset: number, reason: SeekReason = "assigned"): this {
    return this.#done(process, { f: "seek", topic: "t", partition: 0, offset, reason, group: null });
  }

  assigned(member: string, generation: number, partitions: readonly number[] = [0]): this {
    return this.#done(member, { f: "assigned", group: "g", generation, member, topic: "t", partitions });
  }

  /** Like {@link assigned}, for a group that uses the consumer protocol. */
  moved(member: string, epoch: number, partitions: readonly number[] = [0]): this {
    const assigned = { group: "g", generation: epoch, member, topic: "t", partitions };
    return this.#done(member, { f: "assigned", ...assigned, protocol: "consumer" });
  }

  commit(generation: number, offset: number, type: OutcomeType = "ok", member = `m${generation}`): this {
    const value: CommitValue = {
      f: "commit",
      group: "g",
      generation,
      member,
      topic: "t",
      partition: 0,
      offset,
    };
    const commit = this.#tick().history.invoke(value.member, value);
    if (type === "ok") this.#tick().history.ok(commit);
    else if (type === "fail") this.#tick().history.fail(commit, "ILLEGAL_GENERATION");
    else if (type === "info") this.#tick().history.info(commit, "no response");
    return this;
  }

  committed(generation: number | null, offset: number): this {
    return this.#done("reader", { f: "committed", group: "g", topic: "t", partition: 0, generation, offset });
  }

  done(process: string, value: OperationValue): this {
    return this.#done(process, value);
  }

  /** Sets the final log, given as `value@offset`, and optionally its replicas. */
  log(records: string, options: Partial<FinalLog> = {}): this {
    const parsed = parse(records);
    const endOffset = (parsed.at(-1)?.offset ?? -1) + 1;
    this.#logs = [{ topic: "t", partition: 0, startOffset: 0, endOffset, records: parsed, ...options }];
    return this;
  }

  /** Sets the records of the final log that a read_committed consumer sees. */
  committedLog(records: string): this {
    this.#committedLogs = this.#logs.map((log) => ({ ...log, records: parse(records) }));
    return this;
  }

  anomalies(evidence: Partial<Evidence> = {}) {
    const committedLogs = this.#committedLogs;
    const logs = { logs: this.#logs, ...(committedLogs !== undefined && { committedLogs }) };
    return checkHistory({ history: this.history, ...logs, ...evidence });
  }

  /** Returns the distinct anomaly names. */
  names(evidence: Partial<Evidence> = {}): string[] {
    return [...new Set(this.anomalies(evidence).map(({ name }) => name))].sort();
  }

  #done(process: string, value: OperationValue): this {
    this.#tick().history.done(process, value);
    return this;
  }

  #tick(): this {
    this.#nowMs++;
    return this;
  }
}

/** Parses `p-0@0 p-1@1` into records without keys. */
function parse(records: string) {
  return records
    .split(" ")
    .filter((record) => record !== "")
    .map((record) => {
      const [value, offset] = record.split("@") as [string, string];
      return { offset: Number(offset), key: null, value };
    });
}
