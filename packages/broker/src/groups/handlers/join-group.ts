import { joinGroup } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import type { GroupCoordinator } from "../group-coordinator.ts";
import type { JoinResult } from "../group-messages.ts";
import { untilClosed } from "./until-closed.ts";

/**
 * JoinGroup (key 11).
 *
 * Behavior: responds when the rebalance has collected its members, or immediately if no rebalance is needed. A session
 * timeout outside the node's limits is INVALID_SESSION_TIMEOUT. Only the leader's response lists the members.
 *
 * Version notes: v0 has no rebalance timeout, so the session timeout is used. The same applies to a rebalance timeout
 * of 0, with which no group could become stable. From v4 on a new dynamic member first gets its id with
 * MEMBER_ID_REQUIRED (KIP-394). v5 adds static members (KIP-345), v8 a reason (KIP-800), v9 `skipAssignment` (KIP-814).
 * Before v7 a missing protocol is the empty string.
 */
export function joinGroupHandler(groups: GroupCoordinator): Handler<typeof joinGroup> {
  return handler(joinGroup, (request, context, respond) => {
    const { apiVersion } = context;
    const rebalanceTimeoutMs = request.rebalanceTimeoutMs <= 0 ? request.sessionTimeoutMs : request.rebalanceTimeoutMs;
    const join = {
      ...request,
      rebalanceTimeoutMs,
      clientId: context.clientId ?? "",
      clientHost: context.clientHost,
      knowsMemberIdRequired: apiVersion >= 4,
      knowsSkipAssignment: apiVersion >= 9,
    };
    const finish = untilClosed<typeof joinGroup>(context, respond);
    groups.join(join, (result) => finish(toResponse(result, apiVersion)));
  });
}

function toResponse(result: JoinResult, apiVersion: number) {
  const protocolName = result.protocolName === null && apiVersion < 7 ? "" : result.protocolName;
  return { ...result, protocolName };
}
