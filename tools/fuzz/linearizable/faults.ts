/** The faults. Each starts on a healthy cluster, and ends when all members are running again. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { SeededRandom } from "@chronik/testkit";
import type { Clients } from "./clients.ts";
import { type Cluster, ELECTION_TIMEOUT_MS, type Member } from "./cluster.ts";
import type { Context } from "./context.ts";
import { pause } from "./pause.ts";
import { restoreFromBackup } from "./restore.ts";
import type { FaultKind } from "./schedule.ts";
import { rollBackInTime, rollBackTooLate, upgrade } from "./upgrades.ts";

/** The size of the state that makes a snapshot transfer last. */
export const PADDING_BYTES = 16_000_000;
const TRANSFER_ATTEMPTS_MAX = 5;

const FAULTS: Readonly<Record<FaultKind, (context: Context) => Promise<void>>> = {
  "kill leader": (context) => kill(context, [context.leader]),
  "kill follower": (context) => kill(context, [context.follower]),
  "kill all": (context) => kill(context, context.cluster.members),
  "pause leader": ({ leader, random }) => pause(leader.process.pid, pauseMs(random)),
  "pause follower": ({ follower, random }) => pause(follower.process.pid, pauseMs(random)),
  "lose leader's disk": (context) => loseDisk(context, context.leader),
  "lose follower's disk": (context) => loseDisk(context, context.follower),
  "lose a disk, rejoin through seeds": rejoin,
  "lose an SQLite file": loseDatabase,
  "add node": add,
  "remove leader": (context) => remove(context, context.leader),
  "remove follower": (context) => remove(context, context.follower),
  "kill snapshot sender": (context) => killDuringTransfer(context, "sender"),
  "kill snapshot receiver": (context) => killDuringTransfer(context, "receiver"),
  "transfer leadership": transferLeadership,
  upgrade,
  "roll back in time": rollBackInTime,
  "upgrade, roll back too late": rollBackTooLate,
  "restore from a backup": restoreFromBackup,
};

export async function injectFault(
  kind: FaultKind,
  cluster: Cluster,
  clients: Clients,
  random: SeededRandom,
): Promise<void> {
  const leader = await cluster.untilHealthy();
  await FAULTS[kind]({ cluster, clients, random, leader, follower: random.pick(othersOf(cluster, leader)) });
}

function othersOf(cluster: Cluster, member: Member): Member[] {
  return cluster.members.filter((other) => other !== member);
}

/** Most pauses of a leader outlast an election, so that it resumes unaware of its successor. */
function pauseMs(random: SeededRandom): number {
  return random.between(ELECTION_TIMEOUT_MS, 5 * ELECTION_TIMEOUT_MS);
}

async function kill({ cluster, random }: Context, victims: readonly Member[]): Promise<void> {
  await Promise.all(victims.map((victim) => victim.process.kill()));
  await sleep(random.below(2 * ELECTION_TIMEOUT_MS));
  await Promise.all(victims.map((victim) => cluster.restart(victim)));
}

async function loseDisk(context: Context, victim: Member): Promise<void> {
  await context.cluster.destroyDisk(victim);
  await context.cluster.restart(victim);
  await replace(context, victim);
}

async function rejoin({ cluster, random, leader, follower }: Context): Promise<void> {
  const victim = random.pick([leader, follower]);
  await cluster.destroyDisk(victim);
  await cluster.startingWith({ seeds: cluster.addresses }, () => cluster.restart(victim));
}

/** The node keeps its log, and must rebuild the database from that and its snapshot. */
async function loseDatabase({ cluster, random }: Context): Promise<void> {
  const victim = random.pick(cluster.members);
  await victim.process.kill();
  rmSync(join(victim.options.directory, "sqlite"), { recursive: true });
  await cluster.restart(victim);
}

async function transferLeadership({ cluster, random, follower }: Context): Promise<void> {
  const { id } = follower.options;
  await cluster.request(`transferLeadership(${id})`, random, cluster.members, (node) =>
    node.call("transferLeadership", id),
  );
}

async function replace({ cluster, random }: Context, member: Member): Promise<void> {
  const { id } = member.options;
  await cluster.request(`replace(${id})`, random, othersOf(cluster, member), (node) => node.call("replace", id));
}

async function add({ cluster, random }: Context): Promise<void> {
  const member = await cluster.startNewNode();
  const { id, address } = member.options;
  await cluster.request(`add(${id})`, random, othersOf(cluster, member), (node) => node.call("add", { id, address }));
}

async function remove({ cluster, random }: Context, member: Member): Promise<void> {
  const { id } = member.options;
  await cluster.request(`remove(${id})`, random, cluster.members, (node) => node.call("remove", id));
  // Clients keep using the removed node until it closes itself.
  await member.process.call("untilClosed", undefined, 30_000);
  await cluster.discard(member);
}

/** Destroys a follower's disk so that it needs a snapshot, and kills one end of the transfer. */
async function killDuringTransfer(context: Context, victim: "sender" | "receiver"): Promise<void> {
  const { cluster, random, follower } = context;
  for (let attempt = 1; attempt <= TRANSFER_ATTEMPTS_MAX; attempt++) {
    await Promise.all(othersOf(cluster, follower).map((member) => member.process.call("snapshot")));
    await cluster.destroyDisk(follower);
    await cluster.restart(follower);
    const restartVictim = async (): Promise<boolean> => {
      const killed = await armKill(context, victim);
      if (killed === undefined) return false;
      await killed.process.exited;
      await sleep(random.below(2 * ELECTION_TIMEOUT_MS));
      await cluster.restart(killed);
      return true;
    };
    const [wasInProgress] = await Promise.all([restartVictim(), replace(context, follower)]);
    if (wasInProgress) return;
    await cluster.untilHealthy();
  }
  throw new Error(`${TRANSFER_ATTEMPTS_MAX} snapshot transfers finished before the ${victim} could be killed`);
}

/** Returns the member that the follower killed during the transfer, or undefined if the transfer was too fast. */
async function armKill({ cluster, random, follower }: Context, victim: "sender" | "receiver") {
  const receiver = follower.process;
  const pids = Object.fromEntries(cluster.members.map(({ options, process }) => [options.id, process.pid]));
  const window = { bytesMin: random.between(1, PADDING_BYTES / 4), bytesMax: PADDING_BYTES / 2 };
  try {
    const sender = await receiver.call("killDuringTransfer", { victim, pids, ...window }, 60_000);
    return cluster.members.find((member) => member.options.id === sender);
  } catch (error) {
    if (victim === "receiver" && !receiver.isRunning && (await receiver.exited) === "SIGKILL") return follower;
    throw error;
  }
}
