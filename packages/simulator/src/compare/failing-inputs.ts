/**
 * Estimates how many inputs fail in a run without faults. Such an input fails the same way with faults, so the runs
 * would agree although they test nothing.
 *
 * A service does not report which input has failed. An error counts for the inputs whose unique values it mentions, and
 * otherwise for one input each time it occurs.
 */
import { counted } from "@chronik/common";
import { activitiesOf } from "../service/report/activity.ts";
import { clipped } from "../service/report/text.ts";
import type { Run } from "../service/run.ts";
import type { TopicRecord } from "../service/types.ts";
import { errorSignOf } from "./error-logs.ts";
import type { Snapshot } from "./items.ts";
import { type InputValues, scalarsOf, UUID } from "./values.ts";

export interface FailingInputs {
  readonly count: number;
  /** One sentence for each of the most frequent errors. Some of them may not concern any input. */
  readonly causes: readonly string[];
}

interface Failure {
  /** The same for all occurrences of an error. */
  readonly cause: string;
  readonly description: string;
  /** Data in which the values of an input may occur. */
  readonly data: unknown;
  /** Set if it may be part of normal operation, so that it only gets a warning. */
  readonly isExpected?: boolean;
  /** Set for ordinary text on standard error. It is reported only if there is such text for most inputs. */
  readonly isPlain?: boolean;
}

const CAUSES_MAX = 3;
const TEXT_MAX = 200;
const UNIQUE_VIOLATION = "23505";
/** The error of every statement that follows a failed one in its transaction. */
const IN_FAILED_TRANSACTION = "25P02";
/** A consumer that fetches an uncommitted record this often is retrying it. */
const DELIVERIES_MIN = 5;
const DEAD_LETTER_TOPIC = /(^|[._-])(dlq|dlt|dead[._-]?letters?)($|[._-])/i;

/** @param idle The run without input. Its errors, such as those of migrations, do not count for any input. */
export function failingInputsOf(run: Run, snapshot: Snapshot, idle: Run | undefined): FailingInputs {
  const { input } = snapshot;
  const idleCauses = new Set((idle ? [...sqlFailuresOf(idle), ...loggedFailuresOf(idle, input)] : []).map(causeOf));
  const output = loggedFailuresOf(run, input).filter(({ cause }) => !idleCauses.has(cause));
  const isPlainCommon = 2 * output.filter(({ isPlain }) => isPlain).length > input.all.length;
  const logged = output.filter(({ isPlain }) => !isPlain || isPlainCommon);
  const groups = [...Map.groupBy([...sqlFailuresOf(run), ...logged, ...deadLettersOf(snapshot)], causeOf).values()];
  const blocked = blockedGroupsOf(run, input);
  const rejected = snapshot.requests.filter(({ status }) => status === null || status >= 400);
  const mentioned = new Set<object>(rejected);
  let anonymousMax = 0;
  for (const group of groups.filter(([first]) => !first!.isExpected && !idleCauses.has(first!.cause))) {
    const inputs = group.map(({ data }) => inputsIn(data, input));
    for (const each of inputs.flat()) mentioned.add(each);
    anonymousMax = Math.max(anonymousMax, inputs.filter(({ length }) => length === 0).length);
  }
  // A record that is retried forever repeats its errors, so their number means nothing.
  const others = blocked.length > 0 ? blocked.reduce((sum, { lag }) => sum + lag, 0) : anonymousMax;
  const causes = [
    ...blocked.slice(0, 1).map(({ text }) => text),
    ...rejected.slice(0, 1).map(({ method, path, status }) => `${method} ${path} got ${status ?? "no response"}.`),
    ...groups
      .sort((one, other) => Number(!!one[0]!.isPlain) - Number(!!other[0]!.isPlain) || other.length - one.length)
      .slice(0, CAUSES_MAX)
      .map((group) => `${counted(group.length, "time")}, ${group[0]!.description}`),
  ];
  return { count: Math.min(input.all.length, Math.max(mentioned.size, others)), causes };
}

function causeOf({ cause }: Failure): string {
  return cause;
}

function withoutValues(text: string): string {
  return text.replace(UUID, "").replace(/'[^']*'|\d+/g, "");
}

