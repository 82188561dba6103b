import { errorCodes } from "@chronik/kafka-protocol";
import type { CommandResult, MetadataCommand } from "../metadata/command.ts";
import { answerEach } from "./answer-each.ts";
import { operationTimeoutMs } from "./operation-timeout.ts";
import type { Services } from "./services.ts";

/** Of one request, so many are asked for an answer on one turn of the event loop. */
const ASKED_PER_TURN = 100;
/** So many wait for theirs at one time. What they change in the metadata may be applied on one turn: that takes a node about 5 ms. */
const WAITING_MAX = 250;

/**
 * The same as {@link answerEach} for requests that may name thousands: the next are asked once others have their answers. So none is refused for
 * the number of them, and nobody else has to wait for all of them.
 *
 * @param costOf How many ordinary items one is as much work as. Default: 1.
 */
export function answerInTurn<Item, Answer>(
  items: readonly Item[],
  { ports }: Pick<Services, "ports">,
  ask: (item: Item, done: (answer: Answer) => void) => void,
  done: (answers: readonly Answer[]) => void,
  costOf: (item: Item) => number = () => 1,
): void {
  if (sum(items, costOf) <= ASKED_PER_TURN) return answerEach(items, ask, done);
  const answers: Answer[] = new Array(items.length);
  let next = 0;
  let waiting = 0;
  let answered = 0;
  let planned = true;
  const askSome = () => {
    const plan = () => {
      if (planned || next === items.length || waiting >= WAITING_MAX) return;
      planned = true;
      ports.timers.defer(askSome);
    };
    for (let asked = 0; asked < ASKED_PER_TURN && waiting < WAITING_MAX && next < items.length; ) {
      const index = next++;
      const cost = costOf(items[index]!);
      asked += cost;
      waiting += cost;
      ask(items[index]!, (answer) => {
        answers[index] = answer;
        waiting -= cost;
        if (++answered === items.length) done(answers);
        else plan();
      });
    }
    planned = false;
    plan();
  };
  askSome();
}

function sum<Item>(items: readonly Item[], costOf: (item: Item) => number): number {
  return items.reduce((total, item) => total + costOf(item), 0);
}

const NO_TIME_LEFT: CommandResult = {
  error: errorCodes.REQUEST_TIMED_OUT,
  message: "the request timed out before this change began; nothing was changed",
};

/** So many items of what a request asks for are described on one turn, unless they take longer than most: about 3 ms. */
const DESCRIBED_PER_TURN = 1000;

/** Describes each item for a response, before this returns where one turn is enough for them. */
export function describeInTurn<Item, Description>(
  items: readonly Item[],
  { ports }: Pick<Services, "ports">,
  describe: (item: Item) => Description,
  done: (descriptions: readonly Description[]) => void,
  perTurn: number = DESCRIBED_PER_TURN,
): void {
  const described: Description[] = [];
  const some = () => {
    const end = Math.min(described.length + perTurn, items.length);
    while (described.length < end) described.push(describe(items[described.length]!));
    if (end === items.length) done(described);
    else ports.timers.defer(some);
  };
  some();
}

/** Puts one of the changes that a request asks for into the metadata log, where it has time left for that. */
export type ProposeInTime = (command: MetadataCommand, done: (result: CommandResult) => void) => void;

/** @param timeoutMs For all of the request. */
export function proposerFor(services: Services, { timeoutMs }: { readonly timeoutMs: number }): ProposeInTime {
  const { clock } = services.ports;
  const deadlineMs = clock.monotonicMs() + operationTimeoutMs({ timeoutMs });
  return (command, done) => {
    const leftMs = deadlineMs - clock.monotonicMs();
    if (leftMs > 0) services.propose(command, { timeoutMs: leftMs }, done);
    else done(NO_TIME_LEFT);
  };
}
