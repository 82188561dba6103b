import type { DiskSnapshot, SimMachine } from "../machine/sim-machine.ts";
import type { ClusterView } from "./cluster-view.ts";
import type { Accident, Outage, Target } from "./fault-plan.ts";
import { damageFolder } from "./folder-damage.ts";
import { fullLeader } from "./full-leader.ts";
import { movedWhilePaused } from "./moved-while-paused.ts";
import type { Knobs } from "./plan.ts";
import { mayWaitForOperator } from "./promises.ts";
import { play, type Script, until } from "./script.ts";
import type { SimWorld } from "./sim-world.ts";
import type { Workload } from "./workload.ts";

/** As long as a node may take to stop in order, and more. */
const STOP_MS_MAX = 20_000;
/** How long may be waited for a moment at which nobody asks for another ISR. */
const CALM_MS_MAX = 1000;
/** Until somebody has read why a node refuses to start, and has given it an empty folder. */
const OPERATOR_MS = 1000;

type Damage = Extract<Accident, { kind: "damageFolder" }>;
type Restoration = Extract<Accident, { kind: "restoreFolder" }>;
type Losses = Extract<Accident, { kind: "loseDisks" }>;

/** What people do to data folders, one accident at a time. What only one node holds is spared. */
export class Accidents {
  readonly #world: SimWorld;
  readonly #view: ClusterView;
  readonly #workload: Workload;
  readonly #knobs: Knobs;
  /** Nodes that have lost something, and were not seen whole since. */
  readonly #hit = new Set<number>();
  #isUnderWay = false;
  #awaitsOperator = false;

  constructor(options: { world: SimWorld; view: ClusterView; workload: Workload; knobs: Knobs }) {
    const { world, view } = options;
    this.#world = world;
    this.#view = view;
    this.#workload = options.workload;
    this.#knobs = options.knobs;
    world.onGaveUp = (node) => this.#gaveUp(node);
  }

  /** An accident takes its course. It is not cut short. */
  get isUnderWay(): boolean {
    return this.#isUnderWay;
  }

  /** Whether all is as if nothing had happened. */
  isMended(): boolean {
    if (this.#isUnderWay) return false;
    if (this.#hit.size > 0 && this.#view.whyNotWhole() === null) {
      this.#hit.clear();
      this.#awaitsOperator = false;
    }
    return this.#hit.size === 0;
  }

  /** Most voters have lost their disks: the others are right to wait until somebody says what counts. */
  get awaitsOperator(): boolean {
    return this.#awaitsOperator;
  }

  /** Nodes that hold all that they ever held. */
  get intactNodes(): number[] {
    return this.#world.cluster.ids.filter((id) => !this.#hit.has(id));
  }

  /** Returns whether it happens: where nobody fits, it does not. */
  begin(accident: Accident): boolean {
    const script = this.#scriptOf(accident);
    if (script === null) return false;
    this.#isUnderWay = true;
    play(this.#world.queue, script, () => {
      this.#isUnderWay = false;
    });
    return true;
  }

