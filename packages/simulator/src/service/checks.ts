/** Ready-made checks. Each compares inputs with their results, such as records, rows or store entries. */
import { inspect } from "node:util";
import { counted } from "@chronik/common";
import { areEmptyInputsAllowed, NoInputsError } from "./empty-inputs.ts";
import type { GroupResult, StoreEntry, TopicRecord } from "./types.ts";

/** The result of processing an input. The checks also accept rows, which may be any other object. */
export type Output = TopicRecord | StoreEntry;

/**
 * Tells a check how to pair each input with its outputs. Outputs are records, rows or store entries, and ids are
 * compared as strings.
 *
 * With `id`, the inputs of {@link atLeastOnce} and {@link exactlyOnce} can also be rows, requests or any other objects.
 * The report then shows the statements, requests and records that mention the id of the failing input.
 *
 * An empty list of inputs fails, because it proves nothing. It is accepted only if requests have failed in a run with
 * faults, and the same seed passes without faults.
 */
export interface Matching<Result extends object, Input extends object = TopicRecord> {
  /** Returns the id of an input, which must be unique. Required unless the inputs are records. Default: the key. */
  readonly id?: (input: Input) => string | number | bigint | null;
  /** Returns the id of the input that an output belongs to. Default: the same function as `id`. */
  readonly outputId?: (output: Result) => string | number | bigint | null;
}

/** What a failed check is about. The report follows these inputs through the run. */
export interface Evidence {
  readonly problem: "lost" | "duplicated" | "unexpected" | "reordered" | "lagging";
  /** The first input that was lost or duplicated, or the two that were swapped. */
  readonly inputs: readonly object[];
  /** The ids of those inputs. */
  readonly ids?: readonly string[];
  /** All inputs of the check, by which the report recognizes the activities of the others. */
  readonly allInputs?: readonly object[];
  /** Where the outputs of the other inputs are: the name of a topic, or a phrase such as `the store`. */
  readonly destination?: string | undefined;
  /** The outputs of those inputs. */
  readonly outputs: readonly object[];
  /** The group that is lagging. */
  readonly group?: GroupResult;
}

const RECORDS_FIRST = 'the inputs come first and must be records, such as records("orders")';

/** Thrown by the ready-made checks. */
export class CheckError extends Error {
  override readonly name = "CheckError";
  readonly #evidence: Evidence;

  constructor(message: string, evidence: Evidence) {
    super(message);
    this.#evidence = evidence;
  }

  /** Not a property, which test runners would print below the report. */
  static evidenceOf(error: unknown): Evidence | undefined {
    return error instanceof CheckError ? error.#evidence : undefined;
  }
}

/**
 * Throws unless every input has at least one output. Use it to find lost records if duplicates are acceptable.
 *
 * @param matching How to pair the inputs with the outputs. Default: by key.
 * @example
 * ```js
 * atLeastOnce(records("orders"), records("invoices"));
 * ```
 */
export function atLeastOnce<Result extends object, Input extends object = TopicRecord>(
  inputs: readonly Input[],
  outputs: readonly Result[],
  matching: Matching<Result, Input> = {},
): void {
  requireOutputs(match(inputs, outputs, matching));
}

/**
 * Throws unless every input has exactly one output, and every output has an input.
 *
 * @param matching How to pair the inputs with the outputs. Default: by key.
 * @example
 * ```js
 * const orders = await sql("SELECT id FROM orders");
 * exactlyOnce(orders, records("events"), { id: (row) => row.id, outputId: ({ key }) => key });
 * ```
 */
export function exactlyOnce<Result extends object, Input extends object = TopicRecord>(
  inputs: readonly Input[],
  outputs: readonly Result[],
  matching: Matching<Result, Input> = {},
): void {
  const matches = match(inputs, outputs, matching);
  requireOutputs(matches);
  const duplicated = matches.pairs.filter((pair) => pair.outputs.length > 1);
  if (duplicated[0] !== undefined) {
    const { id, input, outputs: own } = duplicated[0];
    const message =
      `${share(duplicated, inputs)} processed more than once. ${nameOf(duplicated[0])} has ${own.length} outputs: ` +
      own.slice(0, 3).map(locationOf).join(", ");
    throw new CheckError(message, {
      problem: "duplicated",
      inputs: [input],
      ids: [id],
      outputs: own,
      allInputs: inputs,
    });
  }
  const [unexpected] = matches.unmatched;
  if (unexpected !== undefined) {
    const message = `no input has the id ${unexpected.id} of the output ${locationOf(unexpected.output)}`;
    throw new CheckError(message, { problem: "unexpected", inputs: [], outputs: [unexpected.output] });
  }
}

