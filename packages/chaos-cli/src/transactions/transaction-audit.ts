import { describeLocations, Locations, locationsMember, type ProblemLocation } from "../locations.ts";
import { type CopiedPart, PART_COUNT, partitionOf } from "./copied-part.ts";

/** A producer's acknowledged commits and its group's offset. */
export interface ProducerRecord {
  /** The attempt whose commit was acknowledged, by input. */
  readonly committed: ReadonlyMap<number, number>;
  /** The offsets of the parts of each acknowledged commit, by input. */
  readonly partOffsets?: ReadonlyMap<number, readonly number[]>;
  /** The group's committed offset, which is the number of copied inputs. */
  readonly offset: number;
}

/** The result of a transaction audit. */
export interface TransactionVerdict {
  readonly passed: boolean;
  /** Number of acknowledged commits. */
  readonly acknowledged: number;
  /** Number of inputs that were copied completely and exactly once. */
  readonly copied: number;
  /** One sentence per problem. */
  readonly problems: readonly string[];
  /** Where the affected records were read, or if they are missing, where they were acknowledged. */
  readonly locations?: readonly ProblemLocation[];
}

const ALL_PARTS = (1 << PART_COUNT) - 1;

interface Copy {
  readonly attempt: number;
  /** A bit for each part that was read. */
  parts: number;
  /** Where each part was read. */
  readonly offsets: (number | undefined)[];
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
  readonly #locations = new Locations();
  readonly #topic: string | undefined;

  constructor(topic?: string) {
    this.#topic = topic;
  }

  /** Call once per record, in order within each partition. `part` is undefined for a value that no producer writes. */
  read(partition: number, part: CopiedPart | undefined, offset?: number): void {
    const note = (problem: string, sentence: string) => {
      this.#problems.push(sentence);
      this.#locations.add(problem, { topic: this.#topic, partition, offset });
    };
    if (part === undefined) return note("unexpected", `partition ${partition} contains a record that no producer sent`);
    const { producer, input, attempt } = part;
    const subject = `${nameOf(part)} (part ${part.part}, attempt ${attempt})`;
    if (part.doomed) note("aborted", `${subject} is visible but was aborted`);
    if (partition !== partitionOf(part)) note("misplaced", `${subject} is in partition ${partition}`);
    const key = `${producer} ${partition}`;
    if (input < (this.#last.get(key) ?? 0)) note("reordered", `${subject} is out of order`);
    this.#last.set(key, input);
    const copies = this.#copiesOf(producer);
    const copy = copies.getOrInsertComputed(input, () => ({ attempt, parts: 0, offsets: [] }));
    const bit = 1 << part.part;
    if (copy.attempt !== attempt) note("duplicated", `${subject} is duplicated, also from attempt ${copy.attempt}`);
    else if ((copy.parts & bit) !== 0) note("duplicated", `${subject} is duplicated`);
    else {
      copy.parts |= bit;
      // A misplaced part is already reported, and its offset belongs to another partition.
      if (partition === partitionOf(part)) copy.offsets[part.part] = offset;
    }
  }

  /**
   * @param producers Indexed by producer. Must be captured before the records are read.
   * @param isOver Whether all transactions had completed.
   */
  verdict(producers: readonly ProducerRecord[], { isOver }: { isOver: boolean }): TransactionVerdict {
    const problems = [...this.#problems];
    const locations = new Locations();
    let copied = 0;
    for (const [producer, record] of producers.entries()) {
      const { committed, offset } = record;
      this.#locate(locations, producer, record, isOver);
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
    return {
      passed: problems.length === 0,
      acknowledged,
      copied,
      problems,
      ...locationsMember(locations, this.#locations),
    };
  }

  /** Adds the parts that must be present but are not, and those that are present but must not be. */
  #locate(locations: Locations, producer: number, record: ProducerRecord, isOver: boolean): void {
    const { committed, partOffsets, offset: groupOffset } = record;
    const copies = this.#copiesOf(producer);
    const below = Array.from({ length: groupOffset }, (_, input) => input);
    for (const input of new Set([...below, ...committed.keys(), ...copies.keys()])) {
      const copy = copies.get(input);
      const isReplaced = copy !== undefined && copy.attempt !== (committed.get(input) ?? copy.attempt);
      // While transactions run, the reader may have seen only some parts of one.
      const isRequired = input < groupOffset || (committed.has(input) && (copy === undefined || isReplaced));
      const isUnexpected = isReplaced || (isOver && input >= groupOffset);
      for (let part = 0; part < PART_COUNT; part++) {
        const add = (problem: string, offset: number | undefined) =>
          locations.add(problem, { topic: this.#topic, partition: partitionOf({ producer, input, part }), offset });
        const isRead = copy !== undefined && (copy.parts & (1 << part)) !== 0;
        if (isRequired && (!isRead || isReplaced)) add("missing", partOffsets?.get(input)?.[part]);
        if (isUnexpected && isRead) add("unexpected", copy.offsets[part]);
      }
    }
  }

  #copiesOf(producer: number): Map<number, Copy> {
    return this.#copies.getOrInsertComputed(producer, () => new Map());
  }
}

function nameOf({ producer, input }: Pick<CopiedPart, "producer" | "input">): string {
  return `input ${input} of producer ${producer}`;
}

const PROBLEMS_SHOWN = 5;

/** Formats the counts, the first few problems, and the locations of all. */
export function formatTransactionVerdict(verdict: TransactionVerdict): string {
  const { acknowledged, copied, problems, locations } = verdict;
  const shown = problems.slice(0, PROBLEMS_SHOWN).map((problem) => `; ${problem}`);
  const more = problems.length > PROBLEMS_SHOWN ? `; … (${problems.length} problems in all)` : "";
  const counts = `${acknowledged} commits acknowledged, ${copied} transactions complete and unique`;
  return [`${counts}${shown.join("")}${more}`, ...describeLocations(locations)].join("; ");
}
