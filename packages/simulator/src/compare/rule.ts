/** How items are compared. The runs without faults decide that. */

/**
 * What is compared of a field that varies: nothing, whether it is null, whether it is also the primary key of a row, or
 * the text around a value of a sequence, if it matches a template in the set.
 */
export type Relaxation = "ignored" | "nullness" | "reference" | ReadonlySet<string>;

/** How the items of one collection are compared. */
export interface Rule {
  /** The fields whose values are not compared in full. */
  readonly relaxed: ReadonlyMap<string, Relaxation>;
  /** The fields that vary without faults, but are not evidently generated. */
  readonly unexplained?: readonly string[];
  /** False for a topic whose records are repeated even without faults. */
  readonly isCounted: boolean;
  /** The paths of the objects whose property names are generated. */
  readonly keyedObjects?: readonly string[];
  /** The fields in which a repeated record may have a new UUID that no row has as its key. */
  readonly eventIds?: readonly string[];
  /** The URLs whose last PUT or DELETE is compared. */
  readonly orderedUrls?: readonly string[];
  /** The fields whose numbers only look like the current time, and are compared without the mask. */
  readonly unmasked?: readonly string[];
  /** The fields whose generated ids must refer to the same items as without faults. */
  readonly links?: readonly Link[];
}

/** The rules by title. A collection whose size varies without faults has null, and cannot be compared. */
export type Model = ReadonlyMap<string, Rule | null>;

export interface Field {
  readonly title: string;
  readonly path: string;
}

/** A field whose generated ids also occur in another field. */
export interface Link {
  readonly source: Field;
  readonly target: Field;
  /** Whether every id must occur in the target. For a random id, the text of its item already shows that. */
  readonly isRequired: boolean;
}
