/** Translates the JSON in the tagged field `backup` of AlterReplicaLogDirs to the backup operations, and back. */
import { alterReplicaLogDirs, type RequestOf, type ResponseInputOf, ZERO_UUID } from "@chronik/kafka-protocol";
import {
  type BackupOutcomeInput,
  createRestorePoint,
  describeTopicRestore,
  LATEST_POINT,
  restoreTopic,
} from "@chronik/kafka-protocol/internal";
import type { Respond } from "../dispatch/handler.ts";
import type { Dispatch } from "./dispatch.ts";

type JsonObject = Readonly<Record<string, unknown>>;

const MALFORMED = { failure: { message: "the request is malformed, or this version does not support it" } } as const;

export function adaptBackup(
  request: RequestOf<typeof alterReplicaLogDirs>,
  dispatch: Dispatch,
  respond: Respond<typeof alterReplicaLogDirs>,
): void {
  if (request.backup === null) return dispatch(alterReplicaLogDirs, request, respond);
  const json = parseObject(request.backup);

  const point = json?.kind === "now" ? readNow(json) : null;
  if (point !== null) {
    return dispatch(createRestorePoint, point, (response) => {
      const { timeMs = -1, waitsFor = null, change } = response;
      // Only the first of the repeated requests is a change.
      respond(
        legacyResponse(response, { timeMs: timeMs === -1 ? null : timeMs, waitsFor, ...(change && { isNew: true }) }),
      );
    });
  }

  const restore = json?.kind === "restoreTopic" ? readRestoreTopic(json) : null;
  if (restore !== null) {
    return dispatch(restoreTopic, restore, (response) => {
      const { timeMs, gaps, partitions, offsets, dataBytes, warnings, topicId } = response;
      respond(legacyResponse(response, { timeMs, gaps, partitions, offsets, dataBytes, warnings, topicId }));
    });
  }

  const status = json?.kind === "restoreStatus" ? readRestoreStatus(json) : null;
  if (status !== null) {
    return dispatch(describeTopicRestore, status, (response) => {
      const { finished, restoredBytes, problem, isDone } = response;
      respond(legacyResponse(response, { finished, restoredBytes, problem, isDone }));
    });
  }

  // No operation runs. The empty request only makes sure that a client without permission is denied and logged.
  dispatch(alterReplicaLogDirs, { ...request, dirs: [] }, ({ backup }) => {
    respond(legacyResponse({ ...MALFORMED, errorCode: backup?.errorCode }, {}));
  });
}

function legacyResponse(
  { errorCode, failure, change }: BackupOutcomeInput,
  result: JsonObject,
): ResponseInputOf<typeof alterReplicaLogDirs> {
  if (errorCode) return { backup: { errorCode } };
  if (!failure) return { backup: { response: JSON.stringify(result), change } };
  const { message: error, isTransient = false, isInProgress } = failure;
  const response = JSON.stringify({ error, isTransient, ...(isInProgress && { isInProgress }) });
  return { backup: { response, change } };
}

function readNow({ id, full = false, takeOver = false }: JsonObject): RequestOf<typeof createRestorePoint> | null {
  if (typeof id !== "string" || typeof full !== "boolean" || typeof takeOver !== "boolean") return null;
  return { id, full, takeOver };
}

function readRestoreTopic(json: JsonObject): RequestOf<typeof restoreTopic> | null {
  const { id = "", topic, name, allowPartial = false, dryRun = false } = json;
  if (typeof id !== "string" || typeof topic !== "string" || typeof name !== "string") return null;
  if (typeof allowPartial !== "boolean" || typeof dryRun !== "boolean") return null;
  const atMs = readTime(json.atMs);
  const configs = readConfigs(json.configs);
  if (atMs === null || configs === null) return null;
  return { id, topic, name, atMs, allowPartial, configs, dryRun, recordsOnly: false };
}

function readTime(atMs: unknown): number | null {
  if (atMs === undefined) return LATEST_POINT;
  return typeof atMs === "number" && Math.abs(atMs) <= Number.MAX_SAFE_INTEGER ? Math.floor(atMs) : null;
}

function readConfigs(json: unknown): RequestOf<typeof restoreTopic>["configs"] | null {
  if (!isObject(json)) return null;
  const configs: RequestOf<typeof restoreTopic>["configs"] = [];
  for (const [name, value] of Object.entries(json)) {
    if (typeof value !== "string") return null;
    configs.push({ name, value });
  }
  return configs;
}

function readRestoreStatus({ name, topicId = ZERO_UUID }: JsonObject): RequestOf<typeof describeTopicRestore> | null {
  return typeof name === "string" && typeof topicId === "string" ? { name, topicId } : null;
}

/** Returns null unless the text is a JSON object. */
function parseObject(text: string): JsonObject | null {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? value : null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

function isObject(value: unknown): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
