import { AckedProducer } from "../acked-producer.ts";
import { ms, type RunResult } from "../report.ts";
import { formatVerdict, judge, lossOf } from "../verdict.ts";
import { awaitSuccessor, otherServers } from "./failover.ts";
import { type PortableContext, type PortableScenario, prepareCluster } from "./scenario.ts";

const RECORDS_BEFORE = 50;
const RECORDS_MEANWHILE = 50;
/** The default session timeout of 9 s, two rounds of a Raft election, and 1 s to commit and observe the change. */
const FAILOVER_MS_MAX = 12_000;

/**
 * Suspends a leader with SIGSTOP while its connections stay open, and resumes it after a failover with old requests
 * still in its sockets. It must not acknowledge them, because their records would be missing from the new leader's log.
 */
export const stoppedLeader: PortableScenario = {
  name: "failover-stop",
  invocation: "failover --stop",
  stepCount: 6,
  measure: "SIGSTOP to new leader",
  impact: "suspends one node until its partition has a new leader",
  commands: ["pause", "resume"],
  uses: [],
  run,
};

async function run(context: PortableContext): Promise<RunResult> {
  const { cluster, client, steps, run: name, prefix = "" } = context;
  const topic = `${prefix}stop-${name}`;
  await prepareCluster(context);
  await client.createTopic(topic);
  const [before] = await cluster.waitForSync(topic);
  const old = before!.leader;

  const others = otherServers(cluster, old);
  const timeoutMs = cluster.waitMsMax;
  const producer = new AckedProducer(await client.impatientProducer(others), { topic, run: name, timeoutMs });
  client.describeLoss(topic, () => lossOf(judge(producer.acked, [])));
  // This producer keeps waiting for the old leader. Its records are verified separately, since the two producers are
  // unordered.
  const waiting = new AckedProducer(await client.patientProducer(), { topic, run: `${name}-faithful` });
  await waiting.send(1);
  for (let sent = 0; sent < RECORDS_BEFORE; sent += 5) await producer.send(5);
  steps.step(`node ${old} leads ${topic}; produced ${RECORDS_BEFORE} records to it`);

  await cluster.pause(old);
  const stoppedMs = cluster.faultMs;
  let completed = false;
  const late = waiting.send(1).then(() => {
    completed = true;
  });
  // Avoid an unhandled rejection until it is awaited below.
  late.catch(() => {});
  const acked = producer.send(1).then(() => performance.now() - stoppedMs);
  steps.step(`node ${old} is suspended, with a request from each of two producers in its sockets`);
  const elected = awaitSuccessor(cluster, { topic, before: before!, sinceMs: stoppedMs });
  const [[after, tookMs], ackedMs] = await Promise.all([elected, acked]);
  steps.step(
    `node ${after.leader} is the new leader after ${ms(tookMs)}; the retrying producer got ` +
      `an ack after ${ms(ackedMs)}`,
  );

  for (let sent = 1; sent < RECORDS_MEANWHILE; sent += 7) await producer.send(7);
  // If the request has completed, the producer found the new leader and the run is inconclusive.
  const waited = !completed;
  await cluster.resume(old);
  await late;
  await cluster.waitForSync(topic);

  const verdict = judge(producer.acked, (await client.consumeAll(topic, name)).filter(isOwn), client);
  const lateVerdict = judge(waiting.acked, (await client.consumeAll(topic, `${name}-faithful`)).filter(isOwn), client);
  const outcome = lateVerdict.passed ? "retried on the new leader" : "got an ack, but its records FAIL the check";
  steps.step(
    waited
      ? `node ${old} resumed with a request still in its socket; the waiting producer ${outcome}`
      : `node ${old} resumed; the waiting producer's request was NO LONGER pending`,
  );
  const summary = `${formatVerdict(verdict)}; waiting producer: ${formatVerdict(lateVerdict)}`;
  steps.step(`consumed all: ${summary}`);
  // The limit is a promise of Chronik with its default settings, which another cluster has not made.
  const isInTime = cluster.external !== undefined || tookMs <= FAILOVER_MS_MAX;
  const passed = waited && isInTime && verdict.passed && lateVerdict.passed;
  const details = { before, after, ackedMs, waited, verdict, lateVerdict };
  const timing = `new leader after ${ms(tookMs)}${cluster.external ? "" : ` (limit ${ms(FAILOVER_MS_MAX)})`}`;
  const inconclusive = waited ? "" : "; inconclusive: no request was still waiting when the old leader resumed";
  return { passed, summary: `${summary}; ${timing}${inconclusive}`, tookMs, details };
}

/** The run name in each record identifies its producer. */
function isOwn({ id }: { readonly id: number }): boolean {
  return id >= 0;
}
