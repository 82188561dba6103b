/**
 * Runs one fuzzing seed. Sends generated requests for every API version while a well-behaved client produces to the
 * same node, and checks after each request for logged errors, long event loop turns and excessive memory use.
 */
import {
  type AnyApi,
  apiVersions,
  decodeCorrelationId,
  decodeResponse,
  fetch,
  joinGroup,
  produce,
  shareAcknowledge,
  shareFetch,
  syncGroup,
} from "@chronik/kafka-protocol";
import { allApis } from "@chronik/kafka-protocol/internal";
import { SeededRandom } from "@chronik/testkit";
import { Connection } from "./connection.ts";
import { NodeProcess } from "./node-process.ts";
import { CORRELATION_ID, writeRequest } from "./request-writer.ts";
import { SetupClient } from "./setup-client.ts";
import { prepareShareMember } from "./share-members.ts";
import { SteadyClient } from "./steady-client.ts";
import { openTransactions } from "./transactions.ts";
import { KnownValues } from "./values.ts";

/** Requests per version of each API. */
const ROUNDS = 8;
/** Some requests legitimately wait. After this time the next request uses a new connection. */
const WAIT_MS = 40;
const TURN_MS_MAX = 20;
/**
 * A turn below this limit must be slow repeatedly to count, since JIT compilation or cold caches can slow a single one.
 */
const LONG_WAIT_MS = 100;
const REPETITIONS = 8;
/** Memory that the node may retain at the end of a run, for topics, groups and records. */
const GROWTH_BYTES_MAX = 64 * 1024 * 1024;
/** Temporary memory allowed for one request of at most 64 KB. */
const TAKEN_BYTES_MAX = 64 * 1024 * 1024;
/** Transactions are reopened after this many requests, because fuzzed requests end some of them. */
const TRANSACTIONS_EVERY = 100;
/** APIs that may wait for records, members or replicas for as long as the request specifies. */
const MAY_WAIT: readonly AnyApi[] = [fetch, joinGroup, syncGroup, produce, shareFetch];
/** Few generated acknowledgements are valid, so each round sends these APIs several times. */
const REPEATED_APIS: readonly AnyApi[] = [shareFetch, shareAcknowledge];
const REPEATS = 5;
const RESPONSE_MS_MAX = 60_000;
const SHOWN_BYTES_MAX = 400;

export interface RunSummary {
  readonly requests: number;
  readonly responses: number;
  readonly closed: number;
  readonly longestTurnMs: number;
  readonly grownBytes: number;
  /** The first non-fatal problem of each kind, with the request that caused it. */
  readonly problems: readonly string[];
  /** Requests that used too much CPU time in one turn. */
  readonly slow: readonly string[];
  /** Peak memory used by a single request. */
  readonly takenBytes: number;
}

/** A non-fatal problem, after which the run continues. */
class Violation extends Error {
  readonly kind: string;
  readonly isSlow: boolean;

  constructor(kind: string, message: string, isSlow = false) {
    super(message);
    this.kind = kind;
    this.isSlow = isSlow;
  }
}

interface Target {
  readonly api: AnyApi;
  readonly version: number;
}

/**
 * Starts a node, sends the requests of one seed, and stops it. Stops early once `until` returns true, but not before
 * every API version has been sent once.
 *
 * @throws Error if the node crashed or stopped serving the other client.
 */
export async function runSeed(seed: number, until: () => boolean): Promise<RunSummary> {
  const node = await NodeProcess.start();
  try {
    const steady = new SteadyClient(node.port);
    await steady.start();
    const before = await node.report("settle");
    const summary = await new FuzzRun(node, seed).run(until);
    await steady.finish();
    const grownBytes = (await node.report("settle")).usedBytes - before.usedBytes;
    if (grownBytes > GROWTH_BYTES_MAX) throw new Error(`the node kept ${megabytes(grownBytes)} MB in memory`);
    return { ...summary, grownBytes };
  } finally {
    await node.end();
  }
}

class FuzzRun {
  readonly #node: NodeProcess;
  readonly #random: SeededRandom;
  readonly #known = new KnownValues();
  readonly #problems = new Map<string, string>();
  readonly #slow = new Map<string, string>();
  /** Requests still awaiting a response, by connection. */
  readonly #late = new Map<Connection, string>();
  #connection: Connection;
  #responses = 0;
  #closed = 0;
  #longestTurnMs = 0;
  #takenBytes = 0;
  /** Memory usage after the previous request. */
  #usedBytes = Number.POSITIVE_INFINITY;

  constructor(node: NodeProcess, seed: number) {
    this.#node = node;
    this.#random = new SeededRandom(seed);
    this.#connection = new Connection(node.port);
  }

