import { type CopiedPart, PART_COUNT, partitionOf } from "./copied-part.ts";

/** A producer's acknowledged commits and its group's offset. */
export interface ProducerRecord {
  /** The attempt whose commit was acknowledged, by input. */
  readonly committed: ReadonlyMap<number, number>;
  /** The group's committed offset, which is the number of copied inputs. */
  readonly offset: number;
}

/** The result of a transaction audit. */
export interface TransactionVerdict {
  readonly passed: boolean;
  /** Number of acknowledged commits. */
  readonly acknowledged: number;
  /** @deprecated Same as `acknowledged`. Kept for readers of the JSON report. */
  readonly answered: number;
  /** Number of inputs that were copied completely and exactly once. */
  readonly copied: number;
  /** One sentence per problem. */
  readonly problems: readonly string[];
}

const ALL_PARTS = (1 << PART_COUNT) - 1;

interface Copy {
  readonly attempt: number;
  /** A bit for each part that was read. */
  parts: number;
}

/**
 * Verifies the records of a read_committed consumer. For each producer, every input below its group's offset must
 * appear as exactly one complete transaction, which must be the acknowledged one if there is any. No other record may
 * appear.
 */
export class TransactionAudit {
  /** By producer, then by input. */
  readonly #copies = new Map<number, Map<number, Copy>>();
  /** The last input, by producer and partition. */
  readonly #last = new Map<string, number>();
  readonly #problems: string[] = [];

  /** Call once per record, in order within each partition. `part` is undefined for a value that no producer writes. */
  read(partition: number, part: CopiedPart | undefined): void {
    if (part === undefined) return this.#note(`partition ${partition} contains a record that no producer sent`);
    const { producer, input, attempt } = part;
    const subject = `${nameOf(part)} (part ${part.part}, attempt ${attempt})`;
    if (part.doomed) this.#note(`${subject} is visible but was aborted`);
    if (partition !== partitionOf(part)) this.#note(`${subject} is in partition ${partition}`);
    const key = `${producer} ${partition}`;
    if (input < (this.#last.get(key) ?? 0)) this.#note(`${subject} is out of order`);
    this.#last.set(key, input);
    const copies = this.#copiesOf(producer);
    const copy = copies.get(input);
    const bit = 1 << part.part;
    if (copy === undefined) copies.set(input, { attempt, parts: bit });
    else if (copy.attempt !== attempt) this.#note(`${subject} is duplicated, also from attempt ${copy.attempt}`);
    else if ((copy.parts & bit) !== 0) this.#note(`${subject} is duplicated`);
    else copy.parts |= bit;
  }

  /**
   * @param producers Indexed by producer. Must be captured before the records are read.
   * @param isOver Whether all transactions had completed.
   */
  verdict(producers: readonly ProducerRecord[], { isOver }: { isOver: boolean }): TransactionVerdict {
    const problems = [...this.#problems];
    let copied = 0;
    for (const [producer, { committed, offset }] of producers.entries()) {
      const copies = this.#copiesOf(producer);
      for (let input = 0; input < offset; input++) {
        const copy = copies.get(input);
        if (copy?.parts === ALL_PARTS) copied++;
        else problems.push(`${nameOf({ producer, input })} ${copy === undefined ? "is missing" : "is incomplete"}`);
      }
      for (const [input, attempt] of committed) {
        const found = copies.get(input)?.attempt;
        const subject = `${nameOf({ producer, input })} was acknowledged as committed`;
        if (isOver && input >= offset) problems.push(`${subject}, but the group's offset is ${offset}`);
        if (found === undefined) problems.push(`${subject}, but is missing`);
        else if (found !== attempt)
          problems.push(`${subject} in attempt ${attempt}, but is present from attempt ${found}`);
      }
      if (!isOver) continue;
      for (const input of copies.keys())
        if (input >= offset)
          problems.push(`${nameOf({ producer, input })} is present, but the group's offset is ${offset}`);
    }
    const acknowledged = producers.reduce((sum, { committed }) => sum + committed.size, 0);
    return { passed: problems.length === 0, acknowledged, answered: acknowledged, copied, problems };
  }

  #copiesOf(producer: number): Map<number, Copy> {
    const known = this.#copies.get(producer);
    if (known !== undefined) return known;
    const copies = new Map<number, Copy>();
    this.#copies.set(producer, copies);
    return copies;
  }

  #note(problem: string): void {
    this.#problems.push(problem);
  }
}

function nameOf({ producer, input }: Pick<CopiedPart, "producer" | "input">): string {
  return `input ${input} of producer ${producer}`;
}

const PROBLEMS_SHOWN = 5;

/** Formats the counts and the first few problems. */
export function formatTransactionVerdict({ acknowledged, copied, problems }: TransactionVerdict): string {
  const shown = problems.slice(0, PROBLEMS_SHOWN).map((problem) => `; ${problem}`);
  const more = problems.length > PROBLEMS_SHOWN ? `; … (${problems.length} problems in all)` : "";
  return `${acknowledged} commits acknowledged, ${copied} transactions complete and unique${shown.join("")}${more}`;
}
