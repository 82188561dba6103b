/** Released names that remain available from the main entry point. */

export {
  /** @deprecated Not part of the public API. */ ABORTED_NUMBERS,
  /** @deprecated Not part of the public API. */ crcOfWholeBatch,
  /** @deprecated Not part of the public API. */ decodeTransactionSnapshot,
  /** @deprecated Not part of the public API. */ ENDED_NUMBERS,
  /** @deprecated Not part of the public API. */ encodeTransactionSnapshot,
  /** @deprecated Not part of the public API. */ producerSnapshotSize,
  /** @deprecated Not part of the public API. */ RecordsCheck,
  /** @deprecated Not part of the public API. */ type TransactionSnapshot,
} from "./internal.ts";
