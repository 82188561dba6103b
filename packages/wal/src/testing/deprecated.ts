/** Released names that remain available from this entry point. */

export {
  /** @deprecated Not part of the public API. */ NO_SEGMENTS,
} from "./no-segments.ts";
export {
  /** @deprecated Not part of the public API. */ simVerifyingReader,
} from "./sim-verifying-reader.ts";