function inputsIn(data: unknown, input: InputValues): object[] {
  const values = scalarsOf(data);
  // A short number in a text is more likely a line number or a placeholder.
  const words = values
    .flatMap((value) => value.match(/[\w@+-]+(\.[\w@+-]+)*/g) ?? [])
    .filter((word) => !/^\d{1,4}$/.test(word));
  return [...values, ...words].flatMap((value) => input.inputWith(value) ?? []);
}

function sqlFailuresOf({ journal }: Run): Failure[] {
  return journal.flatMap((entry) => {
    if (entry.kind !== "query" || entry.error === null || entry.error.code === IN_FAILED_TRANSACTION) return [];
    const { sql, parameters, error } = entry;
    const statement = clipped(sql.replace(/\s+/g, " ").trim(), TEXT_MAX);
    return {
      cause: `${error.code} ${withoutValues(sql)}`,
      description: `a statement failed with ${error.code} (${error.message}): ${statement}`,
      data: [sql, parameters],
      isExpected: error.code === UNIQUE_VIOLATION,
    };
  });
}

function loggedFailuresOf({ journal }: Run, input: InputValues): Failure[] {
  const inputText = [JSON.stringify(input.all), ...scalarsOf(input.all)].join();
  return journal.flatMap((entry) => {
    if (entry.kind !== "output") return [];
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the escape sequences of colors
    const text = entry.text.replace(/\x1b\[[\d;]*m/g, "").trim();
    const sign = errorSignOf(text, inputText, entry.isStderr);
    if (sign === undefined) return [];
    const verb = sign === "stderr" ? "wrote to standard error" : "logged";
    return {
      cause: `${sign} ${withoutValues(text.split("\n")[0]!)}`,
      description: `${entry.process} ${verb}: ${clipped(text.replace(/\s+/g, " "), TEXT_MAX)}`,
      data: text,
      isExpected: sign !== "error",
      isPlain: sign === "stderr",
    };
  });
}

function deadLettersOf({ collections }: Snapshot): Failure[] {
  return [...collections]
    .filter(([, { kind, name }]) => kind === "topic" && DEAD_LETTER_TOPIC.test(name))
    .flatMap(([title, { items }]) =>
      items.map(({ content }) => ({ cause: title, description: `a record went to ${title}.`, data: content })),
    );
}

/**
 * Finds the groups whose handler throws, and the number of inputs that they have not committed. Their consumers keep
 * fetching one record, or give up and leave. Without such a sign, the service may simply never commit.
 */
function blockedGroupsOf({ journal }: Run, input: InputValues): { readonly lag: number; readonly text: string }[] {
  const activities = activitiesOf(journal);
  const records = input.all.filter((each): each is TopicRecord => "offset" in each);
  const partitionOf = ({ topic, partition }: TopicRecord) => `${topic}-${partition}`;
  const assignments = activities.filter((each) => each.kind === "assignment");
  return [...Map.groupBy(assignments, ({ group }) => group)].flatMap(([group, own]) => {
    const members = new Set(own.map(({ process }) => process));
    const partitions = new Set(own.flatMap((each) => each.partitions));
    const commits = activities.filter((each) => each.kind === "commit").filter((each) => each.group === group);
    const committed = new Map(commits.map(({ partition, offset }) => [partition, offset]));
    const pending = records.filter(
      (each) => partitions.has(partitionOf(each)) && each.offset >= (committed.get(partitionOf(each)) ?? 0),
    );
    const fetches = activities.filter((each) => each.kind === "fetch").filter(({ process }) => members.has(process));
    const hasLeft = activities.some((each) => each.kind === "leave" && each.group === group);
    for (const record of pending) {
      const [name, { offset }] = [partitionOf(record), record];
      const { length } = fetches.filter(
        (each) => each.partition === name && each.first <= offset && offset <= each.last,
      );
      if (length < (hasLeft ? 1 : DELIVERIES_MIN)) continue;
      const text = `Group ${group} fetched ${name}@${offset} ${counted(length, "time")}, and never committed it.`;
      return { lag: pending.length, text };
    }
    return [];
  });
}
