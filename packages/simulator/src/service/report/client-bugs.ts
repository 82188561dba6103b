/** Recognizes records that a known bug of the Kafka client lost, so that the report does not blame the service. */
import type { Run } from "../run.ts";
import type { Activity } from "./activity.ts";
import { type Finding, isWrite, type Produce } from "./calls.ts";
import { isInLog, isMissingFromLog } from "./record-story.ts";
import { sourceOf, timeText } from "./text.ts";

/** The newest version of Produce that KafkaJS has. The other clients that run in the simulator use later ones. */
const KAFKAJS_PRODUCE_VERSION = 7;
const KAFKAJS_FETCH_LOOP = /kafkajs.src.consumer.fetchManager\.js/;

/** Returns the sends that the client dropped without an error. */
export function clientBugs(run: Run, all: readonly Activity[]): (Finding & { readonly send: Produce })[] {
  const sends = all
    .filter((each) => each.kind === "produce")
    .filter(({ version }) => version === KAFKAJS_PRODUCE_VERSION);
  const attempts = Map.groupBy(sends, ({ process, partition, records }) =>
    JSON.stringify([process, partition, records]),
  );
  return [...attempts.values()].flatMap((own) => {
    const finding =
      (isInLog(own[0]!, run) ? undefined : omittedFromRetry(own, sends, all)) ??
      reusedSequence(own.at(-1)!, sends, run);
    return finding === undefined ? [] : [{ ...finding, send: own.at(-1)! }];
  });
}

/** Returns a remark if the run ended in the endless loop of a KafkaJS consumer. */
export function clientLoop({ failure }: Run): string[] {
  if (failure?.kind !== "limit" || !KAFKAJS_FETCH_LOOP.test(`${Object(failure.cause).stack}`)) return [];
  // The loop runs none of the service's code.
  if (sourceOf(failure.cause) !== undefined) return [];
  return [
    "This loop is a bug in the client, KafkaJS 2.2.4, and would hang in production too. If the list of brokers " +
      "changes while a consumer stops, it restarts its fetch loop, which then never waits. To avoid this, finish " +
      "your own work without awaiting disconnect() or stop(), and exit.",
  ];
}

function omittedFromRetry(
  attempts: readonly Produce[],
  sends: readonly Produce[],
  all: readonly Activity[],
): Finding | undefined {
  const first = attempts[0]!;
  const last = attempts.at(-1)!;
  const { process, partition } = last;
  if (attempts.some(isAcknowledged) || last.acks === 0) return undefined;
  const later = all.slice(all.indexOf(last) + 1).filter((each) => "process" in each && each.process === process);
  const at = later.findIndex(
    (each) =>
      each.kind === "exit" ||
      (each.kind === "leaders" && ![undefined, -1, last.node].includes(each.leaders.get(partition))),
  );
  const moved = later[at];
  if (moved?.kind !== "leaders") return undefined;
  const leader = moved.leaders.get(partition);
  // The requests of one send leave together.
  const sibling = sends.find(
    (each) => each.process === process && each.node === leader && isAcknowledged(each) && each.atMs === first.atMs,
  );
  const sequel = later.slice(at).find((each) => isWrite(each) || ["exit", "leave", "commit"].includes(each.kind));
  if (sibling === undefined || sequel === undefined || sequel.kind === "exit" || sequel.kind === "leave")
    return undefined;
  return {
    activities: [sibling, last],
    remark:
      `No broker acknowledged the send at ${timeText(last.atMs)}, and ${process} did not repeat it. ` +
      `${partition} moved from broker ${last.node} to broker ${leader}, which had already acknowledged another send ` +
      `from ${timeText(first.atMs)}. This matches a known bug in the client, KafkaJS 2.2.4, which then omits the ` +
      "partition from its retry, and resolves send(). The simulator cannot see whether send() resolved or rejected. " +
      'To avoid the bug, send to one partition at a time. See "KafkaJS 2.2.4 loses a batch" in Chronik\'s manual.',
  };
}

function reusedSequence(send: Produce, sends: readonly Produce[], run: Run): Finding | undefined {
  if (send.sequence === null || !isAcknowledged(send) || !isMissingFromLog(send, run)) return undefined;
  const earlier = sends.find(({ sequence, partition }) => sequence === send.sequence && partition === send.partition)!;
  if (JSON.stringify(earlier.records) === JSON.stringify(send.records)) return undefined;
  return {
    activities: [earlier, send],
    remark:
      `The sends at ${timeText(earlier.atMs)} and ${timeText(send.atMs)} had the same sequence number but different ` +
      "records, and the check did not find those of the second. This matches a known bug in the client, KafkaJS " +
      "2.2.4, after a failed or overlapping send. To avoid the bug, do not set idempotent. " +
      'See "Avoid duplicates with KafkaJS" in Chronik\'s manual.',
  };
}

function isAcknowledged({ error, response }: Produce): boolean {
  return error === null && response === "received";
}
