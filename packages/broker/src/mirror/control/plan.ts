/** Reads the state of the source, and brings this cluster's topics and access rules into line with it. */
import { errorCodes, type MetadataResponse } from "@chronik/kafka-protocol";
import { mapTasks, type Task } from "@chronik/wal/internal";
import type { MetadataCommand, MetadataImage } from "../../metadata/index.ts";
import { commit } from "../commit.ts";
import { attempt, MirrorError } from "../error.ts";
import { expectedSettings, isFetched, type MirrorSettings, mirrorTopics, promotedTopics } from "../settings.ts";
import { NO_GROUPS, readGroups, type SourceGroups } from "../source/groups.ts";
import { type AccessPlan, NO_ACCESS_PLAN, planAcls, planQuotas } from "./access.ts";
import { type ControlContext, listOf, type Problem } from "./context.ts";
import { withRegistryTopic } from "./schemas.ts";
import { planTopics, type TopicsPlan } from "./topics.ts";

const PROPOSALS_AT_ONCE = 16;

export interface Plan extends TopicsPlan {
  /** The time before anything was read. */
  readonly atMs: number;
  readonly source: MetadataResponse;
  /** They were read before the topics, so every topic that these groups had written to is known. */
  readonly groups: SourceGroups | MirrorError;
  readonly acls: AccessPlan;
  readonly quotas: AccessPlan;
}

export interface PlanOptions {
  /** Whether to find out which groups have offsets in an open transaction. */
  readonly requireStable?: boolean;
  /** The promoted topics that count as never copied. */
  readonly forgotten?: readonly string[];
}

export function* readPlan(context: ControlContext, settings: MirrorSettings, options: PlanOptions = {}): Task<Plan> {
  const { requireStable = false, forgotten = [] } = options;
  const { client, services } = context;
  const { skippedParts } = settings;
  const atMs = Math.floor(services.ports.clock.nowMs());
  yield* client.describe([]);
  const groups = skippedParts.includes("groups") ? NO_GROUPS : yield* attempt(readGroups(client, { requireStable }));
  const source = yield* withRegistryTopic(context, settings, yield* client.describe(null));
  const topics = yield* planTopics(context, settings, source, forgotten);
  // They are read after the topics, so a new topic never arrives before the ACLs that were created for it.
  const promoted = [...promotedTopics(services.image()).keys()].filter((name) => !forgotten.includes(name));
  const scope = { copied: topics.topics.map(({ source: { name } }) => name), promoted };
  const replaced = checkReplaced(services.image(), source, forgotten);
  const acls = replaced ?? (skippedParts.includes("acls") ? NO_ACCESS_PLAN : yield* planAcls(context, scope));
  const quotas = replaced !== null || skippedParts.includes("quotas") ? NO_ACCESS_PLAN : yield* planQuotas(context);
  const messages = [acls.problem, quotas.problem].filter((message) => message !== null);
  const { deniedGroupIds, shareGroupIds } = groups instanceof MirrorError ? NO_GROUPS : groups;
  if (deniedGroupIds.length > 0) {
    const remedy = "grant Describe on these groups at the source, or pass --skip groups";
    messages.push(`cannot read the offsets of ${listOf(deniedGroupIds)}; ${remedy}`);
  }
  const notes = [...topics.notes, ...acls.notes, ...quotas.notes];
  if (shareGroupIds.length > 0)
    notes.push(`the progress of share groups and queues is not copied: ${listOf(shareGroupIds)}`);
  if (skippedParts.length > 0) notes.push(`skipped: ${skippedParts.join(", ")}`);
  const problems = [...messages.map((message) => ({ topic: null, message })), ...topics.problems];
  return { ...topics, atMs, source, groups, acls, quotas, problems, notes };
}

/** A source that has lost its disks can return with its cluster id. Its empty ACLs must not replace the last copy. */
function checkReplaced(
  image: MetadataImage,
  source: MetadataResponse,
  forgotten: readonly string[],
): AccessPlan | null {
  const present = new Set(source.topics.map(({ topicId }) => topicId));
  const promoted = [...promotedTopics(image)].filter(([name]) => !forgotten.includes(name));
  const copies = [...mirrorTopics(image).map(({ mirror }) => mirror), ...promoted.map(([, topic]) => topic)].filter(
    isFetched,
  );
  if (copies.length === 0 || copies.some(({ sourceTopicId }) => present.has(sourceTopicId))) return null;
  const problem =
    "the source shows none of the mirrored topics and may have been replaced, so ACLs, quotas and new topics are not " +
    "copied; end the mirror with chronik mirror promote --all --force, or delete its topics and start it again";
  return { ...NO_ACCESS_PLAN, problem };
}

/** Makes the changes of a plan. Returns its problems, and those of the changes that were rejected. */
export function* applyPlan({ services }: ControlContext, plan: Plan, expected: string): Task<Problem[]> {
  const problems = [...plan.problems];
  function* apply(command: MetadataCommand, what: string, topic: string | null = null): Task<boolean> {
    const failure = yield* attempt(commit(services, command));
    if (!(failure instanceof MirrorError)) return true;
    if (failure.code !== errorCodes.INVALID_REQUEST) throw failure;
    problems.push({ topic, message: `cannot copy ${what}: ${failure.message}` });
    return false;
  }
  function* applyAccess({ changes, problem }: AccessPlan, what: string): Task<boolean> {
    return changes.length === 0 ? problem === null : yield* apply({ kind: "mirrorAccess", expected, changes }, what);
  }
  const hasAcls = yield* applyAccess(plan.acls, "the ACLs");
  yield* applyAccess(plan.quotas, "the quotas");
  for (const command of plan.deletions) yield* commit(services, command);
  yield* mapTasks(plan.topics, PROPOSALS_AT_ONCE, function* ({ source: { name }, command }) {
    if (command === null || expectedSettings(services.image()) !== expected) return;
    if (hasAcls || command.kind !== "createTopic") yield* apply(command, `topic ${name}`, name);
    else problems.push({ topic: name, message: `topic ${name} is not created until the ACLs have been copied` });
  });
  return problems;
}
