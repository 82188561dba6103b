/**
 * Finds the last PUT or DELETE of each URL, which decides the state of the resource. A delayed retry that overwrites a
 * newer content shows only in which request came last, because equal ones count once and their order is not compared.
 */
import { unescape as decodeSegment } from "node:querystring";
import type { TopicRecord } from "../service/types.ts";
import { contentOf, IDEMPOTENT_WRITES, type ReceivedRequest } from "./http-effects.ts";
import type { InputValues } from "./values.ts";

export interface LastWrite<Item> {
  readonly url: string;
  readonly item: Item;
  /** Whether the input determines that it comes last. */
  readonly isOrdered: boolean;
}

export async function lastWritesOf<Item>(
  requests: readonly ReceivedRequest[],
  input: InputValues,
  itemOf: (content: object) => Item,
): Promise<LastWrite<Item>[]> {
  const writes = requests.filter(({ method }) => IDEMPOTENT_WRITES.includes(method));
  const lastWrites: LastWrite<Item>[] = [];
  for (const [url, own] of Map.groupBy(writes, (each) => each.url.href)) {
    const last = own.at(-1)!;
    lastWrites.push({ url, item: itemOf(await contentOf(last)), isOrdered: isOrdered(last.url, input) });
  }
  return lastWrites;
}

/** Whether the writes to a URL stem from one partition. A fault may delay any partition, so several have no order. */
function isOrdered({ pathname, searchParams }: URL, input: InputValues): boolean {
  const values = [...pathname.split("/").map((segment) => decodeSegment(segment)), ...searchParams.values()];
  const sources = values
    .filter((value) => value !== "")
    // A number in a single input, such as an amount, is more likely to match a part of the URL by chance.
    .filter((value) => Number.isNaN(Number(value)) || input.inputWith(value) === undefined)
    .map((value) => input.inputsWith(value));
  return [input.all, ...sources].some(areInOnePartition);
}

function areInOnePartition(inputs: readonly object[]): boolean {
  const records = inputs.filter((each): each is TopicRecord => "offset" in each);
  const partitions = new Set(records.map(({ topic, partition }) => `${topic}-${partition}`));
  return records.length === inputs.length && partitions.size === 1;
}
