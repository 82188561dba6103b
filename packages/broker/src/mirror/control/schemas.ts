/**
 * The mirror's rules for schemas. The source's topic `_schemas` is mirrored like any other. If the node's configuration
 * names a registry instead, `_schemas` is a mirror topic with a zero source topic id, which no leader fetches, and the
 * controller appends to it what has changed in that registry.
 *
 * Invariant: an id that this cluster has served keeps its schema.
 */
import { errorCodes, type MetadataResponse, ZERO_UUID } from "@chronik/kafka-protocol";
import { type Task, wait } from "@chronik/wal/internal";
import {
  type MetadataCommand,
  type MetadataImage,
  SCHEMA_ID_GAP,
  SCHEMAS_TOPIC,
  schemasTopicRequest,
  topicNamed,
} from "../../metadata/index.ts";
import type { ReplicaServices } from "../../partitions/index.ts";
import { SchemaLogError, type SchemaLogPage, type SchemaLogPosition } from "../../schema-log/index.ts";
import { commit } from "../commit.ts";
import { attempt, invalid, MirrorError } from "../error.ts";
import type { RegistryContent } from "../ports.ts";
import { isFetched, isSelected, type MirrorSettings } from "../settings.ts";
import type { SourceTopic } from "../source/offsets.ts";
import { type ControlContext, listOf, type Problem } from "./context.ts";
import { type Entries, entriesOf, hasVersions, highestIdIn, inBatches, planChanges } from "./schema-changes.ts";

const NO_REGISTRY = "the file of chronik.mirror.command.config no longer has schema.registry.url";

/** Stands for the registry among the source's topics. */
const REGISTRY_TOPIC = {
  name: SCHEMAS_TOPIC,
  topicId: ZERO_UUID,
  errorCode: errorCodes.NONE,
  isInternal: false,
  partitions: [{ partitionIndex: 0 }],
} as SourceTopic;

/** Returns the source's metadata with the registry as its `_schemas`, if the schemas are copied from a registry. */
export function* withRegistryTopic(
  { client, services }: ControlContext,
  settings: MirrorSettings,
  source: MetadataResponse,
): Task<MetadataResponse> {
  // An existing copy continues the way that it began.
  const mirror = topicNamed(services.image(), SCHEMAS_TOPIC)?.mirror;
  const usesRegistry = mirror
    ? !isFetched(mirror)
    : isSelected(settings, SCHEMAS_TOPIC) && (yield* client.findRegistry()) !== null;
  if (!usesRegistry) return source;
  return { ...source, topics: [...source.topics.filter(({ name }) => name !== SCHEMAS_TOPIC), REGISTRY_TOPIC] };
}

export function registryTopicCommand({ topics, config }: ReplicaServices): MetadataCommand {
  const command = topics.command(schemasTopicRequest(config.options.offsetsTopicReplicationFactor));
  return { ...command, mirror: { sourceTopicId: ZERO_UUID, positions: new Map() } };
}

/**
 * Returns why this cluster, which has no `_schemas`, must not take the source's ids, or null. Only the operator knows
 * whether the ids of a deleted topic were those of the source, as they are when a mirror is reversed.
 */
export function findIdConflict({ highestSchemaId }: MetadataImage, { topics }: MirrorSettings): string | null {
  if (highestSchemaId === undefined || topics.includes(SCHEMAS_TOPIC)) return null;
  return (
    `this cluster has had schemas with ids up to ${highestSchemaId}, which may stand for other schemas at the source; ` +
    `if no record and no running client here uses them differently, add --topic ${SCHEMAS_TOPIC} to the other ` +
    "patterns (by default --topic '*'), or else pass --skip schemas"
  );
}

/** Finds out whether the registry of a plan can be read, and what it has that will not be copied. */
export function* checkRegistry(
  context: ControlContext,
  { topics }: { readonly topics: readonly { readonly source: SourceTopic }[] },
): Task<{ readonly notes: string[]; readonly problems: Problem[] }> {
  if (!topics.some(({ source }) => source === REGISTRY_TOPIC)) return { notes: [], problems: [] };
  const content = yield* attempt(readRegistry(context));
  if (!(content instanceof MirrorError)) return { notes: notesOf(content), problems: [] };
  return { notes: [], problems: [{ topic: SCHEMAS_TOPIC, message: content.message }] };
}

