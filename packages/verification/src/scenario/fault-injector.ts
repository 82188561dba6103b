import { unregisterBroker } from "@chronik/kafka-protocol";
import { hostOf, oneWay, ring, type SimMachine, split, type Way } from "@chronik/simulator/internal";
import type { AccidentContext } from "./accident-context.ts";
import { Accidents } from "./accidents.ts";
import {
  corruptSegment,
  pickIndexCorruption,
  pickJournalCorruption,
  pickRaftCorruption,
  pickSealedCorruption,
  pickSegmentCorruption,
  pickSnapshotCorruption,
} from "./bit-rot.ts";
import type { ClusterView } from "./cluster-view.ts";
import { type Accident, durationOf, type FaultPlan, isAccident, type Target } from "./fault-plan.ts";
import { mayBegin } from "./guarantees.ts";
import { postRequest } from "./operator-request.ts";
import type { SimWorld } from "./sim-world.ts";
import type { Workload } from "./workload.ts";

/** Delay after which a supervisor restarts a process that exited on its own or as a side effect of another fault. */
const RESTART_MS = 700;
/** Up to five initial voters and two joining nodes. */
const NODES_MAX = 7;
/** A scheduled crash in recovery is canceled if it has not happened within this time. */
const RECOVERY_MS = 1000;

/** Starts and ends the faults of a plan. */
export class FaultInjector {
  readonly accidents: Accidents;
  readonly #world: SimWorld;
  readonly #view: ClusterView;
  readonly #workload: Workload;
  /** The function that ends each active fault. */
  readonly #undo = new Map<FaultPlan, () => void>();
  /** Downtime of each node after its process next exits. */
  readonly #downMs = new Map<number, number>();
  /**
   * Nodes whose disk failed in this incarnation. A log that no other replica could replace stays offline until a
   * restart.
   */
  readonly #impaired = new Set<number>();
  #replacing: number | null = null;
  /** Whether a corrupt segment is still in place. It is not replaced until a read detects it. */
  #isCorrupt = () => false;
  /** The node whose metadata log is corrupt, until the cluster is healthy again. */
  #corruptRaftLog: number | null = null;
  #healing = false;
  begun = 0;
  skipped = 0;

  constructor(options: AccidentContext) {
    this.#world = options.world;
    this.#view = options.view;
    this.#workload = options.workload;
    this.#world.onDeath = (node) => this.#died(node);
    this.#world.onForgotten = (node) => {
      if (node === this.#corruptRaftLog) this.#world.invariants.metadataLogLost(node);
    };
    this.accidents = new Accidents(options);
  }

