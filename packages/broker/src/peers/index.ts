/** Requests between nodes: their table and encoding, sending, and dispatch. */

export { logMalformed, type PeerHandler, peerDispatcher, peerHandler } from "./handlers.ts";
export { decodeMessage, mapMessage, NO_BODY, peerMessage, RAW_BYTES } from "./messages.ts";
export { sendPeerRequest } from "./send.ts";
export { PEER_REQUESTS, peerRequest, type UnsplitPeerRequest } from "./table.ts";
export { concat } from "./transfers.ts";
