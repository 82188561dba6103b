/** Reads the state of the source, and brings this cluster's topics and access rules into line with it. */
import {
  describeLogDirs,
  describeUserScramCredentials,
  errorCodes,
  type MetadataResponse,
} from "@chronik/kafka-protocol";
import { isVendorTopic } from "@chronik/kafka-protocol/internal";
import { mapTasks, type Task } from "@chronik/wal/internal";
import { type MetadataCommand, SCHEMAS_TOPIC, scramUsers } from "../../metadata/index.ts";
import { commit } from "../commit.ts";
import { attempt, MirrorError } from "../error.ts";
import { expectedSettings, isSelected, type MirrorSettings } from "../settings.ts";
import { NO_GROUPS, readGroups, type SourceGroups } from "../source/groups.ts";
import { type AccessPlan, NO_ACCESS_PLAN, planAcls, planQuotas } from "./access.ts";
import { type ControlContext, listOf, type Problem } from "./context.ts";
import { withRegistryTopic } from "./schemas.ts";
import { planTopics, type TopicsPlan } from "./topics.ts";

const PROPOSALS_AT_ONCE = 16;
const IMPORT = "chronik mirror import-users copies SCRAM users from Kafka's metadata directory";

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
  const acls = skippedParts.includes("acls") ? NO_ACCESS_PLAN : yield* planAcls(context);
  const quotas = skippedParts.includes("quotas") ? NO_ACCESS_PLAN : yield* planQuotas(context);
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

/** Finds what else will be missing here. It is too expensive for every round. */
export function* findOmissions(
  { client, services }: ControlContext,
  settings: MirrorSettings,
  { source }: Plan,
): Task<{ readonly notes: string[]; readonly problems: Problem[] }> {
  const visible = new Set(source.topics.flatMap(({ name }) => name ?? []));
  const notes: string[] = [];
  const vendor = source.topics.filter(
    ({ name, isInternal }) => !isInternal && isVendorTopic(name!) && !isSelected(settings, name!),
  );
  if (vendor.length > 0)
    notes.push(`the brokers' own topics are not copied: ${listOf(vendor.map(({ name }) => name!))}`);
  if (!visible.has(SCHEMAS_TOPIC) && isSelected(settings, SCHEMAS_TOPIC)) {
    const remedy = "to copy them from a registry, set schema.registry.url in the file of chronik.mirror.command.config";
    notes.push(`no schemas are copied, because the source shows no topic ${SCHEMAS_TOPIC}; ${remedy}`);
  }
  // An empty list means all users. So does null, but Kafka then sends no response if it denies the request.
  const users = yield* attempt(client.request(null, describeUserScramCredentials, { users: [] }));
  if (users instanceof MirrorError || users.errorCode !== errorCodes.NONE) {
    notes.push(`users are not copied, and the source does not list them; ${IMPORT}`);
  } else {
    const known = scramUsers(services.image());
    const missing = users.results.map(({ user }) => user).filter((user) => !known.has(user));
    if (missing.length > 0) notes.push(`these SCRAM users are missing here: ${listOf(missing.sort(), 100)}; ${IMPORT}`);
  }
  // Metadata silently omits the topics that the mirror may not describe. The log directories list them all.
  const directories = yield* attempt(
    mapTasks(client.brokerIds, 8, (id) => client.request(id, describeLogDirs, { topics: null })),
  );
  if (directories instanceof MirrorError || directories.some(({ results }) => results.length === 0)) {
    notes.push(
      "topics and groups that the mirror's user may not describe are not copied, and the source does not list them",
    );
    return { notes, problems: [] };
  }
  const stored = directories.flatMap(({ results }) => results.flatMap(({ topics }) => topics.map(({ name }) => name)));
  const unseen = [...new Set(stored)].filter((name) => !visible.has(name) && isSelected(settings, name)).sort();
  const checked = unseen.length === 0 ? [] : (yield* client.describe(unseen)).topics;
  const problems = checked.flatMap(({ name, errorCode }) => {
    const remedy = "grant Read and DescribeConfigs on it, or leave it out with --exclude";
    const message = `the mirror's user may not describe topic ${name} at the source; ${remedy}`;
    return errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? { topic: name, message } : [];
  });
  return { notes, problems };
}
