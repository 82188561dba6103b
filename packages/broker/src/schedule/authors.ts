/** Applies the permissions and the quota of a job's author to its delivery. */
import { deletionCount } from "../metadata/index.ts";
import type { RequestContext } from "../ports.ts";
import type { Blocker } from "./held-jobs.ts";
import type { ScheduleServices } from "./services.ts";
import type { Author } from "./stored-records.ts";

type Services = Pick<ScheduleServices, "image" | "ports" | "authorizer" | "quotas">;

/** Every job stores the client id, which could otherwise take 32 KB each. */
const CLIENT_ID_LENGTH_MAX = 256;

/** Returns null for the node's own requests, which are not authorized either. */
export function authorOf({ image }: Services, context: RequestContext): Author | null {
  if (context.isOwn) return null;
  const { principal, clientHost, listener } = context;
  const clientId = (context.clientId ?? "").slice(0, CLIENT_ID_LENGTH_MAX);
  return { principal, clientHost, listener, clientId, deletionCount: deletionCount(image(), userOf(context)) };
}

/** Returns a blocker if the author may not write to the target now. */
export function findDenial({ authorizer }: Services, author: Author, target: string): Blocker | null {
  const isActive = () => !authorizer.allows(author, "write", "topic", target);
  if (!isActive()) return null;
  const { principal, clientHost, listener } = author;
  const id = JSON.stringify(["denied", principal, clientHost, listener]);
  return { id, reason: `${principal} may not write to ${target}`, deniedPrincipal: principal, isActive };
}

/**
 * Returns a blocker if the author may not cause more writes now. This concerns only repeating jobs: any other job was
 * written once, by a user who existed then, and was charged to its quota.
 */
export function findRepeatLimit(services: Services, author: Author): Blocker | null {
  const { image, ports, quotas } = services;
  const { principal, clientId } = author;
  const user = userOf(author);
  // A user is deleted and created again after its password has leaked, so the new one does not inherit the job.
  if (deletionCount(image(), user) > author.deletionCount) {
    return { id: `deleted ${principal}`, reason: `${principal} was deleted`, isActive: () => true };
  }
  const isOverQuota = () => {
    const nowMs = ports.clock.monotonicMs();
    const share = quotas.hasAny ? quotas.produced.of(user, clientId, nowMs) : null;
    return share !== null && share.meter.excessMs(share.limit, nowMs) > 0;
  };
  if (!isOverQuota()) return null;
  const reason = `${principal} exceeds its producer_byte_rate`;
  return { id: JSON.stringify(["quota", principal, clientId]), reason, isActive: isOverQuota };
}

/** Charges an occurrence of a repeating job to its author's quota on this node. */
export function charge({ ports, quotas }: Services, author: Author, sizeBytes: number): void {
  const nowMs = ports.clock.monotonicMs();
  if (quotas.hasAny) quotas.produced.of(userOf(author), author.clientId, nowMs)?.meter.add(sizeBytes, nowMs);
}

function userOf({ principal }: { readonly principal: string }): string {
  return principal.slice(principal.indexOf(":") + 1);
}
