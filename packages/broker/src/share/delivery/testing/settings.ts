import type { ShareGroupSettings } from "../../../config/share-group-settings.ts";

export const SETTINGS: ShareGroupSettings = {
  sessionTimeoutMs: 45_000,
  heartbeatIntervalMs: 5000,
  recordLockDurationMs: 30_000,
  deliveryCountLimit: 5,
  recordLocksMax: 2000,
  allowsRenew: true,
  isReadCommitted: false,
  pausedTopics: [],
  offsetReset: "earliest",
  releaseBackoff: { mode: "off", ms: 0, msMax: 0 },
  deadLetters: null,
};
