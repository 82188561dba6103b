/** Starts, changes and stops a mirror. */
import type { RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";
import {
  describeMirror,
  MIRROR_PARTS,
  type MirrorPart,
  matchesPattern,
  type startMirror,
  type stopMirror,
} from "@chronik/kafka-protocol/internal";
import type { Task } from "@chronik/wal/internal";
import { LEVELS, topicNamed } from "../../metadata/index.ts";
import type { ReplicaServices } from "../../partitions/index.ts";
import { commit } from "../commit.ts";
import { attempt, invalid, MirrorError } from "../error.ts";
import {
  expectedSettings,
  type MirrorSettings,
  mirrorTopics,
  promotedEntry,
  promotedTopics,
  settingsEntry,
  settingsOf,
} from "../settings.ts";
import { type ControlContext, listOf } from "./context.ts";
import { findOmissions } from "./omissions.ts";
import { readPlan } from "./plan.ts";
import { checkRegistry } from "./schemas.ts";

type Request = RequestOf<typeof startMirror>;

const DEFAULTS = {
  topics: ["*"],
  excludedTopics: [],
  skippedParts: [],
  bytesPerSecond: 0,
  keepsRecords: false,
  sinceMs: -1,
};
const PATTERN = /^[\w.*-]{1,249}$/;
const NO_CHANGE = { kind: "alterMirror", replace: false, promoted: [], skippedSchemaIds: 0 } as const;

export function* start(context: ControlContext, request: Request): Task<ResponseInputOf<typeof startMirror>> {
  const { client, services } = context;
  const image = services.image();
  if (image.featureLevel < LEVELS.safeDefaults) {
    throw invalid("a mirror needs this version on every node, and a finalized upgrade; see chronik features");
  }
  const known = settingsOf(image);
  const resumed = known?.state === "promoted" ? null : known;
  const wanted = withChanges(resumed ?? DEFAULTS, request);
  const { clusterId, brokers, controllerId } = yield* client.describe([]);
  if (known?.state === "promoted" && known.sourceClusterId === clusterId) {
    const remedy =
      "to make that cluster the standby, run this command there; to copy from it again, run chronik mirror stop first";
    throw invalid(`this cluster has taken over from cluster ${clusterId}; ${remedy}`);
  }
  const previous = resumed?.sourceClusterId === clusterId ? resumed : null;
  const own = [...image.nodes.values()].flatMap(({ endpoints }) =>
    endpoints.map(({ host, port }) => `${host}:${port}`),
  );
  if (clusterId === services.options.clusterId && brokers.every(({ host, port }) => own.includes(`${host}:${port}`))) {
    throw invalid("the source is this cluster itself; correct chronik.mirror.bootstrap.servers");
  }
  // Apache Kafka does not know the request.
  const reverse = yield* attempt(client.request(controllerId, describeMirror, {}));
  if (
    !(reverse instanceof MirrorError) &&
    reverse.state === "following" &&
    reverse.settings.sourceClusterId === services.options.clusterId
  ) {
    throw invalid(
      "the source mirrors this cluster, so deleted topics and ACLs would come back; promote its topics first",
    );
  }
  const settings: MirrorSettings = { ...wanted, state: "following", sourceClusterId: clusterId ?? "" };
  // A promoted topic that was deleted here is copied again, and so is every topic in a new mirror.
  const forgotten = [...promotedTopics(image).keys()].filter((name) => previous === null || !topicNamed(image, name));
  const plan = yield* readPlan(context, settings, { forgotten });
  if (plan.groups instanceof MirrorError) throw plan.groups;
  const omissions = yield* findOmissions(context, settings, plan);
  const schemas = yield* checkRegistry(context, plan);
  const obstacles = [...plan.problems, ...omissions.problems, ...schemas.problems].map(({ message }) => message);
  const { nodesWithoutSource } = yield* context.progress.collect();
  if (nodesWithoutSource.length > 0) {
    obstacles.push(
      `set chronik.mirror.bootstrap.servers on node ${listOf(nodesWithoutSource.map(String))} too, and restart it`,
    );
  }
  for (const pattern of request.topics ?? []) {
    const exists = pattern === "*" || plan.source.topics.some(({ name }) => matchesPattern(pattern, name!));
    if (!exists) obstacles.push(`the source shows no topic that matches ${pattern}`);
  }
  const isStarted = obstacles.length === 0 && !request.dryRun;
  if (isStarted) {
    const entries = [settingsEntry(settings), ...forgotten.map((name) => promotedEntry(name, null))];
    yield* commit(services, { ...NO_CHANGE, expected: expectedSettings(image), replace: previous === null, entries });
    services.ports.logger.info("the mirror was started", { sourceClusterId: settings.sourceClusterId });
  }
  const kept = [...promotedTopics(image).keys()].filter((name) => !forgotten.includes(name));
  const names = new Set(plan.topics.map(({ source }) => source.name));
  return {
    isStarted,
    settings: describeSettings(settings),
    topics: plan.topics.map(({ source: { name, partitions }, command }) => {
      return { name, partitionCount: partitions.length, isNew: command?.kind === "createTopic" };
    }),
    groupCount: plan.groups.groups.filter(({ offsets }) => offsets.keys().some((topic) => names.has(topic))).length,
    aclCount: plan.acls.count,
    quotaCount: plan.quotas.count,
    notes: [
      ...(kept.length > 0 ? [`these topics were promoted, and are no longer copied: ${listOf(kept)}`] : []),
      ...plan.notes,
      ...omissions.notes,
      ...schemas.notes,
    ],
    obstacles,
  };
}

/** Stops the copying. Without read-only topics, nothing of the mirror remains. */
export function* stop(services: ReplicaServices): Task<ResponseInputOf<typeof stopMirror>> {
  const image = services.image();
  const settings = settingsOf(image);
  const readOnlyTopicCount = mirrorTopics(image).length;
  if (settings === null) return { readOnlyTopicCount };
  const replace = readOnlyTopicCount === 0;
  const entries = replace ? [] : [settingsEntry({ ...settings, state: "stopped" })];
  yield* commit(services, { ...NO_CHANGE, expected: expectedSettings(image), replace, entries });
  services.ports.logger.info("the mirror was stopped", { readOnlyTopicCount });
  return { readOnlyTopicCount };
}

export function describeSettings(
  settings: MirrorSettings,
): NonNullable<ResponseInputOf<typeof startMirror>["settings"]> {
  const { sourceClusterId, topics, excludedTopics, skippedParts, bytesPerSecond, keepsRecords } = settings;
  const lists = { topics: [...topics], excludedTopics: [...excludedTopics], skippedParts: [...skippedParts] };
  return { sourceClusterId, ...lists, bytesPerSecond, keepsRecords };
}

function withChanges(
  previous: Omit<MirrorSettings, "state" | "sourceClusterId">,
  request: Request,
): Omit<MirrorSettings, "state" | "sourceClusterId"> {
  const { topics, excludedTopics, skippedParts, bytesPerSecond, keepsRecords, sinceMs } = request;
  const malformed = [...(topics ?? []), ...(excludedTopics ?? [])].find((pattern) => !PATTERN.test(pattern));
  if (malformed !== undefined) throw invalid(`${malformed.slice(0, 300)} is neither a topic name nor a pattern with *`);
  if (topics?.length === 0) throw invalid("the list of topics is empty");
  const unknown = skippedParts?.find((part) => !MIRROR_PARTS.includes(part as MirrorPart));
  if (unknown !== undefined)
    throw invalid(`cannot skip ${unknown.slice(0, 300)}; choose from ${MIRROR_PARTS.join(", ")}`);
  return {
    topics: topics ?? previous.topics,
    excludedTopics: excludedTopics ?? previous.excludedTopics,
    skippedParts: (skippedParts as MirrorPart[] | null) ?? previous.skippedParts,
    bytesPerSecond: bytesPerSecond < 0 ? previous.bytesPerSecond : Math.min(bytesPerSecond, Number.MAX_SAFE_INTEGER),
    keepsRecords: keepsRecords < 0 ? previous.keepsRecords : keepsRecords > 0,
    sinceMs: sinceMs < 0 ? previous.sinceMs : Math.min(sinceMs, Number.MAX_SAFE_INTEGER),
  };
}