  begin(fault: FaultPlan): void {
    if (this.#healing) return;
    if (this.#isReplaced()) {
      this.#replacing = null;
      this.#corruptRaftLog = null;
    }
    const allowed = mayBegin(fault, {
      isrComplete: this.#view.isStablyHealthy,
      faultsInProgress: this.#undo.size > 0,
      diskBeingReplaced: this.#replacing !== null || !this.accidents.isRecovered(),
    });
    const target = "target" in fault ? this.#view.find(fault.target) : null;
    const undo = allowed ? this.#apply(fault) : null;
    const text = () => `${undo === null ? "skipped: " : ""}${JSON.stringify(fault)}`;
    this.#world.trace.event(0, "fault", this.begun, 0, text);
    if (undo === null) {
      this.skipped++;
      return;
    }
    this.begun++;
    this.#world.recorder?.faultBegan(fault, target);
    const durationMs = durationOf(fault) + (fault.kind === "crashInRecovery" ? RECOVERY_MS : 0);
    if (durationMs === 0) return undo();
    this.#undo.set(fault, undo);
    this.#world.queue.after(durationMs, () => this.#end(fault));
  }

  /** Ends all faults and starts all processes. Processes that may be impaired are restarted. */
  heal(): void {
    this.#healing = true;
    for (const fault of [...this.#undo.keys()]) this.#end(fault);
    this.#world.network.heal();
    for (const machine of this.#world.cluster.machines) {
      machine.resume();
      if (this.#impaired.has(machine.id)) machine.kill();
      disarm(machine);
      machine.start();
    }
    this.#impaired.clear();
  }

  /**
   * Returns whether the replacement is complete. A node with a corrupt disk may appear healthy before the disk is
   * replaced.
   */
  #isReplaced(): boolean {
    const hasDisk = [...this.#undo.keys()].every(({ kind }) => kind !== "rot" && kind !== "raftRot" && kind !== "wipe");
    return this.#replacing !== null && hasDisk && !this.#isCorrupt() && this.#view.whyUnhealthy() === null;
  }

  #end(fault: FaultPlan): void {
    const undo = this.#undo.get(fault);
    if (!this.#undo.delete(fault)) return;
    this.#world.trace.event(0, "fault ends", 0, 0, () => JSON.stringify(fault));
    this.#world.recorder?.faultEnded(fault);
    undo?.();
  }

  /** Applies a fault and returns the function that ends it, or null if the fault is not applicable. */
  #apply(fault: FaultPlan): (() => void) | null {
    if (isAccident(fault)) return this.accidents.begin(fault) ? () => {} : null;
    switch (fault.kind) {
      case "oneWay":
        return this.#oneWay(fault.from, fault.to);
      case "split":
        return this.#split(fault.side);
      case "ring":
        return this.#world.network.block(ring(this.#hosts()));
      case "powerCut":
        return this.#powerCut(fault.targets, fault.durationMs);
      case "join":
        return this.#join();
      case "oddTimestamps":
        this.#workload.recordClock.odd = fault.timestamp;
        return () => {
          this.#workload.recordClock.odd = null;
        };
      default: {
        const node = this.#view.find(fault.target);
        return node === null ? null : this.#hit(this.#world.cluster.machine(node), fault);
      }
    }
  }

  /** Applies a fault to one node. */
  #hit(
    machine: SimMachine,
    fault: Exclude<FaultPlan, { kind: "oneWay" | "split" | "ring" | "powerCut" | "join" | "oddTimestamps" } | Accident>,
  ): (() => void) | null {
    const { id } = machine;
    const nothing = () => {};
    switch (fault.kind) {
      case "kill":
        return this.#down(machine, fault.durationMs, () => machine.kill());
      case "terminate":
        this.#downMs.set(id, fault.durationMs);
        machine.terminate();
        return nothing;
      case "crashAtEffect":
        this.#downMs.set(id, fault.durationMs);
        machine.crashAtEffect(fault.effects, fault.power ? "powerCut" : "killed");
        return () => disarm(machine);
      case "crashInRecovery":
        this.#down(machine, fault.durationMs, () => machine.kill());
        machine.crashNextProcessAtEffect(fault.effects, fault.power ? "powerCut" : "killed");
        return () => {
          disarm(machine);
          machine.start();
        };
      case "restartLoop":
        return this.#restartLoop(machine, fault);
      case "pause":
        machine.pause();
        return () => machine.resume();
      case "wipe":
        this.#replacing = id;
        this.#world.invariants.diskReplaced(id);
        return this.#down(machine, fault.durationMs, () => machine.wipe());
      case "rot":
        return this.#rot(machine);
      case "raftRot":
        return this.#rotRaftLog(machine, fault.part);
      case "segmentRot":
        return this.#rotSegment(machine, fault.live === true);
      case "indexRot":
        return this.#rotIndex(machine);
      case "diskError":
      case "diskFull":
      case "slowDisk":
      case "stalledDisk":
        return this.#hitDisk(machine, fault);
      case "clockSkew": {
        const before = machine.clock.skewPpm;
        machine.clock.skewPpm = fault.ppm;
        return () => {
          machine.clock.skewPpm = before;
        };
      }
      case "leave":
        return this.#leave(id);
      case "clockJump":
        machine.clock.jumpWall(fault.byMs);
        return nothing;
      case "wrongClock":
        return this.#bootWithWrongClock(fault.hitsAll ? this.#world.cluster.machines : [machine], fault);
      default:
        return this.#hitLinks(machine, fault);
    }
  }

  #bootWithWrongClock(machines: Iterable<SimMachine>, fault: Extract<FaultPlan, { kind: "wrongClock" }>): () => void {
    const hit = [...machines];
    for (const machine of hit) {
      this.#down(machine, RESTART_MS, () => machine.kill());
      machine.clock.setWrong(fault.byMs);
    }
    return () => {
      if (fault.isPutRight) for (const machine of hit) machine.clock.setWrong(0);
    };
  }

  #hitDisk(
    machine: SimMachine,
    fault: Extract<FaultPlan, { kind: "diskError" | "diskFull" | "slowDisk" | "stalledDisk" }>,
  ): () => void {
    switch (fault.kind) {
      case "diskError": {
        this.#impaired.add(machine.id);
        const random = this.#world.streams.stream("disk errors");
        const how =
          fault.on === "write" && random.chance(0.5)
            ? { tornAfterBytes: random.below(5000) }
            : fault.on === "datasync" && random.chance(0.5)
              ? { forgets: true as const }
              : {};
        return machine.injectDiskFault({ on: fault.on, code: "EIO", ...how });
      }
      case "diskFull":
        machine.limitFreeBytes(fault.freeBytes, fault);
        return () => machine.limitFreeBytes(Number.POSITIVE_INFINITY);
      case "slowDisk":
        machine.device.extraMs = fault.syncMs;
        return () => {
          machine.device.extraMs = 0;
        };
      case "stalledDisk":
        machine.device.stall();
        return () => machine.device.unstall();
    }
  }

