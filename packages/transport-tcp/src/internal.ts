/** Internals that other Chronik packages use. They have no stability guarantee and may change in any release. */
export { EvictionQueue } from "./eviction-queue.ts";
export { rawSocketOf, sendAlert, useSecureContext } from "./secure/private-tls.ts";
