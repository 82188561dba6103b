import type { SimMachine } from "@chronik/simulator/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { Producer } from "../client/index.ts";
import { demand } from "../invariants/index.ts";
import type { AccidentContext } from "./accident-context.ts";
import { TOPIC } from "./cluster-view.ts";
import type { Accident } from "./fault-plan.ts";
import { until } from "./until.ts";

type Stall = Extract<Accident, { kind: "stalledNode" }>;

/** Allows for an election, the client's backoff, and one round of reports and probes. */
const FAILOVER_MS = 5000;
/** Allows for a hold period that earlier stalls have doubled, and for a restart. */
const RETURN_MS = 45_000;
/** Duration of a very slow write, in session timeouts. */
const SLOW_FACTOR = 1.5;
const RECORDS = 3;

/** Returns the script of the accident, or null if the cluster has no such victim or too few voters to replace one. */
export function stalledNode(context: AccidentContext, stall: Stall): Task | null {
  const { view, world } = context;
  if (stall.victim === "all") return allStall(context, stall);
  const node = view.find(stall.victim === "controller" ? "raftLeader" : `${stall.victim}Of${stall.partition}`);
  if (node === null || world.cluster.inspect(node)!.voting.quorum.configuration.voters.length < 3) return null;
  return oneStalls(context, world.cluster.machine(node), stall);
}

/** Writes must resume during the stall, the victim must know that it has been replaced, and it must return. */
function* oneStalls(context: AccidentContext, machine: SimMachine, stall: Stall): Task {
  const { view, world, knobs } = context;
  const { id } = machine;
  // A disk that was slow in an earlier fault counts as healthy only after one timeout.
  const boundMs = 3 * knobs.brokerSessionTimeoutMs + FAILOVER_MS;
  const writer = startWriter(context, boundMs);
  const recover = impair(context, machine, stall);
  for (let count = 0; count < RECORDS; count++) {
    const send = writer.send(stall.partition);
    yield* until(() => send.type !== "open", boundMs);
    demand(
      send.type === "ok",
      "a partition is unavailable although healthy replicas are in sync",
      () =>
        `the disk of node ${id} has stalled, and ${TOPIC}-${stall.partition} has accepted no record for ${boundMs} ms`,
    );
  }
  writer.stop();
  const victim = () => world.cluster.inspect(id);
  // A controller without a replica of the partition has had nothing to write.
  if (victim()?.storage.raftLog.pendingWrite || victim()?.storage.wal.pendingWrites().length) {
    const hasResigned = () =>
      world.cluster.node(id)?.diskStall?.isFailedOver === true &&
      view.find("raftLeader") !== id &&
      victim()!
        .services.replicas.all()
        .every(({ leadingEpoch, isr }) => leadingEpoch === undefined || isr.length === 1);
    const isReplaced = yield* until(hasResigned, boundMs);
    demand(isReplaced, "a node with a stalled disk keeps leading", () => `node ${id}, after ${boundMs} ms`);
  }
  if (stall.end === "kill") machine.kill();
  if (stall.end === "terminate") machine.terminate();
  if (stall.end !== "nothing") yield* sleep(knobs.brokerSessionTimeoutMs);
  recover();
  const isBack = () => world.cluster.readyNodes.includes(id) && !stalledNodes(context).includes(id);
  const hasReturned = yield* until(isBack, RETURN_MS);
  demand(hasReturned, "a node does not return after its disk has recovered", () => `node ${id}, after ${RETURN_MS} ms`);
}

/** No node may be recorded as stalled, neither during the stall nor by a proposal that is committed after it. */
function* allStall(context: AccidentContext, stall: Stall): Task {
  const { world, knobs } = context;
  const timeoutMs = knobs.brokerSessionTimeoutMs;
  const writer = startWriter(context, 4 * timeoutMs);
  const recoveries = world.cluster.machines.map((machine) => impair(context, machine, stall));
  writer.send(stall.partition);
  const hasMoved = () => stalledNodes(context).length > 0;
  let isViolated = yield* until(hasMoved, 3 * timeoutMs);
  for (const recover of recoveries) recover();
  // Slow writes that are in flight end up to their whole duration apart, so the last of them is a stall of one disk.
  if (stall.how === "stalled") isViolated ||= yield* until(hasMoved, 2 * timeoutMs);
  writer.stop();
  demand(!isViolated, "partitions move although all disks have stalled", () => `away from ${stalledNodes(context)}`);
}

function startWriter({ workload, knobs }: AccidentContext, deliveryTimeoutMs: number): Producer {
  const options = { topic: TOPIC, partitions: knobs.partitionCount, valueBytes: 0, deliveryTimeoutMs };
  const writer = new Producer({ ...workload.optionsForRole("writer"), ...options });
  writer.start();
  return writer;
}

/** Returns the function that makes the disk healthy again. */
function impair({ knobs }: AccidentContext, { device }: SimMachine, { how }: Stall): () => void {
  if (how === "stalled") device.stall();
  else device.extraMs = SLOW_FACTOR * knobs.brokerSessionTimeoutMs;
  return () => {
    device.extraMs = 0;
    device.unstall();
  };
}

/** The nodes whose disk the newest metadata records as stalled. */
function stalledNodes({ view }: AccidentContext): number[] {
  return [...(view.image?.nodes.values() ?? [])].filter(({ diskStalled }) => diskStalled).map(({ nodeId }) => nodeId);
}
