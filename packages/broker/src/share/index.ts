/** Record delivery to share groups: locks, stored delivery state and dead letters. */

export { unfinishedWithoutState } from "./delivery/list-unfinished.ts";
export { ShareDelivery } from "./delivery/share-delivery.ts";
export { DeliveryCounters, type ShareDeliveryView, type SharePartitionView } from "./delivery/view.ts";
export { shareLag, withoutLostRecords } from "./lag.ts";
export {
  DELIVERY_STATES,
  type SharePartitionKey,
  type ShareState,
  type ShareStateStore,
  type ShareStateSummary,
  type StateBatch,
} from "./ports.ts";
export { settingsFor } from "./settings.ts";
export {
  coordinatorKey,
  parseCoordinatorKey,
  SHARE_GROUP_ID_LENGTH_MAX,
  SHARE_GROUP_ID_TOO_LONG,
} from "./state/coordinator-key.ts";
export { RoutedStateStore } from "./state/routed-state-store.ts";
export { checkedBatches, decodeStateRecord } from "./state/state-records.ts";
export { StoredStates } from "./state/stored-states.ts";
export { type ShareSubsystem, shareSubsystem } from "./subsystem.ts";
