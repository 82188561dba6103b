/** The clients, which run in the driver's process and record the history. */
import { setTimeout as sleep } from "node:timers/promises";
import { SeededRandom } from "@chronik/testkit";
import { CallError } from "../../raft-node/node-process.ts";
import type { Cluster, Member } from "./cluster.ts";
import { type Input, type Operation, type Output, VALUE_STEP } from "./history.ts";

const CLIENTS = 16;
const KEYS = ["a", "b", "c", "d", "e", "f", "g", "h"];
const KINDS = ["get", "get", "put", "increment", "compareAndSet"] as const;
/** Shorter than the longer pauses, so that a resumed node executes requests that were retried elsewhere. */
const ATTEMPT_TIMEOUT_MS = 1000;
const OPERATION_MS_MAX = 60_000;
const THINK_MS_MAX = 40;
/** The share of write responses that a client discards, so that every run retries writes that were applied. */
const LOST_RESPONSE_RATE = 0.02;
/** The share of puts without a request id. They are retried only if the node reports that they were not applied. */
const WITHOUT_ID_RATE = 0.5;
/** Longer than the node's own timeout, so that the node reports the outcome. */
const WITHOUT_ID_TIMEOUT_MS = 3000;

interface Response {
  readonly output: Output;
  readonly member: Member;
}

/** A write with a request id, and the response to it. */
export interface AcknowledgedWrite {
  readonly request: { readonly command: Input; readonly requestId?: string };
  readonly output: Output;
}

export class Clients {
  readonly history: Operation[] = [];
  readonly acknowledged: AcknowledgedWrite[] = [];
  /** The retries of writes, by cause. */
  readonly retries = { afterFault: 0, afterDiscardedResponse: 0, notApplied: 0 };
  readonly #cluster: Cluster;
  readonly #deduplicates: boolean;
  /** The latest result for each key, which lets some compare-and-set operations succeed. */
  readonly #seen = new Map<string, number>();
  readonly #startNs = process.hrtime.bigint();
  readonly #attempts = new Set<Promise<Output>>();
  #suspension: Promise<void> | undefined;
  #nextId = 1;
  #isStopped = false;

  constructor(cluster: Cluster, deduplicates: boolean) {
    this.#cluster = cluster;
    this.#deduplicates = deduplicates;
  }

  /** Resolves after `stop()`, once every operation has a result. */
  async run(seed: number): Promise<void> {
    const seeds = new SeededRandom(seed);
    await Promise.all(Array.from({ length: CLIENTS }, (_, id) => this.#runClient(id, new SeededRandom(seeds.seed()))));
  }

  stop(): void {
    this.#isStopped = true;
  }

  /**
   * Runs `work` while no client waits for a response. Operations stay open, so their retries reach the members that the
   * cluster has afterward.
   */
  async suspendDuring<Result>(work: () => Promise<Result>): Promise<Result> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#suspension = promise;
    try {
      // Each client handles the error of its own attempt.
      await Promise.allSettled(this.#attempts);
      return await work();
    } finally {
      this.#suspension = undefined;
      resolve();
    }
  }

  async #runClient(client: number, random: SeededRandom): Promise<void> {
    // A client mostly stays with its node, so that a paused node does not stall all clients.
    let member = random.pick(this.#cluster.members);
    while (!this.#isStopped) {
      if (random.chance(0.02)) member = random.pick(this.#cluster.members);
      const input = this.#createInput(random);
      const callNs = this.#nowNs();
      const response = await this.#execute(input, member, random);
      const { output } = response;
      this.history.push({ ...input, ...output, client, callNs, returnNs: this.#nowNs() });
      if (output.result !== null) this.#seen.set(input.key, output.result);
      member = response.member;
      // Half of the operations follow immediately, which exposes a read that misses the preceding write.
      if (random.chance(0.5)) await sleep(random.below(2 * THINK_MS_MAX));
    }
  }

  #createInput(random: SeededRandom): Input {
    const kind = random.pick(KINDS);
    const key = random.pick(KEYS);
    if (kind === "get" || kind === "increment") return { kind, key };
    const value = VALUE_STEP * this.#nextId++;
    return kind === "put" ? { kind, key, value } : { kind, key, value, expected: this.#seen.get(key) ?? 0 };
  }

  /** Retries on other nodes until one returns a result, or until a put without an id has an unknown outcome. */
  async #execute(input: Input, member: Member, random: SeededRandom): Promise<Response> {
    const deadlineMs = performance.now() + OPERATION_MS_MAX;
    const isRepeatable = input.kind !== "put" || !random.chance(WITHOUT_ID_RATE);
    const request = { command: input, ...(isRepeatable && this.#deduplicates && { requestId: `r${this.#nextId++}` }) };
    const timeoutMs = isRepeatable ? ATTEMPT_TIMEOUT_MS : WITHOUT_ID_TIMEOUT_MS;
    for (;;) {
      while (this.#suspension !== undefined) await this.#suspension;
      this.#cluster.signal.throwIfAborted();
      const { members } = this.#cluster;
      if (!members.includes(member)) member = random.pick(members);
      const attempt: Promise<Output> =
        input.kind === "get"
          ? member.process.call("get", input.key, timeoutMs).then((result) => ({ result }))
          : member.process.call("submit", request, timeoutMs);
      this.#attempts.add(attempt);
      try {
        const output = await attempt.finally(() => this.#attempts.delete(attempt));
        if (input.kind === "get" || !isRepeatable) return { output, member };
        if (!random.chance(LOST_RESPONSE_RATE)) {
          this.acknowledged.push({ request, output });
          return { output, member };
        }
        this.retries.afterDiscardedResponse++;
      } catch (error) {
        if (!(error instanceof CallError) || error.outcome === undefined) throw error;
        if (performance.now() > deadlineMs) {
          throw new Error(`an operation had no result after ${OPERATION_MS_MAX / 1000} s: ${error.message}`);
        }
        if (!isRepeatable && error.outcome !== "notApplied") return { output: { result: null }, member };
        // If the report is false, the retry of a put without an id applies it twice, and the history shows that.
        if (input.kind !== "get") this.retries[error.outcome === "notApplied" ? "notApplied" : "afterFault"]++;
        await sleep(10);
      }
      if (members.length > 1) member = random.pick(members.filter((other) => other !== member));
    }
  }

  #nowNs(): number {
    return Number(process.hrtime.bigint() - this.#startNs);
  }
}
