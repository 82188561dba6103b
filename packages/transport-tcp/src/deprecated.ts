/** Released names that remain available as aliases. */

export type {
  /** @deprecated Use `PeerRequestOptions`. */
  PeerRequestOptions as AskOptions,
} from "./peer-requests.ts";
