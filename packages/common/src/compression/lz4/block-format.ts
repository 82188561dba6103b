/** The limits of an LZ4 block (lz4_Block_format.md of lz4/lz4). */

export const MATCH_BYTES_MIN = 4;

/** A block that has a match ends with at least this many literals. */
export const LAST_LITERALS = 5;

/** A match starts at least this far from the end of its block. liblz4 measures that from the maximum block size. */
export const LAST_MATCH_BYTES = 12;
