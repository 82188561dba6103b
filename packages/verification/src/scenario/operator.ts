import { planRecovery, recoverQuorum } from "@chronik/broker/recovery";
import { rankSurvivors } from "@chronik/raft-core";
import type { SimMachine } from "@chronik/simulator/internal";
import { type SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { Violation } from "../invariants/index.ts";
import { DATA_DIR } from "./bit-rot.ts";

const RULE = "a metadata quorum cannot be recovered";

/**
 * Performs the documented recovery from the loss of most disks: stops the surviving nodes, runs `chronik member
 * recover` on the most up-to-date one, and restarts them all.
 *
 * @throws {Violation} if the recovery is rejected.
 */
export function recoverFrom(survivors: readonly SimMachine[], random: SeededRandom): void {
  for (const machine of survivors) machine.kill();
  const plans = survivors.map(({ id: nodeId, disk }) => {
    const plan = planRecovery({ disk, dataDir: DATA_DIR, nodeId });
    if ("refusal" in plan) throw new Violation(RULE, `node ${nodeId}: ${plan.refusal}`);
    return plan.survivor;
  });
  const [best] = rankSurvivors(plans);
  const machine = survivors.find(({ id }) => id === best?.survivor.id);
  if (machine === undefined) throw new Violation(RULE, "no node is left");
  recover(machine, random);
  for (const each of survivors) each.start();
}

/** Runs the recovery like a separate process that exits once everything is on disk. */
function recover(machine: SimMachine, random: SeededRandom): void {
  const scheduler = new SimScheduler(random);
  const disk = machine.disk.fork(scheduler);
  const { defer, timers } = scheduler;
  const incarnation = Array.from({ length: 32 }, () => random.below(16).toString(16)).join("");
  const outcomes: (Error | null)[] = [];
  const options = { disk, dataDir: DATA_DIR, nodeId: machine.id, incarnation, defer, timers };
  recoverQuorum(options, (error) => outcomes.push(error));
  scheduler.drain();
  if (outcomes[0] !== null)
    throw new Violation(RULE, `node ${machine.id}: ${outcomes[0]?.message ?? "it did not finish"}`);
  machine.rollBackTo({ disk });
}
