/** The methods of a queue that concern outcomes. `Queue` documents them, and tracks their calls. */
import { type Cluster, findOutcome, type QueueName, type JobOutcome as StoredOutcome } from "@chronik/client";
import { checkInteger, checkJobId, checkText, invalid, isRecord } from "../arguments.ts";
import { publicError } from "../connect.ts";
import { JobFailedError, QueueError } from "../errors.ts";
import type { GroupOptions } from "../inspection-types.ts";
import type { JobAdmin } from "../job-admin.ts";
import { checkOutcomeTopic } from "../provisioning/index.ts";
import type { AddedJob } from "../types.ts";
import { JobLocator } from "./job-locator.ts";
import { JobWaits, notKept } from "./job-waits.ts";
import type { JobOutcome, JobStatus, WaitOptions } from "./types.ts";

type Extra = readonly unknown[];

export class Outcomes<Result> {
  readonly #cluster: Cluster;
  readonly #topic: string;
  readonly #admin: JobAdmin<unknown>;
  readonly #timeoutMs: number;
  readonly #locators = new Map<string, JobLocator>();
  /** By the group that a call or its queue names. */
  readonly #waits = new Map<string | null, JobWaits>();
  #checking: Promise<void> | null = null;
  #isChecked = false;

  constructor(cluster: Cluster, topic: string, admin: JobAdmin<unknown>, timeoutMs: number) {
    this.#cluster = cluster;
    this.#topic = topic;
    this.#admin = admin;
    this.#timeoutMs = timeoutMs;
  }

  /** Rejects if no worker could store an outcome. Returns null after a success. */
  checkTopic(): Promise<void> | null {
    if (this.#isChecked) return null;
    const check = async () => {
      await this.#admin.run(() => checkOutcomeTopic(this.#cluster, this.#topic));
      this.#isChecked = true;
    };
    this.#checking ??= check().finally(() => (this.#checking = null));
    return this.#checking;
  }

  getOutcome(id: string, options: GroupOptions, extra: Extra): Promise<JobOutcome<Result> | null> {
    const named = this.#admin.groupOf("getOutcome(id, { group })", options, [], extra);
    checkJobId("the id of a job", id);
    return this.#admin.run(async () => {
      const queue = await this.#admin.knownQueue(named);
      const outcome = await findOutcome(this.#cluster, queue, id);
      const isRedriven = outcome?.state === "failed" && (await this.#isRunningAgain(queue, id));
      return outcome === null || isRedriven ? null : toOutcome<Result>(outcome);
    });
  }

  async getJobState(id: string, options: GroupOptions, extra: Extra): Promise<JobStatus> {
    const named = this.#admin.groupOf("getJobState(id, { group })", options, [], extra);
    checkJobId("the id of a job", id);
    const state = await this.#admin.run(async () => {
      const queue = await this.#admin.knownQueue(named);
      const place = await this.#locatorOf(queue).locate({ id, runId: null, except: null });
      return place?.state ?? (await findOutcome(this.#cluster, queue, id))?.state;
    });
    return state ?? ((await this.#admin.hasDeadLetter(named, id)) ? "failed" : "unknown");
  }

  async waitUntilFinished(job: string | AddedJob, options: WaitOptions, extra: Extra): Promise<Result> {
    const call = "waitUntilFinished(job, { timeout, signal, group })";
    const named = this.#admin.groupOf(call, options, ["timeout", "signal"], extra);
    const { id, runId } = this.#targetOf(job);
    const { timeout, signal } = options;
    if (timeout !== undefined) checkInteger("timeout, in milliseconds,", timeout, 1);
    if (signal !== undefined && typeof signal?.aborted !== "boolean") throw invalid("signal", "an AbortSignal", signal);
    signal?.throwIfAborted();
    let cleanUp = () => {};
    const outcome = await new Promise<StoredOutcome>((resolve, reject) => {
      const remove = this.#waitsOf(named).add(id, runId, resolve, (error) => reject(publicError(error)));
      const onAbort = () => reject(signal!.reason);
      const onTimeout = () => {
        const message = `job ${id} of ${this.#topic} has not finished within ${timeout} ms; it may still run`;
        reject(new QueueError(message, { retriable: true, code: "WAIT_TIMED_OUT" }));
      };
      const timer = timeout === undefined ? undefined : setTimeout(onTimeout, timeout);
      signal?.addEventListener("abort", onAbort);
      cleanUp = () => {
        remove();
        clearTimeout(timer);
        signal?.removeEventListener("abort", onAbort);
      };
    }).finally(() => cleanUp());
    return resultOf(toOutcome<Result>(outcome));
  }

  /** Rejects the waits, which could otherwise delay the closing of the queue without limit. */
  close(): void {
    const error = new QueueError(`queue ${this.#topic} was closed before the job had finished`, { retriable: false });
    for (const waits of this.#waits.values()) waits.rejectAll(error);
  }

  #targetOf(job: string | AddedJob): { readonly id: string; readonly runId: string | null } {
    if (!isRecord(job)) return { id: checkJobId("the id of a job", job), runId: null };
    const id = checkJobId("the id of a job", job.id);
    if (job.runId !== undefined) return { id, runId: checkText("runId", job.runId) };
    if (job.deduplicated === false) throw notKept(`job ${id} of ${this.#topic}`);
    return { id, runId: null };
  }

  async #isRunningAgain(queue: QueueName, id: string): Promise<boolean> {
    return (await this.#locatorOf(queue).locate({ id, runId: null, except: null })) !== null;
  }

  #waitsOf(named: string | null): JobWaits {
    // The group's first worker may be about to start.
    const locator = async () => this.#locatorOf(await this.#admin.knownQueue(named, "NOT_NOW"));
    return this.#waits.getOrInsertComputed(named, () => new JobWaits(this.#cluster, locator, this.#timeoutMs));
  }

  #locatorOf(queue: QueueName): JobLocator {
    return this.#locators.getOrInsertComputed(queue.group, () => new JobLocator(this.#cluster, queue));
  }
}

function toOutcome<Result>({ result, finishedAtMs, ...fields }: StoredOutcome): JobOutcome<Result> {
  const parsed = result === null ? undefined : JSON.parse(Buffer.from(result).toString());
  return { ...fields, result: parsed, finishedAt: finishedAtMs };
}

/** @throws JobFailedError, or QueueError if the result was not stored. */
function resultOf<Result>({ id, state, result, resultError, error, stack }: JobOutcome<Result>): Result {
  if (state === "failed") throw new JobFailedError(error ?? "", { jobId: id, stack });
  if (resultError === null) return result as Result;
  throw new QueueError(`the job has completed, but ${resultError}`, { retriable: false, code: "RESULT_NOT_STORED" });
}
