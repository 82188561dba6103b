/** The headers of a record or a job. A record can have millions, so they are returned in pages. */
import type { RecordHeader } from "@chronik/kafka-protocol";
import type { HeaderList } from "../../../api.ts";
import { parseNumber, RequestError } from "../api-request.ts";
import { clip, contentOf } from "./content.ts";

const PAGE = 100;

export function headerListOf(all: readonly RecordHeader[], from = 0): HeaderList {
  const headers = all.slice(from, from + PAGE).map(({ key, value }) => ({ name: clip(key), value: contentOf(value) }));
  return { headers, ...(all.length > PAGE && { headerCount: all.length }) };
}

/**
 * Returns the value of the header at an index from a request's path.
 *
 * @throws RequestError if there is none.
 */
export function headerValueAt(headers: readonly RecordHeader[], index: string): Uint8Array {
  const header = headers[parseNumber("the index of a header", index)];
  if (header === undefined) throw new RequestError(404, `there is no header ${index}; the first has the index 0`);
  if (header.value === null) throw new RequestError(404, `header ${index} has no value`);
  return header.value;
}
