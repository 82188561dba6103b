import { type ApiRequest, RequestError, StreamedResponse } from "../api-request.ts";
import { isOffline } from "../described-topic.ts";
import { failureOf } from "../failure.ts";
import { cursorIn, partitionsIn } from "./cursor.ts";
import { decoderOf } from "./decoder.ts";
import { Follower } from "./follower.ts";
import { logRanges } from "./log-range.ts";
import { filtersIn } from "./search.ts";
import { describeSeenTopic } from "./seen-topic.ts";

/** Headers for server-sent events. */
const HEADERS = { "content-type": "text/event-stream; charset=utf-8", "x-accel-buffering": "no" };

/** `GET topics/<name>/follow` */
export async function followTopic(request: ApiRequest, [name]: readonly string[]): Promise<StreamedResponse> {
  const { cluster, query, signal } = request;
  const cursor = cursorIn(query);
  if (cursor?.direction === "older")
    throw new RequestError(400, "following a topic requires a newer cursor, not an older one");
  const matches = filtersIn(query);
  const topic = await describeSeenTopic(request, name!);
  const { ranges } = await logRanges(cluster, topic, partitionsIn(query, cursor));
  const positions = ranges.map(({ partition, end }) => {
    const offset = cursor?.offsets.get(partition) ?? end;
    const last = cursor?.history.get(partition);
    return { partition, offset, epoch: last?.offset === offset ? last.epoch : undefined };
  });
  const decode = await decoderOf(request, name!);
  // Without `all`, the cursor of one partition selects that partition, unless no other could be read.
  const hasOthers = topic.partitions.filter((each) => !isOffline(each)).length > 1;
  const isOne = query.get("partition") || (!query.has("all") && cursor?.offsets.size === 1 && hasOthers);
  const follower = new Follower({
    cluster: request.ownCluster(),
    topic,
    isWholeTopic: !isOne,
    positions,
    decode,
    matches,
  });
  return new StreamedResponse(HEADERS, eventsOf(follower, signal));
}

/** Streams records as server-sent events until the viewer disconnects or the topic can no longer be followed. */
async function* eventsOf(follower: Follower, signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
  // Notifies the browser immediately that it is connected.
  yield Buffer.from(": following\n\n");
  let reported = "";
  try {
    while (!signal.aborted) {
      const { records, skipped, skippedAfter } = await follower.next();
      const events = records.map((record) => event(null, record));
      if (skipped > 0) events.unshift(event("skipped", { count: skipped }));
      if (skippedAfter > 0) events.push(event("skipped", { count: skippedAfter }));
      if (events.length > 0) events.push(`id: ${follower.cursor}\n${events.pop()}`);
      const partitions = follower.offline;
      if (partitions.join() !== reported) events.unshift(event("offline", { partitions }));
      reported = partitions.join();
      // Without new records, send a comment, so that a disconnect is detected.
      yield Buffer.from(events.length === 0 ? ":\n\n" : events.join(""));
    }
  } catch (error) {
    if (signal.aborted) return;
    const failure = failureOf(error, true);
    if (failure === null) throw error;
    yield Buffer.from(event("end", failure.body));
  }
}

function event(name: string | null, data: unknown): string {
  return `${name === null ? "" : `event: ${name}\n`}data: ${JSON.stringify(data)}\n\n`;
}
