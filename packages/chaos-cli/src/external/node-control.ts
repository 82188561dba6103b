import { setTimeout as sleep } from "node:timers/promises";
import type { Connection } from "@chronik/client";
import { formatAddress } from "@chronik/common";
import { apiVersions } from "@chronik/kafka-protocol";
import type { Address, ClusterAccess } from "../address.ts";
import { openConnection } from "../brokers.ts";
import { SetupError } from "../failure.ts";
import type { NodeCommand } from "../scenario/scenario.ts";
import { waitFor } from "../wait-for.ts";
import { type Commands, UNDO } from "./cluster-file.ts";
import { formatCommand } from "./command-template.ts";
import { type CommandOptions, CommandTimeoutError, runCommand } from "./run-command.ts";

export type FaultCommand = keyof typeof UNDO;
export type UndoCommand = (typeof UNDO)[FaultCommand];

/** A node that takes longer to respond to ApiVersions counts as suspended. */
const SILENCE_MS = 1000;
/** A killed or stopped node whose connections stay open must be silent this long, to tell that from a stall. */
const DEATH_MS = 10_000;
/**
 * How long a node is watched after its command has failed, or while other nodes are suspended. Any longer wait is
 * announced after this time.
 */
const EFFECT_MS_MAX = 15_000;
const POLL_MS = 50;

export interface NodeControlOptions extends CommandOptions {
  readonly nodeId: number;
  /** Only those that the operator has agreed to. */
  readonly commands: Commands;
  readonly access: ClusterAccess;
  readonly print: (line: string) => void;
  readonly isAnyNodeSuspended: () => boolean;
  /** Once it is aborted, only {@link NodeControl.repair} runs commands. */
  readonly signal: AbortSignal;
}

/** Runs the commands of one node, one at a time, and remembers what must be undone. */
export class NodeControl {
  readonly #options: NodeControlOptions;
  /** A fault is entered before its command runs, because a command that fails may still have had its effect. */
  readonly #pending = new Set<UndoCommand>();
  /** The latest fault, until the node has been seen to recover from it. An undo can succeed without any effect. */
  fault: FaultCommand | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  /** Set if a command has failed in a way that leaves its effect possible, and the node still responded. */
  mayStillFail = false;
  /** A connection to a process that still responded after its kill or stop command. */
  #survivor: Connection | undefined;

  constructor(options: NodeControlOptions) {
    this.#options = options;
  }

  /** The commands that have yet to succeed to undo the node's faults. */
  get pending(): UndoCommand[] {
    return [...this.#pending];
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
        this.fault = fault;
        let hasDied = false;
        if (probe && fault === "kill") {
          probe.onClose = ({ code }) => {
            hasDied = code === "UNREACHABLE";
            if (hasDied) report(performance.now());
          };
        }
        const failure = await this.#run(fault);
        const exitedMs = performance.now();
        // After a failure too: a node that dies only later must not be started before that.
        const onSilence = () => !failure && report(exitedMs);
        // A clean shutdown may wait for the suspended nodes, and the cluster is unavailable until they are resumed.
        const isUrgent = failure !== undefined || (fault === "kill" && this.#options.isAnyNodeSuspended());
        const waitMs = Math.min(this.#options.timeoutMs, isUrgent ? EFFECT_MS_MAX : Number.POSITIVE_INFINITY);
        const isDown = probe === undefined || (await this.#awaitSilence(probe, { fault, waitMs, onSilence }));
        if (!isDown && UNDO[fault] === "start") this.#survivor = probe;
        this.mayStillFail ||=
          !isDown && (failure?.cause instanceof CommandTimeoutError || (!!failure && fault === "stop"));
        // `kubectl exec` and `systemctl kill` can fail because the kill has worked.
        if (failure && hasDied) this.#options.print(`warning: the node died, but ${failure.message}`);
        else if (failure) throw isDown ? failure : this.#withPidAdvice(fault, failure);
        if (!isDown) throw this.#noEffect(fault, address, waitMs);
        report(exitedMs);
      } finally {
        isReported = true;
        if (probe !== this.#survivor) probe?.close();
      }
    });
  }

  /**
   * Decides whether a process that has survived its kill or stop command needs a start, by watching it for this long.
   * If it were started while it shuts down, the new process would fail, and the old one would pass for it.
   */
  async settle(waitMs: number): Promise<void> {
    const probe = this.#survivor;
    if (probe === undefined) return;
    this.#survivor = undefined;
    const isDown = await this.#awaitSilence(probe, { fault: this.fault!, waitMs, onSilence() {} });
    probe.close();
    if (isDown) {
      this.mayStillFail = false;
    } else {
      this.#pending.delete("start");
      this.fault = undefined;
    }
  }

  undo(command: UndoCommand): Promise<void> {
    return this.#inTurn(async () => {
      const failure = await this.repair(command);
      if (failure) throw failure;
    });
  }

