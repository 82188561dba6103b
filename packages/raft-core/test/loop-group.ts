import {
  MemoryLog,
  type Message,
  MessageLoop,
  type MessageLoopOptions,
  type NodeId,
  type RaftError,
  type StateMachine,
} from "../src/index.ts";
import { bytesOf } from "./lab.ts";

export const textOf = (bytes: Uint8Array): string => new TextDecoder().decode(bytes);

/** A server whose state is the list of its commands. */
export interface Member {
  readonly loop: MessageLoop;
  readonly log: MemoryLog;
  readonly state: State;
  readonly failures: RaftError[];
  readonly snapshotErrors: RaftError[];
}

export interface State {
  commands: string[];
}

export type MemberOptions = Partial<Omit<MessageLoopOptions, "node" | "log">> & {
  readonly node?: Partial<MessageLoopOptions["node"]>;
  readonly log?: MemoryLog;
};

export function machineOf(state: State): Required<Omit<StateMachine, "prepareSnapshot">> {
  return {
    apply: ({ data }) => void state.commands.push(textOf(data)),
    snapshot: () => bytesOf(JSON.stringify(state.commands)),
    restore: (data) => {
      state.commands = JSON.parse(textOf(data)) as string[];
    },
  };
}

/** A test harness for a few {@link MessageLoop}s. Messages, disks and promises advance only in {@link settle}. */
export class LoopGroup {
  readonly sent: Message[] = [];
  /** Nodes whose writes do not complete. */
  readonly held = new Set<NodeId>();
  readonly #members = new Map<NodeId, Member>();
  readonly #voters: readonly NodeId[];
  #delivered = 0;

  constructor(voters: readonly NodeId[]) {
    this.#voters = voters;
  }

  start(id: NodeId, optionsOf: (state: State) => MemberOptions = () => ({})): Member {
    const state: State = { commands: [] };
    const { node, log = new MemoryLog(), ...options } = optionsOf(state);
    const failures: RaftError[] = [];
    const snapshotErrors: RaftError[] = [];
    const loop = new MessageLoop({
      node: { id, voters: this.#voters.includes(id) ? this.#voters : [], random: { below: () => id - 1 }, ...node },
      log,
      network: { send: (message) => this.sent.push(message) },
      stateMachine: machineOf(state),
      onFailure: (error) => failures.push(error),
      onSnapshotError: (error) => snapshotErrors.push(error),
      ...options,
    });
    const member = { loop, log, state, failures, snapshotErrors };
    this.#members.set(id, member);
    loop.start();
    return member;
  }

  /** Runs until nothing more happens without a tick. */
  async settle(): Promise<void> {
    for (let isIdle = false; !isIdle;) {
      await new Promise(setImmediate);
      isIdle = this.#delivered === this.sent.length;
      for (const message of this.sent.slice(this.#delivered)) {
        this.#delivered++;
        this.#members.get(message.to)?.loop.step(message);
      }
      for (const [id, { log }] of this.#members) {
        if (this.held.has(id) || log.waitingCount === 0) continue;
        isIdle = false;
        log.complete();
      }
    }
  }

  async tick(count = 1): Promise<void> {
    for (let done = 0; done < count; done++) {
      for (const { loop } of this.#members.values()) loop.tick();
      await this.settle();
    }
  }

  async propose({ loop }: Member, ...commands: string[]): Promise<void> {
    const result = loop.propose(commands.map(bytesOf));
    if (!result.ok) throw new Error(`rejected: ${result.reason}`);
    await this.settle();
  }
}

/** Returns a group whose only voter, node 1, leads. */
export async function soleVoter(optionsOf?: (state: State) => MemberOptions): Promise<Member & { group: LoopGroup }> {
  const group = new LoopGroup([1]);
  const member = group.start(1, optionsOf);
  await group.settle();
  return { ...member, group };
}
