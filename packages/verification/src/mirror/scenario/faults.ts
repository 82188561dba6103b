import { alterPartitionReassignments, electLeaders, errorCodes } from "@chronik/kafka-protocol";
import { startMirror, stopMirror } from "@chronik/kafka-protocol/internal";
import { hostOf, oneWay, type SimMachine, split, type Way } from "@chronik/simulator/internal";
import type { SeededRandom } from "@chronik/testkit";
import { fork, sleep, type Task } from "@chronik/wal/internal";
import { BROKER_TIMEOUT_MS, reassignBody } from "../../client/request-bodies.ts";
import { until } from "../../scenario/until.ts";
import type { Side } from "../mirror-rig.ts";
import { retry, type TaskClient } from "../task-client.ts";
import { TOPICS } from "./topics.ts";
import { createTopic } from "./workload.ts";
import type { MirrorWorld } from "./world.ts";

const UNCLEAN_ELECTION = 1;

interface Target {
  readonly world: MirrorWorld;
  readonly random: SeededRandom;
  readonly client: TaskClient;
  readonly side: Side;
  readonly machine: SimMachine;
  readonly durationMs: number;
}

/** Each fault ends on its own. The world restarts the nodes that die. */
const FAULTS: Readonly<Record<string, (target: Target) => Task | undefined>> = {
  kill: ({ machine }) => void machine.kill(),
  powerCut: ({ machine }) => void machine.powerCut(),
  restart: ({ machine }) => void machine.terminate(),
  crashAtEffect: ({ machine, random }) => void machine.process?.crashAtEffect(random.between(1, 40), "powerCut"),
  outage({ client }): undefined {
    for (const machine of client.cluster.machines) machine.powerCut();
  },
  *freeze({ machine, durationMs }) {
    machine.pause();
    yield* sleep(durationMs);
    machine.resume();
  },
  *fullDisk({ machine, random, durationMs }) {
    machine.limitFreeBytes(random.below(4096));
    yield* sleep(durationMs);
    machine.limitFreeBytes(Number.POSITIVE_INFINITY);
  },
  /** The other cluster still reaches the node, which may believe that it leads. */
  isolate: (target) => block(target, split([hostOf(target.machine.id)], others(target, target.side))),
  cutOffFromOtherCluster: (target) =>
    block(target, split([hostOf(target.machine.id)], others(target, target.side === "source" ? "target" : "source"))),
  disconnect: (target) =>
    block(target, target.random.pick([split, oneWay])(others(target, "source"), others(target, "target"))),
  *slowLink({ world: { rig }, machine, random, durationMs }) {
    const ways = split([hostOf(machine.id)], [...rig.hosts("source"), ...rig.hosts("target")]);
    const undo = rig.worlds.source.network.impose(ways, { latencyMs: random.between(20, 200) });
    yield* sleep(durationMs);
    undo();
  },
  /** Moves replicas, or only the leadership if the new replicas are the old ones in another order. */
  *reassign({ client, random }) {
    const topic = random.pick(Object.values(TOPICS).filter((name) => name !== TOPICS.lossy));
    const [first] = client.topic(topic)?.partitions ?? [];
    if (first === undefined || first.reassignment !== undefined) return;
    const replicas = random.shuffled(client.cluster.ids).slice(0, first.replicas.length);
    yield* client.control(alterPartitionReassignments, reassignBody(topic, 0, replicas));
    yield* sleep(300);
    yield* client.control(electLeaders, { electionType: 0, topicPartitions: null, timeoutMs: BROKER_TIMEOUT_MS });
  },
};

function others({ world, machine }: Target, side: Side): string[] {
  const hosts = world.rig.hosts(side);
  return hosts.length === 1 ? hosts : hosts.filter((host) => host !== hostOf(machine.id));
}

function* block({ world, durationMs }: Target, ways: readonly Way[]): Task {
  const undo = world.rig.worlds.source.network.block(ways);
  yield* sleep(durationMs);
  undo();
}

/** Injects faults of a few kinds into both clusters until the world is calm, and waits for their ends. */
export function* injectFaults(world: MirrorWorld): Task {
  const random = world.random("faults");
  const kinds = random.shuffled(Object.keys(FAULTS)).slice(0, random.between(2, 6));
  const meanMs = random.pick([700, 1500, 2500]);
  const running: Task[] = [];
  for (yield* sleep(random.below(meanMs)); !world.isCalm; yield* sleep(random.below(2 * meanMs))) {
    const [kind, side] = [random.pick(kinds), random.pick(["source", "target"] as const)];
    const client = world.rig.client(side);
    const node = (random.percent(35) ? client.controller : undefined) ?? random.pick(client.cluster.ids);
    const durationMs = random.between(200, 3500);
    world.note(`${kind} of node ${node}, ${durationMs} ms`);
    const task = FAULTS[kind]!({ world, random, client, side, machine: client.cluster.machine(node), durationMs });
    if (task) running.push(yield* fork(task));
  }
  for (const task of running) yield* task;
}

/** Events of several steps, each of which occurs at most once in a run, before the promotion. */
export const INCIDENTS: readonly ((world: MirrorWorld, random: SeededRandom) => Task)[] = [
  function* loseRecords(world, random) {
    const client = world.rig.client("source");
    const state = () => client.topic(TOPICS.lossy)?.partitions[0];
    const { leader, isr = [] } = state() ?? {};
    if (isr.length < 2 || !isr.includes(leader!)) return;
    const [first, second] = [isr.find((id) => id !== leader)!, leader!].map((id) => client.cluster.machine(id));
    first!.killAndHold();
    yield* sleep(random.between(1500, 3000));
    second!.killAndHold();
    first!.releaseAndStart();
    const topicPartitions = [{ topic: TOPICS.lossy, partitions: [0] }];
    yield* retry(function* () {
      yield* client.control(electLeaders, {
        electionType: UNCLEAN_ELECTION,
        topicPartitions,
        timeoutMs: BROKER_TIMEOUT_MS,
      });
      return (yield* until(() => state()?.leader === first!.id, 200)) || undefined;
    });
    second!.releaseAndStart();
  },
  function* deleteTopic(world, random) {
    const client = world.rig.client("source");
    yield* retry(function* () {
      const error = yield* client.deleteTopic(TOPICS.temporary);
      return error === errorCodes.NONE || error === errorCodes.UNKNOWN_TOPIC_OR_PARTITION || undefined;
    });
    if (random.percent(60)) yield* createTopic(client, { name: TOPICS.temporary });
  },
  function* pauseMirror(world, random) {
    const client = world.rig.client("target", 10_000);
    yield* retry(function* () {
      return (yield* client.control(stopMirror, {}))?.errorCode === errorCodes.NONE || undefined;
    });
    yield* sleep(random.below(3000));
    yield* retry(function* () {
      return (yield* client.control(startMirror, {}))?.isStarted || undefined;
    });
  },
];
