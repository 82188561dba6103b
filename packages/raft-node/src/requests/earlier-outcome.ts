import { type KeptRejection, type KeptResult, REJECTED, UNKNOWN, withoutDetails } from "../sessions.ts";
import type { OldRequests } from "./old-requests.ts";
import type { KeptRequest, RecentRequests } from "./recent-requests.ts";

interface Requests {
  readonly recentRequests: RecentRequests;
  readonly oldRequests: OldRequests;
}

const REUSED: KeptRejection = {
  failure: "requestIdReused",
  message: "another command has had this requestId; repeat a command unchanged, and give each new one its own id",
};
const EXPIRED: KeptRejection = {
  failure: "requestExpired",
  message: "this requestId is too old to tell whether its command was applied; check the state instead of retrying",
};

/** The outcomes that an old request can have, by the two lowest bits of its summary. */
const OUTCOMES = [null, REJECTED, UNKNOWN] as const;
const OUTCOME_BITS = 3;

/** Returns what `OldRequests` keeps of a request: its outcome, and the other bits of its fingerprint. */
export function summaryOf([, result, fingerprint = 0]: KeptRequest): number {
  const rejection = withoutDetails(result);
  return (fingerprint & ~OUTCOME_BITS) | (rejection === null ? 0 : rejection.failure === undefined ? 1 : 2);
}

/** Returns what a command with an encoded request id gets instead of being applied, or undefined if the id is new. */
export function earlierOutcome(state: Requests, requestId: string, fingerprint: number): KeptResult | undefined {
  const recent = state.recentRequests.get(requestId);
  const summary = recent === undefined ? state.oldRequests.get(requestId) : summaryOf(recent);
  if (summary === undefined) return state.oldRequests.isExpired(requestId) ? EXPIRED : undefined;
  const earlier = summary & ~OUTCOME_BITS;
  if (earlier !== 0 && earlier !== (fingerprint & ~OUTCOME_BITS)) return REUSED;
  return recent === undefined ? OUTCOMES[summary & OUTCOME_BITS]! : recent[1];
}
