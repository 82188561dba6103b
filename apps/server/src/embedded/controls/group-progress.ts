import { type GroupOffset, type GroupView, keyOf } from "@chronik/client";
import { counted } from "@chronik/common";
import { metadata } from "@chronik/kafka-protocol";
import { ControlError } from "./control-error.ts";
import { committedBy, coordinatorOf, listLocalGroups, shareOffsetsOf, viewOf } from "./local-groups.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { expectInteger } from "./named.ts";
import { hasUnreadRecords } from "./read-records.ts";
import { pause, transientReason } from "./retry.ts";
import type { Testbed } from "./testbed.ts";
import { type ReadablePart, readableParts } from "./topic-offsets.ts";
import { partitionsOf } from "./topic-partitions.ts";

const DEFAULT_TIMEOUT_MS = 30_000;
/** Vitest and Jest end a test after 5 seconds, some of which the test has used before it starts to wait. */
const WARNING_AFTER_MS = 3000;
const LISTED_GROUPS_MAX = 20;

/**
 * Waits until a group has consumed all records.
 *
 * A test runner usually gives up before the default timeout and then discards the error. The diagnosis is therefore
 * also emitted as a process warning, which fails no test: after a few seconds, or when the broker closes during the
 * wait.
 */
export async function untilConsumed(
  { nodes, signal }: Pick<Testbed, "nodes" | "signal">,
  group: string,
  options: { readonly topic?: string; readonly timeoutMs?: number },
): Promise<void> {
  const { topic, timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  expectInteger("timeoutMs", timeoutMs, 0);
  const startMs = performance.now();
  let diagnosis: string | null = null;
  let hasWarned = false;
  const warn = (when: string) => {
    if (hasWarned || diagnosis === null) return;
    hasWarned = true;
    const message = `untilConsumed() is still waiting for group ${group} ${when}: ${diagnosis}`;
    process.emitWarning(message, { code: "CHRONIK_UNTIL_CONSUMED" });
  };
  try {
    for (;;) {
      const missing = await describeUnconsumed(nodes, group, topic).catch(transientReason);
      signal.throwIfAborted();
      if (missing === null) return;
      const groups = await describeGroups(nodes).catch(transientReason);
      signal.throwIfAborted();
      diagnosis = `${missing}; ${groups}`;
      const waitedMs = performance.now() - startMs;
      if (waitedMs >= timeoutMs) {
        const message = `group ${group} did not consume all records within ${timeoutMs} ms: ${diagnosis}`;
        throw new ControlError("TIMED_OUT", message);
      }
      if (options.timeoutMs === undefined && waitedMs >= WARNING_AFTER_MS) warn(`after ${WARNING_AFTER_MS} ms`);
      await pause(signal);
    }
  } catch (error) {
    if (signal.aborted) warn("as the broker closes");
    throw error;
  }
}

/**
 * Describes what a group has not consumed yet, or returns null if it has consumed everything. A group that does not
 * exist yet counts as a consumer group without offsets.
 *
 * @param topic Default: the topics that its members subscribe to or that it has offsets for.
 */
async function describeUnconsumed(nodes: LocalNodes, group: string, topic?: string): Promise<string | null> {
  const coordinator = await coordinatorOf(nodes, group);
  const view = await viewOf(nodes, group, coordinator);
  const partsOf = async (withOffsets: readonly string[]) => {
    const parts: ReadablePart[][] = [];
    for (const each of topic === undefined ? await topicsOf(nodes, view, withOffsets) : [topic]) {
      parts.push(await readableParts(nodes, await partitionsOf(nodes, each)));
    }
    return parts.flat();
  };
  if (view.type === "share") {
    const offsets = await shareOffsetsOf(nodes, group, coordinator);
    return describeUnacknowledged(nodes, await partsOf(offsets.map((each) => each.topic)), offsets);
  }
  const committed = await committedBy(nodes, group, coordinator);
  const missing: string[] = [];
  for (const part of await partsOf([...committed.keys()])) {
    const { partition, start, end } = part;
    const offset = committed.get(part.topic)?.get(partition);
    if (!(await hasUnreadRecords(nodes, part, Math.max(offset ?? 0, start)))) continue;
    const name = `${part.topic}-${partition}`;
    if (offset === undefined) missing.push(`nothing of ${name}, which has ${end - start} records`);
    else missing.push(`${name} up to offset ${offset} of ${end}`);
  }
  return missing.length === 0 ? null : `it has committed ${missing.join(", ")}`;
}

/** Describes the records that a share group has neither accepted nor archived, or returns null if there are none. */
async function describeUnacknowledged(
  nodes: LocalNodes,
  parts: readonly ReadablePart[],
  offsets: readonly GroupOffset[],
): Promise<string | null> {
  const byPartition = new Map(offsets.map((each) => [keyOf(each), each]));
  const missing: string[] = [];
  for (const part of parts) {
    const { offset = null, lag } = byPartition.get(keyOf(part)) ?? {};
    const from = Math.max(offset ?? 0, part.start);
    // The stored start offset may trail records that are done, but the lag excludes them.
    if (lag === 0 || !(await hasUnreadRecords(nodes, part, from))) continue;
    const name = `${part.topic}-${part.partition}`;
    const records = counted(Math.min(part.end - from, lag ?? Number.POSITIVE_INFINITY), "record");
    if (offset === null) missing.push(`has not fetched from ${name}, which has ${records}`);
    else missing.push(`has not finished ${records} of ${name}, from offset ${from}`);
  }
  return missing.length === 0 ? null : `it ${missing.join(", and ")}`;
}

/**
 * Returns the existing topics that the group subscribes to or has offsets for.
 *
 * @throws ControlError NOT_NOW if there are none.
 */
async function topicsOf(
  nodes: LocalNodes,
  { state, members }: GroupView,
  committed: readonly string[],
): Promise<readonly string[]> {
  const named = new Set([...members.flatMap(({ topics }) => topics), ...committed]);
  const { topics } = await nodes.requestAny(metadata, { topics: null });
  const existing = topics.flatMap(({ name }) => (name !== null && named.has(name) ? [name] : []));
  if (existing.length > 0) return existing;
  if (members.length === 0) throw new ControlError("NOT_NOW", "it has no members and no committed offsets");
  const wanted = new Set([...named, ...members.flatMap(({ pattern }) => (pattern === null ? [] : [`/${pattern}/`]))]);
  if (wanted.size === 0) throw new ControlError("NOT_NOW", `it is in state ${state} and has no topics yet`);
  throw new ControlError("NOT_NOW", `no topic matches its subscription (${[...wanted].join(", ")})`);
}

/** Lists the groups that exist, which reveals a mistyped group id. */
async function describeGroups(nodes: LocalNodes): Promise<string> {
  const groups = (await listLocalGroups(nodes)).map(({ groupId, groupState }) => `${groupId} (${groupState})`).sort();
  if (groups.length === 0) return "no groups exist";
  const more = groups.length > LISTED_GROUPS_MAX ? ` and ${groups.length - LISTED_GROUPS_MAX} more` : "";
  return `existing groups: ${groups.slice(0, LISTED_GROUPS_MAX).join(", ")}${more}`;
}
