import { hostOf } from "../cluster/addresses.ts";
import { split } from "../network/partitions.ts";
import type { Fault } from "./fault-plan.ts";
import type { FaultPoints, Supervisor } from "./supervisor.ts";
import { NODES, type World } from "./world.ts";

/** A fault that waits for a side effect of its process. */
interface ArmedFault {
  readonly fault: Extract<Fault, { effects: number }>;
  effectsLeft: number;
}

/** Executes a fault plan. A fault is skipped if its target is down, or if it waits for a side effect that never comes. */
export class FaultInjector implements FaultPoints {
  /** The faults that have begun, in that order. */
  readonly begun: Fault[] = [];
  readonly #world: World;
  readonly #armed = new Set<ArmedFault>();
  #supervisors: readonly Supervisor[] = [];
  #endMs = 0;

  constructor(world: World) {
    this.#world = world;
  }

  /** The time at which the last of the faults that have begun ends. */
  get endMs(): number {
    return this.#endMs;
  }

  start(plan: readonly Fault[], supervisors: readonly Supervisor[]): void {
    this.#supervisors = supervisors;
    for (const fault of plan) {
      this.#world.loop.queue.after(fault.atMs, () => {
        if ("effects" in fault && fault.effects > 0) this.#armed.add({ fault, effectsLeft: fault.effects });
        else this.#inject(fault);
      });
    }
  }

  onEffect({ name }: Supervisor): void {
    for (const fault of this.#due(name, false)) this.#inject(fault);
  }

  losesResponse({ name }: Supervisor): boolean {
    const due = this.#due(name, true);
    for (const fault of due) this.#begin(fault, () => {});
    return due.length > 0;
  }

  /** Counts a side effect or a response, and returns the faults that have waited for it. */
  #due(process: string, isResponse: boolean): Fault[] {
    const due: Fault[] = [];
    for (const armed of this.#armed) {
      const { fault } = armed;
      if (fault.process !== process || (fault.kind === "lostResponses") !== isResponse) continue;
      if (--armed.effectsLeft > 0) continue;
      this.#armed.delete(armed);
      due.push(fault);
    }
    return due;
  }

  #inject(fault: Fault): void {
    const { cluster, network } = this.#world;
    if (fault.kind === "brokerCrashes") {
      const machine = cluster.machine(fault.node);
      if (!machine.isUp) return;
      this.#begin(fault, () => machine.start());
      if (fault.losesPower) machine.powerCut();
      else machine.kill();
    } else if (fault.kind === "networkPartitions") {
      const [host, others] = this.#sidesOf(fault);
      this.#begin(fault, network.block(split([host], others)));
    } else {
      const supervisor = this.#supervisors.find(({ name }) => name === fault.process)!;
      const { process } = supervisor;
      if (process === null) return;
      if (fault.kind === "processCrashes") {
        this.#begin(fault, () => supervisor.start());
        supervisor.kill();
      } else if (!process.isPaused) {
        this.#begin(fault, () => process.resume());
        process.pause();
      }
    }
  }

  #sidesOf(fault: Extract<Fault, { kind: "networkPartitions" }>): [string, string[]] {
    if ("process" in fault) return [fault.process, fault.nodes.map(hostOf)];
    const brokers = NODES.filter((node) => node !== fault.node).map(hostOf);
    return [hostOf(fault.node), [...brokers, ...this.#supervisors.map(({ name }) => name)]];
  }

  #begin(fault: Fault, end: () => void): void {
    const { journal, loop, nowMs } = this.#world;
    this.begun.push(fault);
    this.#endMs = Math.max(this.#endMs, nowMs + fault.durationMs);
    journal.add({ kind: "fault", fault, phase: "begins" });
    loop.queue.after(fault.durationMs, () => {
      journal.add({ kind: "fault", fault, phase: "ends" });
      end();
    });
  }
}
