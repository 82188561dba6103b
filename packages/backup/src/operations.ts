import { type BackupOperations, NO_LEADER, storedTopic, topicNamed } from "@chronik/broker/internal";
import { type RequestOf, type ResponseInputOf, ZERO_UUID } from "@chronik/kafka-protocol";
import {
  type BackupOutcomeInput,
  type confirmMoves,
  createRestorePoint,
  describeTopicRestore,
  LATEST_POINT,
  releaseHolds,
  repairBackup,
  restoreTopic,
} from "@chronik/kafka-protocol/internal";
import type { Scope, Task } from "@chronik/wal/internal";
import { timeText } from "./bucket/catalog.ts";
import { hasCode, rejected, unavailable } from "./error.ts";
import type { OffsetRange, TopicRestorePlan } from "./messages.ts";
import type { BackupNode } from "./node.ts";
import { releaseForeignHolds } from "./ownership/foreign-holds.ts";
import type { Ownership } from "./ownership/ownership.ts";
import type { Searches } from "./restore/searches.ts";
import type { TopicRestorer } from "./restore/topic-restorer.ts";
import type { SearchResult } from "./restore/topic-search.ts";
import { beginTopicRestore } from "./restore/topic-source.ts";

/** The maximum number of requests of each operation that are in progress. */
const REQUESTS_MAX = 16;
/** The number of repairs whose start is remembered, so that the audit log has one entry for each. */
const AUDITED_REPAIRS_MAX = 100;
const REPAIR_ID_LENGTH_MAX = 100;
/** The range of a JavaScript date. */
const TIME_MS_MAX = 8.64e15;

type Respond<Api> = (response: ResponseInputOf<Api>) => void;

export interface OperationParts {
  readonly node: BackupNode;
  readonly scope: Scope;
  readonly ownership: Ownership;
  readonly restorer: TopicRestorer;
  readonly searches: Searches<SearchResult>;
  isRunning(): boolean;
}

/** Serves the requests of `chronik backup` and `chronik restore`. */
export class Operations implements BackupOperations {
  readonly #parts: OperationParts;
  /** The number of requests in progress, by API key. */
  readonly #inProgress = new Map<number, number>();
  readonly #auditedRepairs = new Set<string>();

  constructor(parts: OperationParts) {
    this.#parts = parts;
  }

  createRestorePoint(request: RequestOf<typeof createRestorePoint>, respond: Respond<typeof createRestorePoint>): void {
    this.#run(createRestorePoint.key, requestPoint(this.#parts, request), respond);
  }

  restoreTopic(request: RequestOf<typeof restoreTopic>, respond: Respond<typeof restoreTopic>): void {
    let attempted = "";
    const task = beginRestore(this.#parts, request, (change) => {
      attempted = `attempted ${change}`;
    });
    this.#run(restoreTopic.key, task, (response) => {
      respond(response.failure ? { ...response, change: attempted } : response);
    });
  }

  describeTopicRestore(
    request: RequestOf<typeof describeTopicRestore>,
    respond: Respond<typeof describeTopicRestore>,
  ): void {
    this.#run(describeTopicRestore.key, readProgress(this.#parts, request), respond);
  }

  repairBackup(request: RequestOf<typeof repairBackup>, respond: Respond<typeof repairBackup>): void {
    let attempted = "";
    // The leader continues without the client, so the start of a repair is audited, and not only its result.
    const task = requestRepair(this.#parts, request, (change) => {
      if (this.#isNewRepair(`${request.id} ${change}`)) attempted = change;
    });
    this.#run(repairBackup.key, task, (response) => {
      respond({ ...response, change: [attempted, response.change].filter(Boolean).join("; ") });
    });
  }

  confirmMoves(request: RequestOf<typeof confirmMoves>, respond: Respond<typeof confirmMoves>): void {
    this.#parts.ownership.confirmMoves(request, respond);
  }

  releaseHolds(request: RequestOf<typeof releaseHolds>, respond: Respond<typeof releaseHolds>): void {
    const { node, ownership } = this.#parts;
    this.#run(releaseHolds.key, releaseForeignHolds(node, request, ownership.mayDelete), respond);
  }

  #isNewRepair(key: string): boolean {
    const known = this.#auditedRepairs;
    if (known.has(key)) return false;
    if (known.size >= AUDITED_REPAIRS_MAX) known.delete(known.values().next().value!);
    known.add(key);
    return true;
  }

  /** Responds with the result of the task, or with its error as a failure. */
  #run<Response>(
    apiKey: number,
    task: Task<Response>,
    respond: (response: Response | BackupOutcomeInput) => void,
  ): void {
    const { node, scope, isRunning } = this.#parts;
    if (!isRunning()) return respond({ failure: { message: "the node is starting or stopping", isTransient: true } });
    const count = this.#inProgress.get(apiKey) ?? 0;
    if (count >= REQUESTS_MAX) {
      return respond({ failure: { message: "too many requests are in progress", isTransient: true } });
    }
    this.#inProgress.set(apiKey, count + 1);
    scope.runCatching(task, (result) => {
      this.#inProgress.set(apiKey, this.#inProgress.get(apiKey)! - 1);
      if (hasCode(result, "IN_PROGRESS")) {
        respond({ failure: { message: result.message, isTransient: true, isInProgress: true } });
      } else if (result instanceof Error) {
        respond({ failure: { message: node.describe(result), isTransient: hasCode(result, "CLUSTER_UNAVAILABLE") } });
      } else {
        respond(result);
      }
    });
  }
}