  async run(until: () => boolean): Promise<Omit<RunSummary, "grownBytes">> {
    const targets = await this.#targets();
    const setup = new SetupClient(this.#node.port);
    let requests = 0;
    const isOver = () => requests >= targets.length && until();
    for (; requests < ROUNDS * targets.length && !isOver(); requests++) {
      if (requests % TRANSACTIONS_EVERY === 0) await openTransactions(setup, this.#known);
      const target = targets[requests % targets.length]!;
      this.#known.shareMember = await prepareShareMember(setup, target.api, this.#openConnection());
      const frame = writeRequest(target, this.#known, this.#random);
      const which =
        `request ${requests}, ${target.api.name} v${target.version}, ` + `${frame.length} bytes: ${shown(frame)}`;
      try {
        await this.#try(target, frame, which);
      } catch (error) {
        if (!(error instanceof Violation))
          throw new Error(`${(error as Error).message}\nafter ${which}`, { cause: error });
        const found = error.isSlow ? this.#slow : this.#problems;
        if (!found.has(error.kind)) found.set(error.kind, `${error.message}\nafter ${which}`);
      }
    }
    setup.close();
    this.#connection.close();
    await this.#awaitLate();
    return {
      requests,
      responses: this.#responses,
      closed: this.#closed,
      longestTurnMs: this.#longestTurnMs,
      takenBytes: this.#takenBytes,
      problems: [...this.#problems.values()],
      slow: [...this.#slow.values()],
    };
  }

  /** Sends a request. If it was too expensive, repeats it and uses the lowest cost. */
  async #try(target: Target, frame: Buffer, which: string): Promise<void> {
    let { turnMs, takenBytes } = await this.#send(target, frame, which);
    for (let again = 0; again < REPETITIONS && turnMs > TURN_MS_MAX && turnMs < LONG_WAIT_MS; again++) {
      turnMs = Math.min(turnMs, (await this.#send(target, frame, which)).turnMs);
    }
    for (let again = 0; again < REPETITIONS && takenBytes > TAKEN_BYTES_MAX; again++) {
      this.#usedBytes = (await this.#node.report("settle")).usedBytes;
      takenBytes = Math.min(takenBytes, (await this.#send(target, frame, which)).takenBytes);
    }
    this.#longestTurnMs = Math.max(this.#longestTurnMs, turnMs);
    this.#takenBytes = Math.max(this.#takenBytes, takenBytes);
    if (takenBytes > TAKEN_BYTES_MAX)
      throw new Violation(`memory ${target.api.name}`, `the node allocated ${megabytes(takenBytes)} MB`);
    if (turnMs > TURN_MS_MAX)
      throw new Violation(target.api.name, `the node blocked its event loop for ${Math.round(turnMs)} ms`, true);
  }

  /** Checks that every request outside `MAY_WAIT` eventually gets a response. */
  async #awaitLate(): Promise<void> {
    const endMs = performance.now() + RESPONSE_MS_MAX;
    for (const [connection, which] of this.#late) {
      if (!(await connection.isSettled(Math.max(0, endMs - performance.now()))))
        this.#problems.set(
          `late ${which}`,
          `the node did not respond within ${RESPONSE_MS_MAX / 1000} s\nafter ${which}`,
        );
      connection.close();
    }
  }

  /** Returns every version of every API that the node advertises. */
  async #targets(): Promise<Target[]> {
    const body = { clientSoftwareName: "fuzz", clientSoftwareVersion: "1", includeOperations: true };
    const response = await this.#connection.request(apiVersions, body, { version: 4, waitMs: 10_000 });
    if (response === null || response === "silent") throw new Error("the node did not respond to ApiVersions");
    const { apiKeys, operationKeys } = response;
    return [...apiKeys, ...operationKeys].flatMap(({ apiKey }) => {
      const api = allApis.get(apiKey)!;
      const versions = Array.from({ length: api.versionMax - api.versionMin + 1 }, (_, i) => ({
        api,
        version: api.versionMin + i,
      }));
      return Array.from({ length: REPEATED_APIS.includes(api) ? REPEATS : 1 }, () => versions).flat();
    });
  }

  /** Returns the longest turn and the memory growth during the request. */
  async #send({ api, version }: Target, frame: Buffer, which: string): Promise<{ turnMs: number; takenBytes: number }> {
    const response = await this.#openConnection().exchange(frame, WAIT_MS);
    if (response === null) this.#closed++;
    else if (response === "silent") this.#leave(api, which);
    else this.#check(api, version, response);
    const { turnMs, peakBytes, usedBytes } = await this.#node.report();
    const takenBytes = peakBytes - this.#usedBytes;
    this.#usedBytes = usedBytes;
    const [logged] = this.#node.errors.splice(0);
    if (logged !== undefined) throw new Violation(`error ${api.name}`, `the node logged an error: ${logged}`);
    return { turnMs, takenBytes };
  }

  #openConnection(): Connection {
    if (this.#connection.isClosed) this.#connection = new Connection(this.#node.port);
    return this.#connection;
  }

  #leave(api: AnyApi, which: string): void {
    if (MAY_WAIT.includes(api)) this.#connection.close();
    else this.#late.set(this.#connection, which);
    this.#connection = new Connection(this.#node.port);
  }

  #check(api: AnyApi, version: number, response: Uint8Array): void {
    this.#responses++;
    if (response.length < 4 || decodeCorrelationId(response) !== CORRELATION_ID)
      throw new Error("the response has the wrong correlation id");
    this.#known.learn(decodeResponse({ api, version, frame: response }).body);
  }
}

function shown(frame: Buffer): string {
  const hex = frame.subarray(0, SHOWN_BYTES_MAX).toString("hex");
  return frame.length > SHOWN_BYTES_MAX ? `${hex}…` : hex;
}

function megabytes(bytes: number): number {
  return Math.round(bytes / 1024 / 1024);
}
