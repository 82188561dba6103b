/** Makes mirror topics writable. */
import { errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { promoteMirror } from "@chronik/kafka-protocol/internal";
import { matchesPattern } from "@chronik/kafka-protocol/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { OFFSETS_TOPIC, SCHEMAS_TOPIC } from "../../metadata/index.ts";
import { commit, ENTRIES_PER_COMMAND } from "../commit.ts";
import { invalid, MirrorError } from "../error.ts";
import { totalLag } from "../progress.ts";
import {
  expectedSettings,
  followedTopics,
  isFetched,
  type MirrorSettings,
  type MirrorTopic,
  mirrorTopics,
  promotedEntry,
  promotedTopics,
  settingsEntry,
} from "../settings.ts";
import { NO_GROUPS, readGroups, type SourceGroup } from "../source/groups.ts";
import { LATEST, nameOf, readOffsets } from "../source/offsets.ts";
import { type ControlContext, listOf, type Problem } from "./context.ts";
import type { FollowerState } from "./follower.ts";
import { findOmissions } from "./omissions.ts";
import { applyPlan, readPlan } from "./plan.ts";
import { copySchemas, countSkippedIds } from "./schemas.ts";
import { findLaggard, type Publication, publishOffsets, type Snapshot, takeSnapshot } from "./snapshot.ts";

/** The source must stay unchanged for this long. */
const STILL_MS = 1000;
/** Once producers have been seen, they must be silent for longer, because a slow one may only be between two writes. */
const SILENCE_MS = 10_000;
const PRODUCERS = "producers still write at the source";
/** How long one request waits for the copy to catch up. */
const CATCH_UP_MS = 5000;
const CHECK_MS = 100;

type Request = RequestOf<typeof promoteMirror>;
type Response = ResponseInputOf<typeof promoteMirror>;

export function* promote(
  context: ControlContext,
  settings: MirrorSettings,
  request: Request,
  state: FollowerState,
): Task<Response> {
  const image = context.services.image();
  const [promoted, readOnly] = [[...promotedTopics(image).keys()], mirrorTopics(image).map(({ name }) => name)];
  const unknown = request.topics?.find(
    (pattern) => ![...readOnly, ...promoted].some((name) => matchesPattern(pattern, name)),
  );
  if (unknown !== undefined) throw invalid(`no mirror topic matches ${unknown}`);
  const includes = ({ name }: { name: string }) =>
    request.topics?.some((pattern) => matchesPattern(pattern, name)) ?? true;
  const isDone = !mirrorTopics(image).some(includes) && (request.topics !== null || settings.state === "promoted");
  if (isDone) return { notes: ["the topics have already been promoted"] };
  const promotion = { context, settings, request, state, includes, expected: expectedSettings(image) };
  return yield* request.force ? promoteForced(promotion) : promotePlanned(promotion);
}

interface Promotion {
  readonly context: ControlContext;
  readonly settings: MirrorSettings;
  readonly request: Request;
  readonly state: FollowerState;
  readonly includes: (topic: { readonly name: string }) => boolean;
  readonly expected: string;
}

/** Promotes the topics if the source is still, and if this cluster has all of their records and offsets. */
function* promotePlanned(promotion: Promotion): Task<Response> {
  const { context, settings, request, state, includes, expected } = promotion;
  const { clock } = context.services.ports;
  const force = "or pass --force to promote what has been copied";
  if (settings.state !== "following")
    throw invalid(`the mirror is stopped; resume it with chronik mirror start, ${force}`);
  const startMs = clock.monotonicMs();
  const plan = yield* readPlan(context, settings, { requireStable: true });
  const omissions = yield* findOmissions(context, settings, plan);
  const problems = [...(yield* applyPlan(context, plan, expected)), ...omissions.problems];
  const topics = mirrorTopics(context.services.image()).filter(includes);
  for (const { name, mirror } of topics) {
    const message = `the mirror of ${name} has stopped: ${mirror.stopReason}; delete the topic here, ${force}`;
    if (mirror.stopReason !== undefined) problems.push({ topic: name, message });
  }
  for (const topic of (yield* context.progress.collect({ mustBeCurrent: true })).damagedTopics) {
    const message = `the copy of ${topic} is corrupt or lacks records; see chronik status, delete the topic to copy it again, ${force}`;
    problems.push({ topic, message });
  }
  rejectProblems(promotion, problems);
  const offline = plan.source.topics
    .find(({ name }) => name === OFFSETS_TOPIC)
    ?.partitions.some(({ leaderId }) => leaderId < 0);
  if (offline) return { waitsFor: ["some groups have no coordinator at the source"] };
  const snapshot = yield* takeSnapshot(context, plan);
  if ("message" in snapshot) return { waitsFor: [snapshot.message] };
  const stillSinceMs = clock.monotonicMs();
  // A source that has lost records and has grown back has the same end, so it must have confirmed the copy since.
  const publication = yield* catchUp(promotion, snapshot, startMs);
  yield* sleep(Math.max(0, Math.ceil(stillSinceMs + STILL_MS - clock.monotonicMs())));
  let waitsFor = yield* findActivity(promotion, snapshot);
  const ends = JSON.stringify(topics.map(({ topicId }) => snapshot.ends.get(topicId)));
  const isRecent = clock.monotonicMs() - state.written.atMs < SILENCE_MS;
  if (waitsFor.some((reason) => reason.startsWith(PRODUCERS)))
    state.written = { atMs: clock.monotonicMs(), ends: null };
  else if (isRecent && (state.written.ends ?? ends) !== ends) state.written = { atMs: clock.monotonicMs(), ends };
  else if (isRecent) state.written = { ...state.written, ends };
  if (isRecent && waitsFor.length === 0)
    waitsFor = [`producers wrote at the source within the last ${SILENCE_MS / 1000} s`];
  // A registry is read only once the source is still, and that can take long enough for the source to change again.
  const schemaNotes = waitsFor.length === 0 && includes({ name: SCHEMAS_TOPIC }) ? yield* copySchemas(context) : null;
  if (schemaNotes !== null) waitsFor = yield* findActivity(promotion, snapshot);
  if (waitsFor.length > 0) return { waitsFor };
  if (typeof publication === "string") return { waitsFor: [publication] };
  // The application that wrote these topics may read others, which stay mirrors. Only now are its offsets known to be
  // final.
  if (!followedTopics(context.services.image()).every(includes)) {
    const rest = yield* takeSnapshot(context, yield* readPlan(context, settings));
    const last = "message" in rest ? rest.message : yield* catchUp(promotion, rest);
    if (typeof last === "string") return { waitsFor: [last] };
  }
  // A topic that has stopped meanwhile was left out of the checks.
  const current = topics.map(({ topicId }) => context.services.image().topics.get(topicId)?.mirror);
  if (current.some((mirror) => mirror === undefined || "stopReason" in mirror)) {
    throw new MirrorError("a topic has changed during the promotion", errorCodes.REQUEST_TIMED_OUT);
  }
  if (!request.dryRun) yield* finish(promotion, topics, snapshot.ends, yield* schemaIdsToSkip(promotion, topics));
  const notes = [...plan.notes, ...omissions.notes, ...(schemaNotes ?? [])];
  const { movedGroupIds } = publication;
  if (movedGroupIds.length > 0)
    notes.push(`these groups already consume here, and keep their own offsets: ${listOf(movedGroupIds)}`);
  return { topics: topics.map(({ name }) => ({ name, lagOffsets: 0, lagMs: 0 })), offsetsAgeMs: 0, notes };
}

/** Publishes the offsets once the copy has passed the snapshot. Returns the reason if that takes too long. */
function* catchUp(promotion: Promotion, snapshot: Snapshot, confirmedSinceMs?: number): Task<Publication | string> {
  const { context } = promotion;
  const { clock } = context.services.ports;
  for (const endMs = clock.monotonicMs() + CATCH_UP_MS; ; yield* sleep(CHECK_MS)) {
    const lagMsMax = confirmedSinceMs === undefined ? undefined : clock.monotonicMs() - confirmedSinceMs;
    const laggard = findLaggard(context, snapshot, yield* context.progress.collect(), lagMsMax);
    if (laggard === null) break;
    if (clock.monotonicMs() >= endMs) return laggard.message;
  }
  const publication = yield* publishOffsets(context, snapshot, new Map());
  rejectProblems(promotion, publication.problems);
  return publication.failure ?? publication;
}

function rejectProblems({ includes }: Promotion, problems: readonly Problem[]): void {
  const own = problems.filter(({ topic }) => topic === null || includes({ name: topic }));
  const messages = own.map(({ message }) => message);
  if (messages.length > 0) throw invalid(listOf(messages, 20, "\n"));
}

/** Returns what shows that clients still use the topics at the source. */
function* findActivity({ context, settings, includes }: Promotion, snapshot: Snapshot): Task<string[]> {
  const { client, services } = context;
  const partitions = snapshot.partitions.filter(({ topic }) => includes({ name: topic }));
  const { groups } = settings.skippedParts.includes("groups")
    ? NO_GROUPS
    : yield* readGroups(client, { requireStable: true });
  const stable = yield* readOffsets(client, partitions, { timestamp: LATEST, isCommitted: true });
  const latest = yield* readOffsets(client, partitions, { timestamp: LATEST });
  const ends = new Map(
    mirrorTopics(services.image())
      .filter((topic) => includes(topic) && snapshot.ends.has(topic.topicId))
      .map(({ name, topicId }) => [name, snapshot.ends.get(topicId)!]),
  );
  const reasons = new Map<string, Set<string>>();
  const add = (reason: string, name: string) => reasons.getOrInsert(reason, new Set()).add(name);
  for (const [at, source] of partitions.entries()) {
    const failure = [stable[at], latest[at]].find((offset) => offset instanceof MirrorError);
    if (failure !== undefined) add(`cannot read the end of a partition (${failure.message})`, nameOf(source));
    else if (latest[at] !== ends.get(source.topic)?.[source.partition]) add(PRODUCERS, source.topic);
    else if (stable[at] !== latest[at]) add("transactions are open at the source", source.topic);
  }
  const offsetsOf = ({ offsets }: SourceGroup) => [...offsets].filter(([topic]) => ends.has(topic)).sort();
  const before = new Map(snapshot.groups.map((group) => [group.groupId, JSON.stringify(offsetsOf(group))]));
  for (const group of groups) {
    const offsets = offsetsOf(group);
    // Its members may have processed more than they have committed, which would be processed again here.
    const hasLag = offsets.some(([topic, own]) =>
      own.some(({ partition, offset }) => offset < ends.get(topic)![partition]!),
    );
    if (
      JSON.stringify(offsets) !== (before.get(group.groupId) ?? "[]") ||
      group.unstableTopics.some((topic) => ends.has(topic))
    ) {
      add("groups still commit offsets at the source", group.groupId);
    } else if (group.hasMembers && hasLag)
      add("groups with unread records still have members at the source", group.groupId);
  }
  return Array.from(reasons, ([reason, names]) => `${reason}: ${listOf([...names])}`);
}

/** Promotes what has been copied. The copying is stopped first, so that the recorded ends are final. */
function* promoteForced(promotion: Promotion): Task<Response> {
  const { context, request, state, includes } = promotion;
  const topics = mirrorTopics(context.services.image()).filter(includes);
  const topicIds = topics.map(({ topicId }) => topicId);
  // This can fail, so it precedes the step that cannot be undone.
  const schemaIds = yield* schemaIdsToSkip(promotion, topics);
  const reason = "a forced promotion was interrupted, and must be repeated";
  if (!request.dryRun) yield* commit(context.services, { kind: "stopMirrorTopics", topicIds, reason });
  const progress = yield* context.progress.collect({ mustBeCurrent: true });
  const reports = topics.map((topic) => topic.partitions.map(({ partition }) => progress.of(topic, partition)));
  const ends = new Map(topicIds.map((id, at) => [id, reports[at]!.map((report) => report?.logEndOffset ?? -1)]));
  if (!request.dryRun) yield* finish(promotion, topics, ends, schemaIds);
  const stopped = topics.filter(({ mirror }) => mirror.stopReason !== undefined && mirror.stopReason !== reason);
  return {
    topics: topics.map(({ name }, at) => ({
      name,
      ...totalLag(reports[at]!),
      ...(stopped.includes(topics[at]!) && { lagOffsets: -1 }),
    })),
    notes: [
      ...stopped.map(({ name, mirror }) => `the mirror of ${name} had stopped: ${mirror.stopReason}`),
      ...state.problems
        .filter(({ topic }) => topic === null || includes({ name: topic }))
        .map(({ message }) => message),
    ],
  };
}

/** Returns by how much the promotion of these topics raises the highest schema id. */
function* schemaIdsToSkip({ context }: Promotion, topics: readonly MirrorTopic[]): Task<number> {
  return topics.some(({ name }) => name === SCHEMAS_TOPIC) ? yield* countSkippedIds(context) : 0;
}

/** Many topics take several commands. The mirror ends with the last, so a repeated request promotes the rest. */
function* finish(
  promotion: Promotion,
  topics: readonly MirrorTopic[],
  ends: Snapshot["ends"],
  schemaIds: number,
): Task {
  const { context, settings, request, expected } = promotion;
  const { services } = context;
  const rest = [...topics];
  do {
    const part = rest.splice(0, ENTRIES_PER_COMMAND);
    const entries = part.map(({ name, topicId, mirror }) => {
      const endOffsets = isFetched(mirror) ? ends.get(topicId)! : [];
      return promotedEntry(name, { sourceTopicId: mirror.sourceTopicId, endOffsets });
    });
    if (request.topics === null && rest.length === 0) entries.push(settingsEntry({ ...settings, state: "promoted" }));
    const skippedSchemaIds = part.some(({ name }) => name === SCHEMAS_TOPIC) ? schemaIds : 0;
    const promoted = part.map(({ topicId }) => topicId);
    yield* commit(services, { kind: "alterMirror", expected, replace: false, entries, promoted, skippedSchemaIds });
  } while (rest.length > 0);
  services.ports.logger.info("mirror topics were promoted", { topicCount: topics.length, isForced: request.force });
}
