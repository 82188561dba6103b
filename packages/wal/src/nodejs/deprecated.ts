/** Released names that remain available from this entry point. */

export {
  /** @deprecated Use `createDurableDirectory`. */ createDurableDirectory as makeDurableFolder,
} from "./create-durable-directory.ts";
export {
  /** @deprecated Not part of the public API. */ closeFile,
  /** @deprecated Not part of the public API. */ type MonotonicClock,
  /** @deprecated Not part of the public API. */ makeNodeDisk,
  /** @deprecated Not part of the public API. */ nodeAllocate,
  /** @deprecated Not part of the public API. */ nodeClock,
} from "./internal.ts";
