/** The result of comparing two clusters, and the pairs of values from which it is built. */
import { ProtocolError } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";

export const COMPARED_PARTS = ["topics", "configs", "acls", "users", "quotas", "groups", "schemas", "records"] as const;
export type ComparedPart = (typeof COMPARED_PARTS)[number];

export const SIDES = ["first", "other"] as const;
export type Side = (typeof SIDES)[number];

/** One value for each cluster. */
export type Both<Value> = Readonly<Record<Side, Value>>;

export interface ComparisonEntry {
  /** `all` if the entry concerns the whole comparison. */
  readonly part: ComparedPart | "all";
  /** What the entry is about, such as `orders-0` or `user alice`. */
  readonly subject: string;
  readonly message: string;
  /** The first differing offset, if the subject is a partition whose records differ. */
  readonly offset?: number;
}

export interface Comparison {
  /** Whether something was compared, nothing differs, and nothing is unchecked. */
  readonly agrees: boolean;
  /** The number of items that were compared, for each part that was not skipped. */
  readonly compared: Readonly<Partial<Record<ComparedPart, number>>>;
  readonly skipped: readonly ComparedPart[];
  readonly differences: readonly ComparisonEntry[];
  /** What should have been compared, but could not be read. */
  readonly unchecked: readonly ComparisonEntry[];
  /** Harmless deviations, and limits of the comparison. */
  readonly notes: readonly ComparisonEntry[];
}

/** Collects the results of one part. */
export class PartReport {
  readonly part: ComparedPart;
  readonly differences: ComparisonEntry[] = [];
  readonly unchecked: ComparisonEntry[] = [];
  readonly notes: ComparisonEntry[] = [];
  compared = 0;

  constructor(part: ComparedPart) {
    this.part = part;
  }

  addDifference(subject: string, message: string, offset?: number): void {
    this.differences.push({ part: this.part, subject, message, ...(offset !== undefined && { offset }) });
  }

  addUnchecked(subject: string, message: string): void {
    this.unchecked.push({ part: this.part, subject, message });
  }

  addNote(subject: string, message: string): void {
    this.notes.push({ part: this.part, subject, message });
  }

  /** Compares values by subject. An empty value stands for an item that only exists or does not. */
  compareValues({ first, other }: Both<ReadonlyMap<string, string>>): void {
    for (const subject of new Set([...first.keys(), ...other.keys()])) {
      this.compared++;
      const [one, two] = [first.get(subject), other.get(subject)];
      if (one === two) continue;
      if (one !== undefined && two !== undefined) {
        this.addDifference(subject, `${one} in the first cluster, ${two} in the other`);
      } else {
        const value = one ?? two;
        const where = `only in the ${one === undefined ? "other" : "first"} cluster`;
        this.addDifference(subject, value ? `${where} (${value})` : where);
      }
    }
  }

  /** Runs a check. If a cluster cannot be read, lists the subject as unchecked and resolves to null. */
  async attempt<Result>(subject: string, check: () => Promise<Result>): Promise<Result | null> {
    try {
      return await check();
    } catch (error) {
      if (!(error instanceof ClientError || error instanceof ProtocolError)) throw error;
      this.addUnchecked(subject, error.message);
      return null;
    }
  }
}

export function opposite(side: Side): Side {
  return side === "first" ? "other" : "first";
}

export function mapBoth<Value, Result>(both: Both<Value>, map: (value: Value, side: Side) => Result): Both<Result> {
  return { first: map(both.first, "first"), other: map(both.other, "other") };
}

/** Reads from both clusters at once. An error names its cluster. */
export async function readBoth<Value, Result>(
  both: Both<Value>,
  read: (value: Value, side: Side) => Promise<Result>,
): Promise<Both<Result>> {
  const started = mapBoth(both, (value, side) => onSide(side, read(value, side)));
  const [first, other] = await Promise.all([started.first, started.other]);
  return { first, other };
}

/** Adds the name of the cluster to the error of a failed read. */
export async function onSide<Result>(side: Side, reading: Promise<Result>): Promise<Result> {
  try {
    return await reading;
  } catch (cause) {
    if (!(cause instanceof ClientError || cause instanceof ProtocolError)) throw cause;
    const { code, kafkaCode } = cause instanceof ClientError ? cause : ({ code: "REFUSED", kafkaCode: null } as const);
    const options = { cause, ...(kafkaCode !== null && { kafkaCode }) };
    throw new ClientError(code, `the ${side} cluster: ${cause.message}`, options);
  }
}