function* requestPoint(
  { node }: OperationParts,
  { id, full, takeOver }: RequestOf<typeof createRestorePoint>,
): Task<ResponseInputOf<typeof createRestorePoint>> {
  const { timeMs, waitsFor, isNew } = yield* node.ask(node.host.controllerId(), { kind: "now", id, full, takeOver });
  const flags = `${full ? " --full" : ""}${takeOver ? " --take-over" : ""}`;
  return { timeMs: timeMs ?? -1, waitsFor, change: isNew ? `backup now${flags}` : "" };
}

/** @param onAttempt Receives a change that may take effect although the request fails. */
function* beginRestore(
  { node, searches }: OperationParts,
  request: RequestOf<typeof restoreTopic>,
  onAttempt: (change: string) => void,
): Task<ResponseInputOf<typeof restoreTopic>> {
  const atMs = request.atMs === LATEST_POINT ? undefined : request.atMs;
  if (Math.abs(atMs ?? 0) > TIME_MS_MAX)
    throw rejected(`the time ${atMs} is out of range; specify milliseconds since 1970`);
  const configs = Object.fromEntries(request.configs.map(({ name, value }) => [name, value]));
  const overrides = Object.entries(configs).map(([name, value]) => `, ${name}=${value}`);
  const changeOf = ({ timeMs }: TopicRestorePlan): string =>
    `restore of topic ${request.topic} of ${timeText(timeMs)} as ${request.name}${overrides.join("")}`;
  const onPropose = (proposed: TopicRestorePlan): void => onAttempt(changeOf(proposed));
  const plan = yield* beginTopicRestore(node, searches, { ...request, atMs, configs }, onPropose);
  return { ...plan, change: request.dryRun ? "" : changeOf(plan) };
}

/** @param onAttempt Receives a change that may take effect although the request fails. */
function* requestRepair(
  { node }: OperationParts,
  { id, topicId, partition, dryRun, gaps, lostBackups }: RequestOf<typeof repairBackup>,
  onAttempt: (change: string) => void,
): Task<ResponseInputOf<typeof repairBackup>> {
  if (id.length > REPAIR_ID_LENGTH_MAX) throw rejected(`the id must have at most ${REPAIR_ID_LENGTH_MAX} characters`);
  const invalid = gaps.find(({ firstOffset, endOffset }) => firstOffset < 0 || endOffset <= firstOffset);
  if (invalid !== undefined) {
    throw rejected(`the gap from offset ${invalid.firstOffset} up to ${invalid.endOffset} is empty or negative`);
  }
  // The client may have learned of the partition from another node.
  if (storedTopic(node.host.image(), topicId)?.partitions[partition] === undefined) yield* node.syncMetadata();
  // Damage to its tiered records can keep a deleted topic from getting its final point.
  const topic = storedTopic(node.host.image(), topicId);
  if (topic === undefined) throw rejected("the topic was deleted");
  const leader = topic.partitions[partition]?.leader;
  if (leader === undefined) throw rejected(`topic ${topic.name} has no partition ${partition}`);
  const name = `${topic.name}-${partition}`;
  if (leader === NO_LEADER) throw unavailable(`${name} has no leader`);
  if (!dryRun) onAttempt(`backup repair of ${name}${gaps.length > 0 ? `, with gaps for ${rangesText(gaps)}` : ""}`);
  const result = yield* node.ask(leader, { kind: "repair", id, topicId, partition, dryRun, gaps, lostBackups });
  const hasRecorded = result.isDone && result.recorded.length > 0;
  const change = hasRecorded ? `recorded gaps in ${name} for ${rangesText(result.recorded)}` : "";
  return { ...result, partitionCount: topic.partitions.length, change };
}

function rangesText(ranges: readonly OffsetRange[]): string {
  return `offsets ${ranges.map(({ firstOffset, endOffset }) => `${firstOffset} to ${endOffset - 1}`).join(", ")}`;
}

function* readProgress(
  { node, restorer }: OperationParts,
  { name, topicId }: RequestOf<typeof describeTopicRestore>,
): Task<ResponseInputOf<typeof describeTopicRestore>> {
  yield* node.syncMetadata();
  const topic = topicNamed(node.host.image(), name);
  // A client may have created another topic of that name.
  if (topic === undefined || (topicId !== ZERO_UUID && topic.topicId !== topicId)) {
    throw rejected(`topic ${name} was deleted`);
  }
  return { ...(yield* restorer.progress(topic.topicId)), isDone: topic.restore === undefined };
}
