/** Released names that remain available from the main entry point. */

export {
  /** @deprecated Not part of the public API. */ rawSocketOf,
  /** @deprecated Not part of the public API. */ sendAlert,
  /** @deprecated Not part of the public API. */ useSecureContext,
} from "./internal.ts";
export type { /** @deprecated Use `PeerRequestOptions`. */ PeerRequestOptions as AskOptions } from "./peer-requests.ts";
