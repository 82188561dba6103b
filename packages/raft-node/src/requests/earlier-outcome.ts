import type { GroupState } from "../group-state.ts";
import type { KeptRejection, KeptResult } from "../sessions.ts";

const REUSED: KeptRejection = {
  failure: "requestIdReused",
  message: "another command has had this requestId; repeat a command unchanged, and give each new one its own id",
};
const EXPIRED: KeptRejection = {
  failure: "requestExpired",
  message: "this requestId is too old to tell whether its command was applied; check the state instead of retrying",
};

/** Returns what a command with an encoded request id gets instead of being applied, or undefined if the id is new. */
export function earlierOutcome(state: GroupState, requestId: string, fingerprint: number): KeptResult | undefined {
  const recent = state.recentRequests.get(requestId);
  const earlier = recent === undefined ? state.oldRequests.get(requestId) : (recent[2] ?? 0);
  if (earlier === undefined) return state.oldRequests.isExpired(requestId) ? EXPIRED : undefined;
  return earlier !== 0 && earlier !== fingerprint ? REUSED : (recent?.[1] ?? null);
}
