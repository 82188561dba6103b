/**
 * Decides whether a state machine on disk can continue from what it has stored.
 *
 * A position is a command's index, after the id of the restore that the state descends from. The directory records that
 * id only once the restore has finished. A state that was half restored, was copied from another node, or belongs to an
 * earlier group therefore has another id, and is replaced.
 */
import { show } from "./checks.ts";
import { messageOf, RaftNodeError } from "./errors.ts";
import type { StateMachine } from "./machine.ts";
import type { Storage } from "./ports.ts";

export class StoredState {
  /** The index of the last command that the state machine had when the node started, or -1 if it is not used. */
  index = -1;
  readonly #machine: StateMachine;
  readonly #storage: Storage;
  #restoreId: string | undefined;
  #restores = 0;

  constructor(machine: StateMachine, storage: Storage) {
    this.#machine = machine;
    this.#storage = storage;
  }

  positionOf(index: number): string {
    return `${this.#restoreId}:${index}`;
  }

  /** Whether the state machine already has the commands up to an index. */
  async covers(index: number): Promise<boolean> {
    if (this.#restoreId === undefined) await this.#load();
    return index <= this.index;
  }

  /** Runs a restore, during which the state machine's position is not to be trusted. */
  async replace(restore: () => Promise<void>): Promise<void> {
    const storage = this.#storage;
    this.index = -1;
    this.#restoreId = `${storage.storageId}.${storage.session}.${++this.#restores}`;
    if (storage.notes.restoreId !== undefined) this.#record(undefined);
    await restore();
    if (this.#machine.storedPosition !== undefined) this.#record(this.#restoreId);
  }

  /** Returns the error for a state that has more commands than the group. */
  aheadOfLog(): RaftNodeError {
    const { location } = this.#storage;
    const problem = `the state machine has stored command ${this.index}, which the log in ${location} never had`;
    const advice = "Import that state into a new group, or delete it to accept its loss";
    return new RaftNodeError("stateLost", `${problem}, so the directory is an older copy. ${advice}`);
  }

  /** Returns the state machine's position, or the empty string. */
  async readPosition(): Promise<string> {
    try {
      const position: unknown = (await this.#machine.storedPosition?.()) ?? "";
      if (typeof position === "string") return position;
      throw new TypeError(`it returned ${show(position)}, not a context's position`);
    } catch (cause) {
      throw new RaftNodeError("machineFailed", `storedPosition failed: ${messageOf(cause)}`, { cause });
    }
  }

  async #load(): Promise<void> {
    const { restoreId, divergence } = this.#storage.notes;
    if (restoreId === undefined || divergence !== undefined) return;
    const [, id, index] = /^(.+):(\d+)$/.exec(await this.readPosition()) ?? [];
    if (id !== restoreId) return;
    this.#restoreId = restoreId;
    this.index = Number(index);
  }

  #record(restoreId: string | undefined): void {
    try {
      this.#storage.setNotes({ ...this.#storage.notes, restoreId });
    } catch (cause) {
      throw new RaftNodeError("storageFailed", messageOf(cause), { cause });
    }
  }
}
