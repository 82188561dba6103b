import { replacementAdvice } from "../failures.ts";
import type { NodeId } from "../members.ts";
import type { Storage } from "../ports.ts";

/**
 * Whether this node differs from the others. The finding is stored in the directory and in snapshots. A process that
 * inherits it is only suspected, because new code may have rebuilt the state correctly: its calls wait for a comparison.
 */
export class Divergence {
  /** What differed, or null. */
  finding: string | null;
  #source: "inherited" | "results" | "state" = "inherited";
  #isSnapshotAffected = false;
  readonly #id: NodeId;
  readonly #storage: Storage;
  readonly #onChange: () => void;

  constructor(id: NodeId, storage: Storage, onChange: () => void) {
    this.finding = storage.notes.divergence ?? null;
    this.#id = id;
    this.#storage = storage;
    this.#onChange = onChange;
  }

  get isSuspected(): boolean {
    return this.finding !== null && this.#source === "inherited";
  }

  get isInResults(): boolean {
    return this.finding !== null && this.#source === "results";
  }

  get problem(): string | null {
    if (this.finding === null) return null;
    if (this.isSuspected) return `this node has to compare its state again, because ${this.finding}`;
    return (
      `this node serves no calls, because ${this.finding}. Make apply deterministic, restore all of the state in ` +
      "restore, and keep the old behavior until a new version is in effect. If the snapshots of equal states can " +
      `differ, add a digest method. Then restart the node. If it still differs, ${replacementAdvice(this.#id)}`
    );
  }

  foundInResults(index: number): void {
    if (!this.isInResults) this.#set(describeResult(index), "results");
  }

  /** Called when further votes have shown that a result was right. */
  acquit(index: number): void {
    if (this.isInResults && this.finding === describeResult(index)) this.#set(null, "inherited");
  }

  /** Ends a suspicion that no comparison of states can decide. A state that was rebuilt from the log counts as right. */
  decideWithoutState(): void {
    if (this.#isSnapshotAffected) this.#set(this.finding, "state");
    else this.clear();
  }

  /** @param agreedIndex The index of the last state that was equal. */
  foundInState(index: number, agreedIndex: number | null): void {
    if (this.finding !== null && !this.isSuspected) return;
    const since = agreedIndex === null || agreedIndex === index ? "" : `, and was equal after command ${agreedIndex}`;
    this.#set(`its state after command ${index} differs from that of the other nodes${since}`, "state");
  }

  /** @param finding That of the node that wrote the snapshot. */
  onRestore(finding: string | null): void {
    this.#isSnapshotAffected = finding !== null;
    if (finding !== null && this.finding === null) this.#set(finding, "inherited");
  }

  /** Called when the state is equal. That says nothing about results, which this process would get wrong again. */
  clear(): void {
    if (this.finding !== null && !this.isInResults) this.#set(null, "inherited");
  }

  #set(finding: string | null, source: "inherited" | "results" | "state"): void {
    this.finding = finding;
    this.#source = source;
    this.#onChange();
    this.#storage.setNotes({ ...this.#storage.notes, divergence: finding ?? undefined });
  }
}

function describeResult(index: number): string {
  return `its result of command ${index} differs from that of the other nodes`;
}