  /** Runs a command that brings the node back, if it has that command, even after the run has ended. */
  async repair(command: UndoCommand): Promise<Error | undefined> {
    const failure = this.#options.commands[command] && (await this.#run(command));
    if (!failure) this.#pending.delete(command);
    return failure;
  }

  /** Resolves when no command is running. */
  async idle(): Promise<void> {
    await this.#queue;
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(() => {
      this.#options.signal.throwIfAborted();
      return work();
    });
    this.#queue = Promise.allSettled([done]);
    return done;
  }

  /** Returns the command's failure, if any. */
  #run(name: NodeCommand): Promise<Error | undefined> {
    const { nodeId, commands } = this.#options;
    // A `start` that does not exit may be the broker itself, or its parent.
    return runCommand(commands[name]!, { ...this.#options, survivesTimeout: name === "start" }).then(
      () => undefined,
      (cause: Error) => new SetupError(`the ${name} command of node ${nodeId} failed: ${cause.message}`, { cause }),
    );
  }

  /** The connection ignores the run's signal: a node that is still shutting down must not be started yet. */
  #connect(address: Address): Promise<Connection> {
    const { nodeId, access, timeoutMs, signal } = this.#options;
    const limits = { what: `a connection to node ${nodeId}`, timeoutMs, pollMs: POLL_MS, signal };
    return waitFor(limits, () => openConnection(access, address, new AbortController().signal));
  }

  /**
   * Resolves to whether the node went down. It uses a connection from before the fault, which also reveals a node that
   * its supervisor has already restarted. `onSilence` is called early, so that the confirmation delays no measurement.
   */
  async #awaitSilence(
    probe: Connection,
    { fault, waitMs, onSilence }: { fault: FaultCommand; waitMs: number; onSilence(): void },
  ): Promise<boolean> {
    const { nodeId, print } = this.#options;
    const deadlineMs = performance.now() + waitMs;
    const notice = `node ${nodeId} still responds; waiting up to ${waitMs / 1000} s for its ${fault} command to act`;
    const announcement = setTimeout(() => waitMs > EFFECT_MS_MAX && print(notice), EFFECT_MS_MAX);
    try {
      do {
        const silence = setTimeout(onSilence, SILENCE_MS);
        const options = { versionMax: 0, timeoutMs: fault === "pause" ? SILENCE_MS : DEATH_MS };
        const [response] = await Promise.allSettled([probe.request(apiVersions, {}, options)]);
        clearTimeout(silence);
        if (response.status === "rejected") return true;
        await sleep(POLL_MS);
      } while (performance.now() < deadlineMs);
      return false;
    } finally {
      clearTimeout(announcement);
    }
  }

  #noEffect(fault: FaultCommand, address: Address, waitMs: number): Error {
    const { nodeId, commands } = this.#options;
    const signal = fault === "kill" ? "sends SIGKILL, not SIGTERM, and that it " : "";
    return new SetupError(
      `node ${nodeId} at ${formatAddress(address)} still responds after its ${fault} command and another ` +
        `${waitMs / 1000} s; check that ${formatCommand(commands[fault]!)} ` +
        `${signal}acts on the broker with this node id`,
    );
  }

  /** A repeated start without a guard leaves the id of a failed process, which shows only in the next fault. */
  #withPidAdvice(fault: FaultCommand, error: Error): Error {
    if (!this.#options.commands[fault]!.some((word) => /\bpid\b/i.test(word))) return error;
    const advice = "if its pid file is wrong, make the start command do nothing while the broker is running";
    return new SetupError(`${error.message}; ${advice}`, { cause: error });
  }
}