  #scriptOf(accident: Accident): Script | null {
    if (accident.kind === "movedWhilePaused") {
      return movedWhilePaused({ world: this.#world, view: this.#view, workload: this.#workload }, accident);
    }
    if (accident.kind === "loseDisks") {
      const nodes = new Set(accident.targets.map((target) => this.#view.find(target)).filter((node) => node !== null));
      return nodes.size === 0 ? null : this.#loseDisks([...nodes], accident);
    }
    const node = this.#view.find(accident.kind === "fullLeader" ? `leaderOf${accident.partition}` : accident.target);
    if (node === null) return null;
    const machine = this.#world.cluster.machine(node);
    if (accident.kind === "restoreFolder") return this.#restore(machine, accident);
    if (accident.kind === "damageFolder") return this.#damage(machine, accident);
    return fullLeader({ machine, workload: this.#workload, knobs: this.#knobs }, accident);
  }

  *#loseDisks(nodes: readonly number[], { everyMs, downMs }: Losses): Script {
    for (const node of nodes) {
      const machine = this.#world.cluster.machine(node);
      if (yield* until(() => this.#maySpare(node), CALM_MS_MAX)) {
        machine.hold();
        this.#replaceDisk(machine);
        this.#world.queue.after(downMs, () => letRun([machine]));
      }
      yield everyMs;
    }
    yield downMs;
  }

  *#restore(machine: SimMachine, accident: Restoration): Script {
    const isStopped = accident.copied === "stopped";
    if (isStopped) yield* this.#stop([machine], "terminate");
    const copy = machine.takeSnapshot();
    if (isStopped) {
      letRun([machine]);
      // Who has not heard of the node since cannot know that its copy is old.
      yield* until(() => this.#isKnown(machine.id), STOP_MS_MAX);
    }
    yield* this.#outage(machine, accident, (random) => {
      machine.tamper((disk) => {
        disk.rollBackTo(copy.disk);
        // Of what was written and not synced, a snapshot of a volume has what a power cut would have left.
        disk.restart(random.seed(), isStopped ? "everything" : undefined);
      });
      return "the folder is put back";
    });
  }

  /** Whether all nodes know the present process of this one. */
  #isKnown(node: number): boolean {
    const { cluster } = this.#world;
    if (!cluster.readyNodes.includes(node)) return false;
    const epochs = cluster.ids.map((id) => cluster.inspect(id)?.metadata.image.nodes.get(node)?.nodeEpoch);
    return new Set(epochs).size === 1;
  }

  *#damage(machine: SimMachine, accident: Damage): Script {
    const before: DiskSnapshot = machine.takeSnapshot();
    yield* this.#outage(machine, accident, (random) => {
      let done: string | null = null;
      machine.tamper((disk) => {
        done = damageFolder(disk, { ...accident, before: before.disk, random });
      });
      return done;
    });
  }

  /** Nodes stop, something happens to the folder of one of them, and they come back. */
  *#outage(
    machine: SimMachine,
    { away, ageMs, end, all, aheadMs }: Outage,
    accident: (random: ReturnType<SimWorld["streams"]["stream"]>) => string | null,
  ): Script {
    const { cluster, streams, invariants } = this.#world;
    const absent = this.#leave(away, machine);
    yield ageMs;
    const others = all ? cluster.machines.filter((other) => other !== machine) : [];
    // With one in-sync replica enough, the last one that stops is the only one that may lead.
    const isOneEnough = this.#knobs.minInsyncReplicas === 1;
    if (isOneEnough) yield* this.#stop([machine], end);
    const wasCalm = yield* this.#stop([machine, ...others], end);
    const spared = (isOneEnough && !wasCalm) || !this.#hasCopies([machine.id]);
    const done = spared ? null : accident(streams.stream("accidents"));
    this.#tell(machine.id, done ?? (spared ? "spared, as the only one that is in sync" : "nothing to damage"));
    if (done !== null) {
      this.#hit.add(machine.id);
      invariants.folderChanged(machine.id);
    }
    letRun([machine, ...absent]);
    if (all) yield aheadMs;
    letRun(cluster.machines);
  }

  #leave(away: Target | null, machine: SimMachine): SimMachine[] {
    const node = away === null ? null : this.#view.find(away);
    if (node === null || node === machine.id) return [];
    const absent = this.#world.cluster.machine(node);
    absent.hold();
    absent.kill();
    return [absent];
  }

  /** Nobody starts them until they are let run. Returns whether nobody was asking for another ISR, which would be decided later. */
  *#stop(machines: readonly SimMachine[], end: Outage["end"]): Script<boolean> {
    const isCalm = yield* until(() => !this.#view.isAsking, CALM_MS_MAX);
    for (const machine of machines) machine.hold();
    for (const machine of machines) {
      if (end === "terminate") machine.terminate();
      else if (end === "kill") machine.kill();
      else machine.powerCut();
    }
    yield* until(() => machines.every(({ isUp }) => !isUp), STOP_MS_MAX);
    for (const machine of machines) machine.kill();
    return isCalm;
  }

  #maySpare(node: number): boolean {
    const { cluster } = this.#world;
    const lost = [...this.#hit, node];
    const committed = (id: number) => cluster.inspect(id)?.loop.basicStatus().commit ?? -1;
    const all = Math.max(...cluster.ids.map(committed));
    const hasMetadata = cluster.ids.some((id) => !lost.includes(id) && committed(id) === all);
    return hasMetadata && !this.#view.isAsking && this.#hasCopies(lost);
  }

  /** Whether every partition has a replica elsewhere that holds all that is committed, and may lead. */
  #hasCopies(lost: readonly number[]): boolean {
    const image = this.#world.invariants.newestImage;
    const partitions = [...(image?.topics.values() ?? [])].flatMap((topic) => topic.partitions);
    return partitions.every(({ isr, elr = [], failed = [] }) =>
      [...isr, ...elr].some((node) => !lost.includes(node) && !failed.includes(node)),
    );
  }

  #replaceDisk(machine: SimMachine): void {
    const { invariants, cluster } = this.#world;
    this.#hit.add(machine.id);
    const voters = cluster.ids;
    const intact = voters.filter((voter) => !this.#hit.has(voter));
    if (mayWaitForOperator({ voters: voters.length, intact: intact.length })) this.#awaitsOperator = true;
    invariants.diskReplaced(machine.id);
    machine.wipe();
    this.#tell(machine.id, "an empty disk");
  }

  /** A node that does not start with what is left of its folder says so, and somebody gives it an empty one. */
  #gaveUp(node: number): void {
    if (!this.#hit.has(node)) return;
    const machine = this.#world.cluster.machine(node);
    machine.hold();
    this.#world.queue.after(OPERATOR_MS, () => {
      this.#replaceDisk(machine);
      letRun([machine]);
    });
  }

  #tell(node: number, what: string): void {
    this.#world.trace.event(node, "accident", 0, 0, () => what);
    this.#world.recorder?.accident(node, what);
  }
}

function letRun(machines: readonly SimMachine[]): void {
  for (const machine of machines) {
    machine.release();
    machine.start();
  }
}
