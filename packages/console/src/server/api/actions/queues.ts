import {
  cancelJob,
  checkGroupExists,
  discardDeadLetters,
  drainQueue,
  redrive,
  removeJob,
  rescheduleJob,
  setQueuePaused,
} from "@chronik/client";
import { nodeClock } from "@chronik/common";
import * as z from "zod/mini";
import type {
  Discard,
  DiscardResult,
  Drain,
  DrainResult,
  QueueName,
  Redrive,
  RedriveResult,
  Reschedule,
} from "../../../api.ts";
import { type ApiRequest, RequestError } from "../api-request.ts";
import { parseBody, rejectBody } from "../request-body.ts";
import { NAME } from "./fields.ts";

const DEAD_LETTER = z.strictObject({ id: z.string().check(z.maxLength(40)), timeMs: z.optional(z.number()) });
const LIMIT = z.int().check(z.minimum(1));
const REDRIVE = z.union([DEAD_LETTER, z.strictObject({ limit: LIMIT })]);
const DISCARD = z.union([DEAD_LETTER, z.strictObject({ all: z.literal(true), limit: z.optional(LIMIT) })]);
const MS = z.int().check(z.minimum(0));
const RESCHEDULE = z.union([z.strictObject({ id: NAME, delayMs: MS }), z.strictObject({ id: NAME, atMs: MS })]);
const JOB = z.strictObject({ id: NAME });
const DRAIN = z.strictObject({ includesDelayed: z.boolean() });
/** Allows for the time that it takes to submit the form, and for a browser whose clock differs. */
const PAST_MS_MAX = 60_000;

/** `POST queues/<topic>/<group>/redrive` */
export function sendBack(
  { ownCluster, body, signal }: ApiRequest,
  [topic, group]: readonly string[],
): Promise<RedriveResult> {
  const options = parseBody<Redrive>(body, REDRIVE, '{"id": "dead-0-12"} or {"limit": 100}');
  // Many dead letters take longer than the shared client's timeout. If a disconnect canceled the requests between the
  // write of a batch and the commit of its progress, the next redrive would send those jobs again.
  return redrive(ownCluster({ ignoresSignal: true }), topic!, group!, { ...options, signal });
}

/** `POST queues/<topic>/<group>/discard` */
export async function discard({ ownCluster, body }: ApiRequest, names: readonly string[]): Promise<DiscardResult> {
  const which = parseBody<Discard>(body, DISCARD, '{"id": "dead-0-12"} or {"all": true}');
  const result = await discardDeadLetters(ownCluster(), queueIn(names), which);
  if ("all" in which || result.discarded > 0) return result;
  throw new RequestError(409, `the queue has no dead letter ${which.id}; it may have been sent back or discarded`);
}

/** `POST queues/<topic>/<group>/reschedule` */
export async function reschedule({ cluster, body }: ApiRequest, names: readonly string[]): Promise<void> {
  const form = '{"id": "reminder-7", "delayMs": 0} or {"id": "reminder-7", "atMs": 1900000000000}';
  const { id, ...when } = parseBody<Reschedule>(body, RESCHEDULE, form);
  // A mistyped date would run the job at once, which cannot be undone.
  if ("atMs" in when && when.atMs < nodeClock.nowMs() - PAST_MS_MAX) {
    throw new RequestError(400, 'the due time is in the past; enter a later one, or use "Run now"');
  }
  if (!(await rescheduleJob(cluster, queueIn(names), id, when))) throw notDelayed(id);
}

/** `POST queues/<topic>/<group>/cancel` */
export async function cancel({ cluster, body }: ApiRequest, names: readonly string[]): Promise<void> {
  const { id } = parseBody(body, JOB, '{"id": "reminder-7"}');
  if (!(await cancelJob(cluster, queueIn(names), id))) throw notDelayed(id, '; for a waiting job, use "Remove"');
}

/** `POST queues/<topic>/<group>/remove` */
export async function remove({ ownCluster, body, signal }: ApiRequest, names: readonly string[]): Promise<void> {
  const { id } = parseBody(body, JOB, '{"id": "welcome-7"}');
  // After a failover, a removal waits for longer than the shared client's timeout.
  const cluster = ownCluster();
  await checkGroupExists(cluster, queueIn(names));
  if (await removeJob(cluster, queueIn(names), id, { signal })) return;
  throw new RequestError(409, `job "${id.slice(0, 256)}" is not waiting or delayed; it may be active or have finished`);
}

/** `POST queues/<topic>/<group>/drain` */
export async function drain({ ownCluster, body, signal }: ApiRequest, names: readonly string[]): Promise<DrainResult> {
  const { includesDelayed } = parseBody<Drain>(body, DRAIN, '{"includesDelayed": false}');
  const cluster = ownCluster();
  await checkGroupExists(cluster, queueIn(names));
  return drainQueue(cluster, queueIn(names), { includesDelayed, signal });
}

/** `POST queues/<topic>/<group>/pause` */
export function pause({ cluster, body }: ApiRequest, names: readonly string[]): Promise<void> {
  rejectBody(body, "changed");
  return setQueuePaused(cluster, queueIn(names), true);
}

/** `POST queues/<topic>/<group>/resume` */
export function resume({ cluster, body }: ApiRequest, names: readonly string[]): Promise<void> {
  rejectBody(body, "changed");
  return setQueuePaused(cluster, queueIn(names), false);
}

function queueIn([topic, group]: readonly string[]): QueueName {
  return { topic: topic!, group: group! };
}

function notDelayed(id: string, advice = ""): RequestError {
  const cause = "it may have become due, or have been canceled or replaced";
  return new RequestError(409, `job "${id.slice(0, 256)}" is not delayed; ${cause}${advice}`);
}
