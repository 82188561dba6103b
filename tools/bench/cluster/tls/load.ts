import { encodeProduceRequest } from "../../../../packages/chaos-cli/src/produce.ts";
import { encodeCommittedFetch } from "../../../../packages/chaos-cli/src/transactions/committed-fetch.ts";
import { type Endpoint, exchange, type Requests } from "../exchange.ts";

const RECORD_BYTES = 100_000;
/** Records that consumers read repeatedly from the page cache. */
const STORED_RECORDS = 400;
/** Number of records that fit the 1 MiB limit of a fetch. */
const FETCHED_RECORDS = 10;

export type Work = "produce" | "consume";

/** Writes what {@link consuming} reads. */
export async function store(endpoint: Endpoint, topics: readonly string[]): Promise<void> {
  await Promise.all(topics.map((topic) => exchange(endpoint, producing(topic), (count) => count < STORED_RECORDS)));
}

/** Loads each topic on its own connection. Returns bytes per second in the busier direction. */
export async function load(
  endpoint: Endpoint,
  work: Work,
  topics: readonly string[],
  seconds: number,
): Promise<number> {
  const startMs = performance.now();
  const shouldContinue = () => performance.now() - startMs < seconds * 1000;
  const requests = work === "produce" ? producing : consuming;
  const bytes = await Promise.all(topics.map((topic) => exchange(endpoint, requests(topic), shouldContinue)));
  const tookS = (performance.now() - startMs) / 1000;
  return bytes.reduce((sum, { sent, received }) => sum + Math.max(sent, received), 0) / tookS;
}

/** Reuses one encoded request, so that the client's cost is negligible. */
function producing(topic: string): Requests {
  const request = encodeProduceRequest(topic, RECORD_BYTES);
  return { next: () => request };
}

function consuming(topic: string): Requests {
  const requests: Buffer[] = [];
  for (let offset = 0; offset + FETCHED_RECORDS <= STORED_RECORDS; offset += FETCHED_RECORDS) {
    requests.push(encodeCommittedFetch(topic, 0, offset));
  }
  let count = 0;
  return { next: () => requests[count++ % requests.length]! };
}
