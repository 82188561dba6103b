import { errorCodes } from "@chronik/kafka-protocol";
import { nextTurn, Scope, type Task, wait } from "@chronik/wal/internal";
import { mapConcurrently } from "../../map-concurrently.ts";
import type { CommandResult, MetadataCommand } from "../../metadata/index.ts";
import { operationTimeoutMs } from "./operation-timeout.ts";
import type { Services } from "./services.ts";

/** Maximum number of a request's items started per event loop turn. */
const STARTED_PER_TURN = 100;
/** Maximum number of items in flight. Their metadata changes may be applied in one turn, which takes about 5 ms. */
const IN_FLIGHT_MAX = 250;

/**
 * Like {@link mapConcurrently}, with limited concurrency, for requests that can name thousands of items. A large
 * request is neither rejected for its size nor allowed to block other clients.
 *
 * @param costOf The weight of an item, relative to an ordinary one. Default: 1.
 */
export function mapThrottled<Item, Result>(
  items: readonly Item[],
  { ports }: Pick<Services, "ports">,
  run: (item: Item, done: (result: Result) => void) => void,
  done: (results: readonly Result[]) => void,
  costOf: (item: Item) => number = () => 1,
): void {
  if (sum(items, costOf) <= STARTED_PER_TURN) return mapConcurrently(items, run, done);
  const results: Result[] = new Array(items.length);
  let inFlight = 0;
  let completed = 0;
  let wake: (() => void) | undefined;
  function* startAll(): Task {
    let started = 0;
    for (const [index, item] of items.entries()) {
      if (started >= STARTED_PER_TURN || inFlight >= IN_FLIGHT_MAX) {
        while (inFlight >= IN_FLIGHT_MAX) {
          yield* wait((resume) => {
            wake = resume;
          });
        }
        yield* nextTurn();
        started = 0;
      }
      const cost = costOf(item);
      started += cost;
      inFlight += cost;
      run(item, (result) => {
        results[index] = result;
        inFlight -= cost;
        if (++completed === items.length) done(results);
        else wake?.();
      });
    }
  }
  new Scope(ports.timers).run(startAll());
}

function sum<Item>(items: readonly Item[], costOf: (item: Item) => number): number {
  return items.reduce((total, item) => total + costOf(item), 0);
}

const NO_TIME_LEFT: CommandResult = {
  error: errorCodes.REQUEST_TIMED_OUT,
  message: "the request timed out before this change began; nothing was changed",
};

/** Default number of items described per event loop turn, which takes about 3 ms. */
const DESCRIBED_PER_TURN = 1000;

/**
 * Maps items to descriptions, yielding to the event loop between chunks. Completes synchronously if there is only one
 * chunk.
 */
export function describeInChunks<Item, Description>(
  items: readonly Item[],
  { ports }: Pick<Services, "ports">,
  describe: (item: Item) => Description,
  done: (descriptions: readonly Description[]) => void,
  perTurn: number = DESCRIBED_PER_TURN,
): void {
  function* describeAll(): Task<Description[]> {
    const described: Description[] = [];
    for (const item of items) {
      if (described.length > 0 && described.length % perTurn === 0) yield* nextTurn();
      described.push(describe(item));
    }
    return described;
  }
  new Scope(ports.timers).run(describeAll(), done);
}

/** Proposes one of a request's changes to the metadata log, unless the request has timed out. */
export type ProposeInTime = (command: MetadataCommand, done: (result: CommandResult) => void) => void;

/** @param timeoutMs The timeout for the whole request. */
export function proposerFor(services: Services, { timeoutMs }: { readonly timeoutMs: number }): ProposeInTime {
  const { clock } = services.ports;
  const deadlineMs = clock.monotonicMs() + operationTimeoutMs({ timeoutMs });
  return (command, done) => {
    const leftMs = deadlineMs - clock.monotonicMs();
    if (leftMs > 0) services.propose(command, { timeoutMs: leftMs }, done);
    else done(NO_TIME_LEFT);
  };
}
