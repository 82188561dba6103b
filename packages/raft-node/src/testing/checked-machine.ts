import { isRejection, messageOf, RaftNodeError } from "../errors.ts";
import { type ApplyContext, captureState, isThenable, type StateMachine } from "../machine.ts";
import { iterableOf } from "../snapshots/file-snapshot-store.ts";
import { sleep } from "../timing.ts";
import { decodeValue, type Encoded, encodeValue } from "../values.ts";

const SNAPSHOT_DELAY_MS = 20;

export interface CheckedMachineOptions {
  readonly version: number;
  /** The index of the command after which the state is saved and restored, or 0. */
  readonly reloadIndex: number;
  /** Whether the node is writing a snapshot, whose capture might not survive a restore. */
  readonly isWritingSnapshot: () => boolean;
  readonly onFailure: (error: RaftNodeError) => void;
}

/**
 * Wraps a state machine so that even a small test shows a faulty `snapshot` or `restore`.
 *
 * - The writing of a captured state is delayed, as that of a large state is. Commands are applied meanwhile, which
 *   shows a capture that they modify.
 * - A restarted node replays its log, and so rebuilds a state that its snapshots would lose. Once it has caught up, its
 *   state therefore passes through `snapshot` and `restore`.
 */
export function checkedMachine(machine: StateMachine, options: CheckedMachineOptions): StateMachine {
  const delay = (state: unknown): unknown =>
    typeof state === "function" ? () => sleep(SNAPSHOT_DELAY_MS).then(() => state()) : state;
  const applyAndReload = async (command: unknown, context: ApplyContext): Promise<unknown> => {
    try {
      const result = await machine.apply(command, context);
      await reload(machine, context, options);
      return result;
    } catch (error) {
      if (isRejection(error)) await reload(machine, context, options);
      throw error;
    }
  };
  return {
    apply: (command, context) =>
      context.index === options.reloadIndex ? applyAndReload(command, context) : machine.apply(command, context),
    restore: (records, context) => machine.restore(records, context),
    ...(machine.digest && { digest: machine.digest.bind(machine) }),
    ...(machine.storedPosition && { storedPosition: machine.storedPosition.bind(machine) }),
    ...(machine.storedResult && { storedResult: machine.storedResult.bind(machine) }),
    snapshot(context) {
      const state = machine.snapshot(context);
      return isThenable(state) ? state.then(delay) : delay(state);
    },
  };
}

async function reload(machine: StateMachine, context: ApplyContext, options: CheckedMachineOptions): Promise<void> {
  const { version: inEffect, position } = context;
  const { version: own, isWritingSnapshot, onFailure } = options;
  while (isWritingSnapshot()) await sleep(1);
  const records: Encoded[] = [];
  let version: number;
  try {
    const captured = captureState(machine, { own, inEffect });
    ({ version } = captured);
    const state: unknown = await captured.state;
    const add = (record: unknown): void => {
      const encoded = encodeValue(record, "a record of the snapshot");
      records.push(typeof encoded === "string" ? encoded : Buffer.from(encoded));
    };
    const iterable = iterableOf(typeof state === "function" ? await state() : state);
    if (Symbol.asyncIterator in iterable) for await (const record of iterable) add(record);
    else for (const record of iterable) add(record);
  } catch (cause) {
    return onFailure(new RaftNodeError("snapshotFailed", `snapshot failed: ${messageOf(cause)}`, { cause }));
  }
  async function* decoded(): AsyncGenerator<unknown> {
    for (const record of records) yield decodeValue(record);
  }
  try {
    await machine.restore(decoded(), { version, position });
  } catch (cause) {
    onFailure(new RaftNodeError("machineFailed", `restore failed: ${messageOf(cause)}`, { cause }));
  }
}
