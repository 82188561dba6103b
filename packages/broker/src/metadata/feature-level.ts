/**
 * The feature levels at which this version runs. A release adds one if it has commands or fields that the previous
 * release would misread, or if it applies a command differently. They are used only once the cluster is at that level
 * (`MetadataImage.featureLevel`), which requires that every node supports it.
 *
 * Metadata from earlier levels is only replayed (`replay/`), and is then raised to `oldest`.
 */
export const LEVELS = {
  /** The level of the previous release. */
  oldest: 26,
  /** The safe defaults that all nodes must apply together, such as the settings that the nodes share. */
  safeDefaults: 27,
} as const;

/** The highest feature level that this version supports. Sent in every peer connection handshake. */
export const FEATURE_LEVEL: number = LEVELS.safeDefaults;

/** The release that introduced `LEVELS.oldest`, for messages. */
export const PREVIOUS_RELEASE = "0.5";
