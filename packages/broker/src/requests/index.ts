/** Client connections, authentication, quotas, and what all request handlers share. */

export { dryRun } from "./dispatch/dry-run.ts";
export { duplicatePartitions } from "./dispatch/duplicate-partitions.ts";
export { type ElementOf, type Handler, handler, type Mutable, type Respond } from "./dispatch/handler.ts";
export { inParts } from "./dispatch/in-parts.ts";
export { intercepted } from "./dispatch/interception.ts";
export { describeInChunks, mapThrottled, type ProposeInTime, proposerFor } from "./dispatch/map-throttled.ts";
export { once } from "./dispatch/once.ts";
export { operationTimeoutMs } from "./dispatch/operation-timeout.ts";
export { byIdOrName } from "./dispatch/requested-topic.ts";
export type { Services } from "./dispatch/services.ts";
export { apiVersionsHandler } from "./handlers/api-versions.ts";
export { saslAuthenticateHandler } from "./handlers/sasl-authenticate.ts";
export { saslHandshakeHandler } from "./handlers/sasl-handshake.ts";
export { QuotaKeeper } from "./quotas/quota-keeper.ts";
export { WindowedRate } from "./quotas/windowed-rate.ts";
export { authenticationServices } from "./session/authentication-services.ts";
export { SCHEDULING_HEADERS } from "./session/batch-summaries.ts";
export { checkConnection } from "./session/check-connection.ts";
export { Session } from "./session/session.ts";
export { SessionMemory } from "./session/session-memory.ts";
