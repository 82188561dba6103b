/** Finds the point at which two runs of one seed diverge. */
import { inspect } from "node:util";
import { decodeRequest, decodeRequestBody } from "@chronik/kafka-protocol";
import { contentOf, digestOf, isCompared, type JournalEntry } from "../journal.ts";
import type { Run } from "../run.ts";
import { activitiesOf } from "./activity.ts";
import { activityText } from "./activity-text.ts";
import { clipped, linesOf, timeText } from "./text.ts";

const TEXT_MAX = 140;

/** Returns lines that show the first difference from both sides, and the results if they differ. */
export function differenceLines(first: Run, second: Run): string[] {
  const runs = [first, second];
  const journals = runs.map(({ journal }) => journal.filter(isCompared));
  let at = 0;
  while (at < journals[0]!.length && isSame(journals[0]![at]!, journals[1]![at])) at++;
  const entries = journals.map((journal) => journal[at]);
  const sides = (texts: readonly string[]) => [`  first run:   ${texts[0]}`, `  second run:  ${texts[1]}`];
  const results = runs.map(({ failure }) => (failure === null ? "passed" : `failed: ${linesOf(failure.message)[0]}`));
  const endings =
    results[0] === results[1] ? [] : ["Their results:", ...sides(results.map((each) => clipped(each, 200)))];
  if (entries.every((entry) => entry === undefined)) {
    return ["The processes did the same in both runs, so the input or the check has changed.", ...endings];
  }
  const texts = excerpts(entries.map((entry, side) => entry && entryText(entry, runs[side]!)));
  const lines = entries.map((entry, side) =>
    entry !== undefined && "process" in entry
      ? `${timeText(entry.atMs)}  ${entry.process}  ${texts[side]}`
      : "no further activity",
  );
  return ["The first difference:", ...sides(lines), ...endings];
}

function isSame(one: JournalEntry, other: JournalEntry | undefined): boolean {
  const identity = (entry: JournalEntry) =>
    [entry.atMs, entry.kind, "process" in entry && entry.process, digestOf(entry)].join();
  return other !== undefined && identity(one) === identity(other);
}

/** The text omits nothing, because the difference may be anywhere. */
function entryText(entry: JournalEntry, { journal }: Run): string {
  if (entry.kind === "store") return `stores ${contentOf(entry)}`;
  if (entry.kind === "query" || entry.kind === "http") return `sends ${contentOf(entry)}`;
  if (entry.kind === "cluster") return "";
  if (entry.kind !== "request" && entry.kind !== "response") return activityText(entry);
  try {
    const header = decodeRequest(entry.kind === "request" ? entry.frame : entry.request);
    const { api, clientId } = header;
    if (entry.kind === "response") {
      return `receives a ${api?.name} response of ${entry.frame.length} bytes from broker ${entry.node}`;
    }
    // Metadata responses give the names of topic ids.
    const before = journal.filter((each) => each.kind === "response" && each.atMs < entry.atMs);
    const sends = activitiesOf([...before, entry]).flatMap((each) =>
      each.kind === "produce" ? [{ partition: each.partition, records: each.records }] : [],
    );
    const body = sends.length > 0 ? sends : { clientId, ...decodeRequestBody(api!, entry.frame, header) };
    const options = { depth: null, breakLength: Infinity, compact: true, maxArrayLength: null, maxStringLength: null };
    return `sends ${api!.name} to broker ${entry.node}: ${inspect(body, options)}`;
  } catch {
    return `exchanges a ${entry.kind} of ${entry.frame.length} bytes that cannot be decoded with broker ${entry.node}`;
  }
}

/** Shortens two texts to their beginning and the part at which they start to differ. */
function excerpts([one = "", other = ""]: readonly (string | undefined)[]): string[] {
  let same = 0;
  while (same < one.length && one[same] === other[same]) same++;
  const isLate = same > TEXT_MAX - 40 && one !== other;
  return [one, other].map((text) =>
    clipped(isLate ? `${text.slice(0, 40)} ... ${text.slice(same - 40)}` : text, TEXT_MAX),
  );
}
