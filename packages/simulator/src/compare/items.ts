/** What a run has left behind, in the form in which it is compared. */
import type { SentRequest } from "../service/types.ts";
import type { Effect } from "./http-effects.ts";
import type { LastWrite } from "./last-writes.ts";
import type { Flattened, InputValues } from "./values.ts";

/** A row, a record, an entry of the store or a request to a stand-in. */
export interface Item extends Flattened, Partial<Pick<Effect, "repeatKey" | "idempotency">> {
  readonly source: object;
  /** The unmasked data from which the fields come. */
  readonly content?: object;
  /** The primary keys of all rows of its run, in lowercase. */
  readonly keys?: ReadonlySet<string>;
}

export interface Collection {
  readonly kind: "table" | "topic" | "store" | "http";
  /** A table's name has its database and its schema as prefixes, unless they are the defaults. */
  readonly name: string;
  readonly items: readonly Item[];
  /** The columns that a sequence fills, and the foreign keys to such columns. */
  readonly serials: readonly string[];
  /** The column of a table's primary key, unless that has several. */
  readonly key?: string | undefined;
  readonly lastWrites?: readonly LastWrite<Item>[];
  /** Whether a stand-in has received GET requests that count as reads, and so are not among the items. */
  readonly hasReads?: boolean;
  /** A request that the service sends without input, but more often with it, so that its count cannot be judged. */
  readonly ambiguousRequest?: string | undefined;
}

export interface Snapshot {
  /** By title, such as `table orders`. */
  readonly collections: ReadonlyMap<string, Collection>;
  readonly input: InputValues;
  readonly requests: readonly SentRequest[];
  /** The titles of the collections that have items, but that the user ignores. */
  readonly ignored?: readonly string[];
}