/**
 * Throws unless the inputs with the same key were processed in their order. Only the first output of each input counts,
 * because redelivery repeats inputs. Missing outputs are ignored unless all are missing, so combine it with
 * {@link atLeastOnce} or {@link exactlyOnce}.
 *
 * @param outputs Rows must be sorted in the order in which they were written. Records in different partitions have no
 *   order, so the outputs of one key must share a partition.
 * @param matching How to pair the inputs with the outputs. Several inputs have the same key, so pass an `id` that is
 *   unique.
 * @example
 * ```js
 * inOrderPerKey(records("orders"), records("invoices"), { id: ({ value }) => JSON.parse(value).id });
 * ```
 */
export function inOrderPerKey<Result extends object>(
  inputs: readonly TopicRecord[],
  outputs: readonly Result[],
  matching: Matching<Result> = {},
): void {
  if (Array.isArray(inputs) && !inputs.every(hasOffset)) throw new TypeError(RECORDS_FIRST);
  const matches = match(inputs, outputs, matching);
  const processed = matches.pairs.filter((pair) => pair.outputs.length > 0);
  if (processed.length === 0) requireOutputs(matches);
  if (inputs.every(({ key }) => key === null)) {
    throw new Error("no input has a key, so there is no order to check; give the inputs keys, or remove inOrderPerKey");
  }
  const positions = new Map<object, number>(outputs.map((output, index) => [output, index]));
  const latest = new Map<string, Pair<TopicRecord>>();
  for (const pair of processed) {
    const { key } = pair.input;
    if (key === null) continue;
    const earlier = latest.get(key);
    latest.set(key, pair);
    if (earlier === undefined) continue;
    const first = earlier.outputs[0]!;
    const second = pair.outputs[0]!;
    const isSplit = partitionOf(first) !== partitionOf(second);
    if (!isSplit && positions.get(first)! < positions.get(second)!) continue;
    const message = isSplit
      ? `the outputs for key ${key} have no order, because they are in different partitions: ` +
        `${locationOf(first)} and ${locationOf(second)}`
      : `the inputs with key ${key} were processed out of order. ${nameOf(pair)} overtook ${nameOf(earlier)}`;
    const evidence = { inputs: [earlier.input, pair.input], ids: [earlier.id, pair.id], outputs: [first, second] };
    throw new CheckError(message, { problem: "reordered", ...evidence });
  }
}

/**
 * Throws unless the group has consumed and committed every record of its topics. It passes for an empty topic, so
 * combine it with {@link atLeastOnce} or {@link exactlyOnce}.
 *
 * @example
 * ```js
 * caughtUp(group("billing"));
 * ```
 */
export function caughtUp(group: GroupResult): void {
  if (!Array.isArray(group?.partitions)) {
    throw new TypeError(`expected a group, as in caughtUp(group("billing")), but got ${inspect(group)}`);
  }
  const evidence: Evidence = { problem: "lagging", inputs: [], outputs: [], group };
  if (group.partitions.length === 0) {
    throw new CheckError(`group ${group.id} has no subscription and no committed offsets`, evidence);
  }
  const lagging = group.partitions.filter(({ lag }) => lag > 0);
  if (lagging.length === 0) return;
  const lags = lagging.map(({ topic, partition, lag }) => `${counted(lag, "record")} in ${topic}-${partition}`);
  throw new CheckError(`group ${group.id} did not catch up. Its lag is ${lags.join(", ")}`, evidence);
}

const rows = new WeakSet<object>();

/** Keeps rows from passing for records or store entries because of their column names. */
export function markRows<Item>(items: Item[]): Item[] {
  for (const item of items) rows.add(item as object);
  return items;
}

export function isRecord(item: object): item is TopicRecord {
  return !rows.has(item) && ["topic", "partition", "offset", "key", "value"].every((name) => name in item);
}

function partitionOf(item: object): unknown {
  return !rows.has(item) && "partition" in item && typeof item.partition === "number" ? item.partition : undefined;
}

export function isEntry(item: object): item is StoreEntry {
  return !rows.has(item) && "key" in item && "value" in item && !isRecord(item);
}

/** Names a record, an entry or a request, as in `orders-1@17`, or returns the contents of any other object. */
export function locationOf(item: object): string {
  if (isRecord(item)) return `${item.topic}-${item.partition}@${item.offset}`;
  if (isEntry(item)) return `store key ${item.key}`;
  if (!rows.has(item) && "isAcknowledged" in item && "index" in item && "method" in item && "path" in item) {
    return `request ${item.index}, ${item.method} ${item.path}`;
  }
  const contents = inspect({ ...item }, { breakLength: Infinity, depth: 0, maxStringLength: 40 });
  return rows.has(item) ? `row ${contents}` : contents;
}

interface Pair<Input extends object = object> {
  readonly id: string;
  readonly input: Input;
  readonly outputs: object[];
}

interface Matches<Input extends object = object> {
  /** In the order of the inputs. */
  readonly pairs: readonly Pair<Input>[];
  readonly unmatched: readonly { readonly id: string; readonly output: object }[];
}

