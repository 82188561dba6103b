/** Internals that other Chronik packages use. They have no stability guarantee and may change in any release. */
export { EvictionQueue } from "./eviction-queue.ts";
export { LENGTH_FIELD_BYTES, replicationPayloadOf } from "./frame.ts";
export { NodeListener, NodeStream } from "./node-sockets.ts";
export { rawSocketOf, useSecureContext } from "./secure/private-tls.ts";
export { rejectCertificate } from "./secure/reject-certificate.ts";
export { RejectedStream } from "./secure/rejected-stream.ts";
export { secureAcceptor } from "./secure/secure-sockets.ts";