  #hitLinks(
    machine: SimMachine,
    fault: Extract<FaultPlan, { kind: "isolate" | "slowLink" | "reset" | "halfOpen" }>,
  ): () => void {
    const { network, streams } = this.#world;
    const host = hostOf(machine.id);
    const others = this.#hosts().filter((other) => other !== host);
    const clients = "clients" in fault && fault.clients ? this.#workload.hosts : [];
    const ways: Way[] = split([host], [...others, ...clients]);
    switch (fault.kind) {
      case "isolate":
        return network.block(ways);
      case "slowLink":
        return network.impose(ways, { latencyMs: fault.latencyMs, bytesPerMs: fault.bytesPerMs });
      case "reset": {
        const random = streams.stream("resets");
        const skewMsMax = random.pick([0, 5, 500]);
        for (const other of [...others, ...clients]) network.reset(host, other, { skewMsMax });
        return () => {};
      }
      case "halfOpen":
        for (const other of others) network.sever(host, other);
        return () => {};
    }
  }

  #join(): (() => void) | null {
    const { cluster } = this.#world;
    if (cluster.machines.length >= NODES_MAX) return null;
    cluster.add().start();
    return () => {};
  }

  /** Sends the unregister request to any other ready node and ignores the response. */
  #leave(brokerId: number): (() => void) | null {
    const { cluster } = this.#world;
    const via = cluster.readyNodes.find((node) => node !== brokerId);
    if (via === undefined) return null;
    cluster.removalRequested(brokerId);
    postRequest(cluster, via, { api: unregisterBroker, apiVersion: 0, body: { brokerId } });
    return () => {};
  }

  #rot(machine: SimMachine): (() => void) | null {
    const rot = pickJournalCorruption(machine.disk, this.#world.streams.stream("rot"));
    if (rot === null) return null;
    machine.kill();
    machine.rot(rot.path, rot.position, rot.mask);
    machine.start();
    this.#replacing = machine.id;
    return () => {
      this.#world.invariants.diskReplaced(machine.id);
      machine.wipe();
      machine.start();
    };
  }

  /** Flips a bit in the entries if the node has no snapshot. The corruption excuses no fatal error. */
  #rotRaftLog(machine: SimMachine, part: "entries" | "snapshot"): (() => void) | null {
    const { cluster, streams } = this.#world;
    const random = streams.stream("raft rot");
    const snapshot = part === "snapshot" ? cluster.inspect(machine.id)?.storage.raftLog.snapshot()?.data : undefined;
    const inSnapshot = snapshot ? pickSnapshotCorruption(machine.disk, snapshot, random) : null;
    const rot = inSnapshot ?? pickRaftCorruption(machine.disk, random);
    if (rot === null) return null;
    if (inSnapshot !== null) {
      SIMULATION: globalThis.chronikSometimes?.("a bit flips in a snapshot of the metadata log");
    }
    machine.disk.rot(rot.path, rot.position, rot.mask);
    this.#replacing = machine.id;
    this.#corruptRaftLog = machine.id;
    return () => {
      machine.kill();
      machine.start();
    };
  }

  #rotSegment(machine: SimMachine, isLive: boolean): (() => void) | null {
    const random = this.#world.streams.stream("segment rot");
    const rot = (isLive ? pickSealedCorruption : pickSegmentCorruption)(machine.disk, random);
    if (rot === null) return null;
    if (!isLive) machine.kill();
    this.#isCorrupt = corruptSegment(machine.disk, rot, random);
    this.#replacing = machine.id;
    return isLive ? () => {} : () => machine.start();
  }

  #rotIndex(machine: SimMachine): (() => void) | null {
    const rot = pickIndexCorruption(machine.disk, this.#world.streams.stream("index rot"));
    if (rot === null) return null;
    // An index is only a hint, so its corruption excuses no fatal error.
    machine.disk.rot(rot.path, rot.position, rot.mask);
    return () => {};
  }

  #restartLoop(machine: SimMachine, { times, durationMs }: { times: number; durationMs: number }): () => void {
    const periodMs = durationMs / times;
    const kills = Array.from({ length: times }, (_, turn) =>
      this.#world.queue.after(turn * periodMs, () => this.#down(machine, periodMs / 2, () => machine.kill())),
    );
    return () => {
      for (const kill of kills) kill.cancel();
    };
  }

  /** Stops the process and restarts it after `durationMs`. */
  #down(machine: SimMachine, durationMs: number, end: () => void): () => void {
    if (machine.isUp) this.#downMs.set(machine.id, durationMs);
    end();
    return () => machine.start();
  }

  #died(node: number): void {
    const downMs = this.#downMs.get(node) ?? RESTART_MS;
    this.#downMs.delete(node);
    this.#impaired.delete(node);
    this.#world.queue.after(downMs, () => {
      if (!this.#world.cluster.isRetired(node)) this.#world.cluster.machine(node).start();
    });
  }

  #powerCut(targets: readonly Target[] | "all", durationMs: number): (() => void) | null {
    const { cluster } = this.#world;
    const machines = (targets === "all" ? cluster.ids : this.#view.findAll(targets)).map((id) => cluster.machine(id));
    if (machines.length === 0) return null;
    const restarts = machines.map((machine) => this.#down(machine, durationMs, () => machine.powerCut()));
    return () => {
      for (const restart of restarts) restart();
    };
  }

  #oneWay(from: Target, to: Target): (() => void) | null {
    const [one, other] = this.#view.findAll([from, to]);
    if (one === undefined || other === undefined) return null;
    return this.#world.network.block(oneWay([hostOf(one)], [hostOf(other)]));
  }

  #split(targets: readonly Target[]): (() => void) | null {
    const side = this.#view.findAll(targets).map(hostOf);
    const others = this.#hosts().filter((host) => !side.includes(host));
    if (side.length === 0 || others.length === 0) return null;
    return this.#world.network.block(split(side, others));
  }

  #hosts(): string[] {
    return this.#world.cluster.ids.map(hostOf);
  }
}

/** Cancels the scheduled crashes of the current and the next incarnation. */
function disarm(machine: SimMachine): void {
  machine.crashNextProcessAtEffect(Number.POSITIVE_INFINITY, "killed");
  machine.crashAtEffect(Number.POSITIVE_INFINITY, "killed");
}