function match<Result extends object, Input extends object>(
  inputs: readonly Input[],
  outputs: readonly Result[],
  matching: Matching<Result, Input>,
): Matches<Input> {
  if (!Array.isArray(inputs) || !Array.isArray(outputs)) {
    throw new TypeError('the inputs and outputs must be arrays, such as records("orders") or await sql("SELECT …")');
  }
  if (!outputs.every((output) => Object(output) === output)) {
    throw new TypeError("the outputs must be records, rows or store entries; pass outputId to select their ids");
  }
  if (typeof matching !== "object" || Object.keys(matching).some((name) => name !== "id" && name !== "outputId")) {
    throw new TypeError(`the third argument must be { id, outputId }, but is ${inspect(matching)}`);
  }
  const areRecords = inputs.every(hasOffset);
  if (!areRecords && (matching.id === undefined || !inputs.every((input) => Object(input) === input))) {
    throw new TypeError(`${RECORDS_FIRST}, or other objects with an id function, as in { id: (row) => row.id }`);
  }
  if (inputs.length === 0 && (matching.id === undefined || !areEmptyInputsAllowed())) throw new NoInputsError();
  const { id: inputId = (input) => (input as TopicRecord).key } = matching;
  const { outputId = inputId as (output: object) => unknown } = matching;
  if (!areRecords && outputs[0] !== undefined && !hasId(inputs[0]!, inputId) && hasId(outputs[0], inputId)) {
    throw new TypeError(
      `the inputs come first, but id finds no id in the input ${locationOf(inputs[0]!)}, and finds one in the ` +
        `output ${locationOf(outputs[0])}; swap the arguments, or correct id`,
    );
  }
  const pairs = new Map<string, Pair<Input>>();
  for (const input of inputs) {
    const id = idOf(input, inputId);
    const twin = pairs.get(id)?.input;
    if (twin !== undefined) {
      throw new Error(
        `the inputs ${locationOf(twin)} and ${locationOf(input)} have the same id ${id}; pass an id function that ` +
          "tells them apart",
      );
    }
    pairs.set(id, { id, input, outputs: [] });
  }
  const unmatched: { id: string; output: object }[] = [];
  for (const output of outputs) {
    const id = idOf(output, outputId);
    const pair = pairs.get(id);
    if (pair === undefined) unmatched.push({ id, output });
    else pair.outputs.push(output);
  }
  return { pairs: [...pairs.values()], unmatched };
}

function hasOffset(input: unknown): boolean {
  return "offset" in Object(input);
}

function hasId(item: object, read: (item: never) => unknown): boolean {
  try {
    idOf(item as never, read);
    return true;
  } catch {
    // Unless the arguments are swapped, the check calls the function again, and reports its error.
    return false;
  }
}

function idOf<Item extends object>(item: Item, read: (item: Item) => unknown): string {
  const id = read(item);
  // Different 64-bit ids can be rounded to one number, and a missing field can become NaN.
  if (typeof id === "number" && !(Math.abs(id) <= Number.MAX_SAFE_INTEGER)) {
    throw new TypeError(`the id of ${locationOf(item)} is ${id}, which is not exact; return a string or bigint`);
  }
  if (["string", "number", "bigint"].includes(typeof id)) return String(id);
  throw new TypeError(
    `the id of ${locationOf(item)} is ${inspect(id)}; id and outputId must return a string, number or bigint`,
  );
}

function requireOutputs({ pairs, unmatched: [unmatched] }: Matches): void {
  const lost = pairs.filter(({ outputs }) => outputs.length === 0);
  if (lost[0] === undefined) return;
  // Tests that were written for version 0.1 match "never processed".
  const hint =
    unmatched !== undefined && lost.length === pairs.length
      ? `. The outputs have other ids, such as ${unmatched.id}; check outputId`
      : ". It was never processed to completion, or its output was lost";
  const sample = pairs.flatMap(({ outputs }) => outputs)[0];
  const destination = sample && destinationOf(sample);
  const where = destination === undefined ? "" : ` in ${destination}`;
  const count = `${lost.length} of ${counted(pairs.length, "input")} ${lost.length === 1 ? "lacks" : "lack"} a result`;
  const message = `${count}. ${nameOf(lost[0])} has no output${where}${hint}`;
  throw new CheckError(message, {
    problem: "lost",
    inputs: [lost[0].input],
    ids: [lost[0].id],
    destination,
    outputs: [],
    allInputs: pairs.map(({ input }) => input),
  });
}

function destinationOf(output: object): string {
  if (isRecord(output)) return output.topic;
  if (isEntry(output)) return "the store";
  return rows.has(output) ? "the database" : "the results";
}

function share(some: readonly unknown[], all: readonly unknown[]): string {
  return `${some.length} of ${counted(all.length, "input")} ${some.length === 1 ? "was" : "were"}`;
}

function nameOf({ id, input }: Pair): string {
  return `Input ${id} (${locationOf(input)})`;
}
