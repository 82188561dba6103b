/** Record delivery to share groups: locks, stored delivery state and dead letters. */

export { unfinishedWithoutState } from "./delivery/list-unfinished.ts";
export { ShareDelivery } from "./delivery/share-delivery.ts";
export { DeliveryCounters, type ShareDeliveryView, type SharePartitionView } from "./delivery/view.ts";
export { shareLag, withoutLostRecords } from "./lag.ts";
export type { SharePartitionKey, ShareStateStore, ShareStateSummary, StateBatch } from "./ports.ts";
export { settingsFor } from "./settings.ts";
export {
  coordinatorKey,
  parseCoordinatorKey,
  SHARE_GROUP_ID_LENGTH_MAX,
  SHARE_GROUP_ID_TOO_LONG,
} from "./state/coordinator-key.ts";
export { RoutedStateStore } from "./state/routed-state-store.ts";
export { type ShareSubsystem, shareSubsystem } from "./subsystem.ts";
