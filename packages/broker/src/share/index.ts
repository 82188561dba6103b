/** Record delivery to share groups: locks, stored delivery state and dead letters. */

export { DeadLetterService } from "./dead-letters/dead-letter-service.ts";
export type { DeliveryPorts } from "./delivery/context.ts";
export { unfinishedWithoutState } from "./delivery/list-unfinished.ts";
export { ShareDelivery } from "./delivery/share-delivery.ts";
export { DeliveryCounters, type ShareDeliveryView, type SharePartitionView } from "./delivery/view.ts";
export { addShareHandlers } from "./handlers/add-handlers.ts";
export { shareLag, withoutLostRecords } from "./lag.ts";
export type { SharePartitionKey, ShareStateStore, ShareStateSummary, StateBatch } from "./ports.ts";
export { type SettingsKey, settingsFor } from "./settings.ts";
export { StallWatch } from "./stall-watch.ts";
export {
  coordinatorKey,
  parseCoordinatorKey,
  SHARE_GROUP_ID_LENGTH_MAX,
  SHARE_GROUP_ID_TOO_LONG,
} from "./state/coordinator-key.ts";
export { PeerStateHandler } from "./state/peer-state-requests.ts";
export { RoutedStateStore } from "./state/routed-state-store.ts";
export { ShareCoordinator } from "./state/share-coordinator.ts";
