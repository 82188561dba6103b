/**
 * Takes a consistent cut of the cluster. Every node stops its high watermarks and notes them. When all have done so,
 * the controller takes its metadata image and resumes them. The pauses overlap, so the cut is a state that the cluster
 * really had: a transaction cannot have its marker in one partition and lack records in another, and no committed
 * offset is beyond its log.
 */
import { type MetadataImage, NO_LEADER, storedTopics } from "@chronik/broker/internal";
import { mapTasks, sleep, type Task } from "@chronik/wal/internal";
import { BackupError, rejected } from "../error.ts";
import { type PeerRequest, type ResponseTo, withEpoch } from "../messages.ts";
import { type BackupNode, liveNodes } from "../node.ts";
import { attempt } from "../task-errors.ts";

const POLL_MS_MAX = 200;
/**
 * How long a cut waits for a node whose disk has stalled, if it leads nothing. Its download of the last point may hang
 * until it times out, because the DNS lookup needs one of the threads that wait for the disk.
 */
const STALLED_WAIT_MS = 500;

type Prepare = Extract<PeerRequest, { kind: "prepare" }>;

export interface Cut {
  readonly timeMs: number;
  readonly image: MetadataImage;
  /** The nodes that took part. */
  readonly reports: ReadonlyMap<number, ResponseTo<{ kind: "resume"; attempt: string }>>;
  /** Why partitions are not covered. */
  readonly gaps: readonly string[];
}

/** Throws if the pauses did not overlap. */
export function* takeCut(node: BackupNode, prepare: Prepare, limitMs: number): Task<Cut> {
  const { host } = node;
  const failures = new Map<number, string>();
  function* askAll<Value>(nodes: readonly number[], taskOf: (id: number) => Task<Value>): Task<Map<number, Value>> {
    const responses = new Map<number, Value>();
    const results = yield* mapTasks(nodes, nodes.length, (id) => attempt(taskOf(id)));
    for (const [at, result] of results.entries()) {
      if (result instanceof BackupError) failures.set(nodes[at]!, result.message);
      else responses.set(nodes[at]!, result);
    }
    return responses;
  }
  // Only nodes that have just responded are paused, so that an unresponsive one does not prolong the others' pauses.
  const untilMs = host.ports.clock.monotonicMs() + STALLED_WAIT_MS;
  const isLeftOut = (id: number) => host.ports.clock.monotonicMs() >= untilMs && isReplaced(host.image(), id);
  const prepared = yield* askAll(liveNodes(host.image()), (id) =>
    poll(node, id, prepare, ({ isReady }) => isReady || isLeftOut(id)),
  );
  const ready = [...prepared].filter(([, { isReady }]) => isReady).map(([each]) => each);
  const { attempt: id } = prepare;
  const paused = yield* askAll(ready, (each) => node.ask(each, { kind: "pause", attempt: id, limitMs }));
  const image = host.image();
  const timeMs = host.ports.clock.nowMs();
  const reports = yield* askAll([...paused.keys()], (each) => node.ask(each, { kind: "resume", attempt: id }));
  if ([...reports.values()].some(({ wasPaused }) => !wasPaused)) {
    throw rejected(`the nodes did not all respond within ${limitMs} ms`);
  }
  return { timeMs, image, reports, gaps: gapsOf(image, reports, failures) };
}

/** Repeats a request until its response is final. */
export function* poll<Request extends PeerRequest>(
  node: BackupNode,
  id: number,
  request: Request,
  isFinal: (response: ResponseTo<Request>) => boolean,
): Task<ResponseTo<Request>> {
  for (let delayMs = 5; ; delayMs = Math.min(POLL_MS_MAX, 2 * delayMs)) {
    const response = yield* node.ask(id, request);
    if (isFinal(response)) return response;
    yield* sleep(delayMs);
  }
}

/** Whether a node's disk has stalled, and other nodes lead all of its partitions. */
function isReplaced(image: MetadataImage, id: number): boolean {
  if (image.nodes.get(id)?.diskStalled !== true) return false;
  return [...storedTopics(image)].every(({ partitions }) => partitions.every(({ leader }) => leader !== id));
}

/** A partition is covered if the node that leads it in the image has cut it in that leader epoch. */
function gapsOf(image: MetadataImage, reports: Cut["reports"], failures: ReadonlyMap<number, string>): string[] {
  const digests = new Map<number, number>();
  const offline: string[] = [];
  for (const { topicId, name, partitions } of image.topics.values()) {
    for (const { partition, leader, leaderEpoch } of partitions) {
      if (leader === NO_LEADER) offline.push(`${name}-${partition}`);
      else digests.set(leader, withEpoch(digests.get(leader) ?? 0, { topicId, partition }, leaderEpoch));
    }
  }
  const gaps = [...digests].flatMap(([leader, digest]) => {
    const report = reports.get(leader);
    if (report?.digest === digest) return [];
    const partition = report?.omitted ?? "a partition";
    return failures.get(leader) ?? `node ${leader} does not know yet what is committed in ${partition}, which it leads`;
  });
  if (offline.length === 0) return gaps;
  const total = offline.length > 1 ? ` (${offline.length} partitions have none)` : "";
  return [...gaps, `${offline[0]} has no leader${total}`];
}