/** Brings `_schemas` up to date. Returns notes on what is not copied, or null if the topic follows no registry. */
export function* copySchemas(context: ControlContext): Task<string[] | null> {
  const { services, schemaLog } = context;
  const topic = topicNamed(services.image(), SCHEMAS_TOPIC);
  if (topic?.mirror === undefined || isFetched(topic.mirror) || topic.mirror.stopReason !== undefined) return null;
  // It is read first, so that the append fails if an earlier controller has appended something newer since.
  const local = yield* readLog(context);
  const content = yield* readRegistry(context);
  const source = entriesOf(content.records);
  if (hasVersions(local.entries) && !source.keys().some((key) => JSON.parse(key).keytype === "SCHEMA")) {
    throw new MirrorError("the source's registry is empty and may have been replaced, so the copy is left as it is");
  }
  const changes = planChanges(local.entries, source);
  if (typeof changes === "string") {
    yield* commit(services, { kind: "stopMirrorTopics", topicIds: [topic.topicId], reason: changes });
    services.ports.logger.error("a mirror topic has stopped", { topic: SCHEMAS_TOPIC, reason: changes });
    throw new MirrorError(`the mirror of ${SCHEMAS_TOPIC} has stopped: ${changes}`, errorCodes.INVALID_REQUEST);
  }
  let { logId, offset } = local.end;
  for (const batch of inBatches(changes)) {
    const isStored = yield* wait<boolean>((done) =>
      schemaLog.append(batch, { logId, offset }, (result) => done(orFailure(result)), { isCopy: true }),
    );
    if (!isStored) throw changedMeanwhile();
    offset += batch.length;
  }
  return notesOf(content);
}

/**
 * Returns by how much a promotion raises the highest id. The source may have issued ids that were not copied, or may
 * still do so. The metadata knows the copied ids only if a registry of this cluster has read them.
 */
export function* countSkippedIds(context: ControlContext): Task<number> {
  const local = yield* attempt(readLog(context));
  // No registry can serve a topic that is invalid.
  if (local instanceof MirrorError && local.code === errorCodes.INVALID_REQUEST) return SCHEMA_ID_GAP;
  if (local instanceof MirrorError) throw local;
  return SCHEMA_ID_GAP + Math.max(0, highestIdIn(local.entries) - (context.services.image().highestSchemaId ?? 0));
}

function* readRegistry({ client }: ControlContext): Task<RegistryContent> {
  const registry = yield* client.findRegistry();
  const failure = (cause: string) => new MirrorError(`cannot read the source's schema registry: ${cause}`);
  if (registry === null) throw failure(NO_REGISTRY);
  return yield* wait<RegistryContent>((done) =>
    registry.read((content) => done(content instanceof Error ? failure(content.message) : content)),
  );
}

function* readLog({ schemaLog }: ControlContext): Task<{ readonly entries: Entries; readonly end: SchemaLogPosition }> {
  const entries = new Map<string, string>();
  for (let offset = 0, logId: string | undefined; ;) {
    const page = yield* wait<SchemaLogPage>((done) => schemaLog.read(offset, (result) => done(orFailure(result))));
    logId ??= page.logId;
    if (page.logId !== logId) throw changedMeanwhile();
    entriesOf(page.records, entries);
    offset = page.nextOffset;
    if (offset >= page.endOffset) return { entries, end: { logId, offset } };
  }
}

function notesOf({ otherContexts }: RegistryContent): string[] {
  return otherContexts.length === 0 ? [] : [`the schemas in these contexts are not copied: ${listOf(otherContexts)}`];
}

function orFailure<Value>(result: Value | SchemaLogError): Value | MirrorError {
  if (!(result instanceof SchemaLogError)) return result;
  if (result.code !== "unavailable") return invalid(result.message);
  return new MirrorError(`in this cluster, ${result.message}`, errorCodes.REQUEST_TIMED_OUT);
}

function changedMeanwhile(): MirrorError {
  return new MirrorError(`topic ${SCHEMAS_TOPIC} has changed while it was read`, errorCodes.REQUEST_TIMED_OUT);
}
