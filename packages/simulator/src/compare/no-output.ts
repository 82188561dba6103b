/** Explains why a run without faults has no result, or none for some of its input. */
import { counted, escapeLine, shellWord } from "@chronik/common";
import { RunFailure } from "../service/failure.ts";
import { activitiesOf } from "../service/report/activity.ts";
import type { Run, Simulation } from "../service/run.ts";
import type { Snapshot } from "./items.ts";
import { lagOf } from "./pace.ts";

const NO_OUTPUT =
  "the input has no effect: without any fault, it changes no row, produces no record and sends no request that " +
  "is compared, so there is nothing to compare.";
const CHECK_INPUT = "Check the names of the input topics and the format of the input.";
/** A service that repeats a request this often, and does not finish its input, is polling. */
const POLLS_MIN = 10;

export function noOutput(run: Run, snapshot: Snapshot, settings: Simulation): RunFailure {
  const { ignored = [], requests } = snapshot;
  const rejected = requests.find(({ isAcknowledged }) => !isAcknowledged);
  const ignoredAdvice = `The results in ${ignored.join(", ")} are ignored. Compare them, or write a check instead.`;
  const lines = [
    NO_OUTPUT,
    pollingOf(run, snapshot) ?? (ignored.length > 0 ? ignoredAdvice : CHECK_INPUT),
    unreadInputOf(run, settings) ?? [],
    rejected ? `${rejected.method} ${rejected.path} got ${rejected.status ?? "no response"}.` : [],
    readWarningsOf(snapshot),
  ];
  return new RunFailure("check", lines.flat().join("\n"));
}

/** Describes a request to a stand-in that the service keeps repeating instead of finishing its input. */
export function pollingOf(run: Run, { collections }: Snapshot): string | undefined {
  const last = run.journal.findLast((each) => each.kind === "http");
  if (last === undefined) return undefined;
  const { origin, pathname } = new URL(last.url);
  if (![...collections.values()].some(({ kind, name }) => kind === "http" && new URL(name).origin === origin)) {
    return undefined;
  }
  const all = run.journal.filter(
    (each) => each.kind === "http" && each.method === last.method && each.url === last.url && each.body === last.body,
  );
  if (all.length < POLLS_MIN) return undefined;
  const activities = activitiesOf(run.journal);
  const startMs = all[0]!.atMs;
  const hasFetched = activities.some(({ kind, atMs }) => kind === "fetch" && atMs <= startMs);
  // A group has no lag once its blocked consumer has been removed from it, if it has never committed.
  const isStuck = lagOf(run) > 0 || !activities.some(({ kind, atMs }) => kind === "commit" && atMs > startMs);
  if (!hasFetched || !isStuck) return undefined;
  const route = `${last.method} ${origin}${pathname}`;
  return escapeLine(
    `The service sent ${route} ${counted(all.length, "time")}, and did not finish its input. If it waits for another ` +
      `response, set that with a flag such as --http ${shellWord(`${route} 200 {"status": "done"}`)}, or the option ` +
      "responses. In the path, * matches any text, such as an id.",
  );
}

/** Describes the input topics to which no group subscribes, if there are groups. */
export function unreadInputOf({ contents }: Run, { topics }: Simulation): string | undefined {
  const subscribed = new Set(contents?.groups.flatMap(({ partitions }) => partitions.map(({ topic }) => topic)));
  const unread = topics.filter(({ name, input }) => input.length > 0 && !subscribed.has(name)).map(({ name }) => name);
  if (subscribed.size === 0 || unread.length === 0) return undefined;
  return `The input went to ${unread.join(", ")}, but the groups subscribe only to ${[...subscribed].join(", ")}.`;
}

export function readWarningsOf({ collections }: Snapshot): string[] {
  return [...collections.values()]
    .filter(({ hasReads }) => hasReads)
    .map(
      ({ name }) =>
        `Warning: the GET requests to ${name} are treated as reads, and are not compared. If they have an effect, ` +
        `pass --compare-get ${shellWord(name)}, or the option compareGet.`,
    );
}
