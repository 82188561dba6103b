import { setTimeout as sleep } from "node:timers/promises";
import type { Connection } from "@chronik/client";
import { formatAddress } from "@chronik/common";
import { apiVersions } from "@chronik/kafka-protocol";
import type { Address, ClusterAccess } from "../address.ts";
import { openConnection } from "../brokers.ts";
import type { NodeCommand } from "../scenario/scenario.ts";
import { waitFor } from "../wait-for.ts";
import { type Commands, UNDO } from "./cluster-file.ts";
import { formatCommand } from "./command-template.ts";
import { type CommandOptions, runCommand } from "./run-command.ts";

export type FaultCommand = keyof typeof UNDO;
export type UndoCommand = (typeof UNDO)[FaultCommand];

/** A node that takes longer to respond to ApiVersions counts as suspended. */
const SILENCE_MS = 1000;
/** How long a node may still respond after the command that kills or suspends it has exited. */
const EFFECT_MS_MAX = 15_000;
const POLL_MS = 50;
const RESTORE_ATTEMPTS = 3;
const RESTORE_PAUSE_MS = 2000;

export interface NodeControlOptions extends CommandOptions {
  readonly nodeId: number;
  readonly commands: Commands;
  readonly access: ClusterAccess;
  /** Once it is aborted, only {@link NodeControl.restore} runs commands. */
  readonly signal: AbortSignal;
}

/** Runs the commands of one node, one at a time, and remembers what must be undone. */
export class NodeControl {
  readonly #options: NodeControlOptions;
  /** A fault is entered before its command runs, because a command that fails may still have had its effect. */
  readonly #pending = new Set<UndoCommand>();
  #queue: Promise<unknown> = Promise.resolve();

  constructor(options: NodeControlOptions) {
    this.#options = options;
  }

  get hasFault(): boolean {
    return this.#pending.size > 0;
  }

  /**
   * Runs the command, and confirms that the node has stopped responding. Otherwise a command that does nothing, or that
   * selects the wrong node, would let every scenario pass.
   *
   * @param onEffect Called once, with the time at which the fault took effect. A killed node's connections close at
   * once, which can be long before the command exits.
   */
  inject(fault: FaultCommand, address: Address, onEffect: (atMs: number) => void): Promise<void> {
    return this.#inTurn(async () => {
      // A node that is cut off from its peers may still respond to clients.
      const probe = fault === "disconnect" ? undefined : await this.#connect(address);
      let isReported = false;
      const report = (atMs: number) => {
        if (!isReported) onEffect(atMs);
        isReported = true;
      };
      try {
        this.#options.signal.throwIfAborted();
        this.#pending.add(UNDO[fault]);
        if (probe && fault === "kill") {
          probe.onClose = ({ code }) => code === "UNREACHABLE" && report(performance.now());
        }
        await this.#run(fault);
        const exitedMs = performance.now();
        if (probe) await this.#awaitSilence(fault, probe, address);
        report(exitedMs);
      } finally {
        isReported = true;
        probe?.close();
      }
    });
  }

  undo(command: UndoCommand): Promise<void> {
    return this.#inTurn(async () => {
      await this.#run(command);
      this.#pending.delete(command);
    });
  }

  /** Resolves when no command is running. */
  async idle(): Promise<void> {
    await this.#queue;
  }

  /** Undoes every fault. Returns the failure of each command that did not succeed in three attempts. */
  async restore(print: (line: string) => void): Promise<Map<UndoCommand, string>> {
    await this.idle();
    const failures = new Map<UndoCommand, string>();
    for (const command of this.#pending) {
      print(`restoring node ${this.#options.nodeId}: ${formatCommand(this.#options.commands[command]!)}`);
      for (let attempt = 1; attempt <= RESTORE_ATTEMPTS; attempt++) {
        if (attempt > 1) await sleep(RESTORE_PAUSE_MS);
        try {
          await this.#run(command);
          failures.delete(command);
          break;
        } catch (error) {
          failures.set(command, (error as Error).message);
        }
      }
    }
    this.#pending.clear();
    return failures;
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(() => {
      this.#options.signal.throwIfAborted();
      return work();
    });
    this.#queue = Promise.allSettled([done]);
    return done;
  }

  async #run(name: NodeCommand): Promise<void> {
    const { nodeId, commands } = this.#options;
    await runCommand(commands[name]!, this.#options).catch((cause: Error) => {
      throw new Error(`the ${name} command of node ${nodeId} failed: ${cause.message}`, { cause });
    });
  }

  /** The connection ignores the run's signal: a node that is still shutting down must not be started yet. */
  #connect(address: Address): Promise<Connection> {
    const { nodeId, access, signal } = this.#options;
    const limits = { what: `a connection to node ${nodeId}`, timeoutMs: EFFECT_MS_MAX, pollMs: POLL_MS, signal };
    return waitFor(limits, () => openConnection(access, address, new AbortController().signal));
  }

  /** Uses a connection from before the fault, which also reveals a node that its supervisor has already restarted. */
  async #awaitSilence(fault: FaultCommand, probe: Connection, address: Address): Promise<void> {
    const { nodeId, commands, timeoutMs } = this.#options;
    const deadlineMs = performance.now() + (fault === "stop" ? timeoutMs : Math.min(timeoutMs, EFFECT_MS_MAX));
    while (performance.now() < deadlineMs) {
      const request = probe.request(apiVersions, {}, { versionMax: 0, timeoutMs: SILENCE_MS });
      const [response] = await Promise.allSettled([request]);
      if (response.status === "rejected") return;
      await sleep(POLL_MS);
    }
    throw new Error(
      `node ${nodeId} at ${formatAddress(address)} still responds after its ${fault} command; check that ` +
        `${formatCommand(commands[fault]!)} acts on the broker with this node id`,
    );
  }
}
