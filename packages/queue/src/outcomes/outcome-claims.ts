import { randomUUID } from "node:crypto";
import {
  ClientError,
  type Cluster,
  claimRecord,
  FreshRead,
  findDeniedTopic,
  NO_SCHEDULE_TOPIC,
  outcomeTopicOf,
  withDeadline,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { publicError } from "../connect.ts";
import { QueueError } from "../errors.ts";
import type { JobRecord } from "../job-record.ts";
import { isOutcomeTopic } from "../provisioning/index.ts";
import { OutcomeWriter } from "./outcome-writer.ts";

/** What a client has found out about the topic that has the name of the outcome topic. */
interface Access {
  /** Null if the topic is hidden from the client. */
  readonly topicId: string | null;
  /** Null if the client may not read its settings. */
  readonly isOutcomeTopic: boolean | null;
  readonly mayWrite: boolean;
}

const HIDDEN: Access = { topicId: null, isOutcomeTopic: null, mayWrite: false };
/** How long a hidden topic is not requested again. Long, because brokers log every denied request. */
const HIDDEN_MS = 60_000;

/**
 * Hides the outcomes of earlier jobs when their `jobId` is used again. A queue without an outcome topic has nothing to
 * hide, so its producers write nothing and need no permission.
 */
export class OutcomeClaims {
  readonly #cluster: Cluster;
  readonly #topic: string;
  readonly #writer: OutcomeWriter;
  /** Resolves with null if the topic does not exist. */
  readonly #access: FreshRead<Access | null>;
  #known: Access | null = null;
  #hiddenUntilMs = 0;
  /** The values of `keepOutcome` for which the last check has passed. */
  readonly #checked = new Set<boolean>();

  constructor(cluster: Cluster, topic: string, timeoutMs: number) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.#writer = new OutcomeWriter(cluster, topic, timeoutMs);
    this.#access = new FreshRead(() => withDeadline(timeoutMs, () => this.#readAccess()));
  }

  /** Rejects if the client lacks a permission that it needs after adding the jobs. Returns null after a success. */
  check(records: readonly JobRecord[]): Promise<unknown> | null {
    const unchecked = records.filter(
      (record) => record.jobId !== undefined && !this.#checked.has(keepsOutcome(record)),
    );
    if (unchecked.length === 0) return null;
    const kinds = new Set(unchecked.map(keepsOutcome));
    // The permission may have been granted since.
    this.#hiddenUntilMs = 0;
    return this.#access.get().then((access) => {
      for (const kind of kinds) {
        this.#needsClaim(access, kind);
        this.#checked.add(kind);
      }
    });
  }

  /**
   * Claims the ids of jobs that have been added. An earlier job stores its outcome before it frees its id, so the
   * outcome topic exists by now if there is anything to hide.
   *
   * If the producer crashes between adding a job and this call, the earlier outcome stays visible until a later job
   * with the id stores one.
   *
   * @throws QueueError
   */
  async claim(added: readonly JobRecord[]): Promise<void> {
    try {
      const access = await this.#access.get();
      const needy = added.filter((record) => this.#needsClaim(access, keepsOutcome(record)));
      // No outcome has the run id of a job that keeps none.
      await Promise.all(needy.map(({ jobId, runId = randomUUID() }) => this.#writer.write(claimRecord(jobId!, runId))));
    } catch (error) {
      this.#checked.clear();
      const { message, cause, code = null } = publicError(error) as QueueError;
      const job = `job ${added[0]!.jobId} of ${this.#topic}`;
      const problem = `${job} was added, but an earlier outcome with its id may be visible`;
      throw new QueueError(`${problem}: ${message}`, { retriable: true, code, cause });
    }
  }

  /** @throws ClientError if a claim may be needed, and the client cannot write it. */
  #needsClaim(access: Access | null, keepsOutcome: boolean): boolean {
    if (access === null || access.isOutcomeTopic === false || (access === HIDDEN && !keepsOutcome)) return false;
    // Unless the job asks for an outcome, the topic could be an application's own, which must get no claims.
    if (access.mayWrite && (access.isOutcomeTopic || keepsOutcome)) return true;
    const needed = `${keepsOutcome ? "Write" : "Write and DescribeConfigs"} on topic ${outcomeTopicOf(this.#topic)}`;
    const message = `a job with a jobId needs ${needed}, to hide the outcomes of earlier jobs with its id`;
    throw new ClientError("REFUSED", message, { kafkaCode: errorCodes.TOPIC_AUTHORIZATION_FAILED });
  }

  async #readAccess(): Promise<Access | null> {
    if (nodeClock.monotonicMs() < this.#hiddenUntilMs) return HIDDEN;
    const name = outcomeTopicOf(this.#topic);
    const described = (await this.#cluster.describe([name])).topics[0]!;
    const { errorCode, topicId } = described;
    if (NO_SCHEDULE_TOPIC.has(errorCode)) return null;
    if (errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) {
      this.#hiddenUntilMs = nodeClock.monotonicMs() + HIDDEN_MS;
      return HIDDEN;
    }
    this.#cluster.checkResponse(metadata, `topic ${name}`, described);
    if (this.#known?.topicId === topicId) return this.#known;
    const [isOwn, denied] = await Promise.all([
      isOutcomeTopic(this.#cluster, this.#topic),
      findDeniedTopic(this.#cluster, [name], "WRITE"),
    ]);
    const access = { topicId, isOutcomeTopic: isOwn, mayWrite: denied === null };
    if (isOwn === false || (isOwn && access.mayWrite)) this.#known = access;
    return access;
  }
}

export function keepsOutcome({ runId }: JobRecord): boolean {
  return runId !== undefined;
}
