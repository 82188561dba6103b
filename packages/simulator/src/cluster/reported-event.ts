import type { ClusterEvent } from "@chronik/broker";
import { eventText, type ReportedEvent } from "@chronik/console/timeline/reported-events";

/** Converts a node's event for a timeline. Must be called by the listener, because the fields are valid only then. */
export function reportedEvent(atMs: number, { kind, node, phase, message, fields }: ClusterEvent): ReportedEvent {
  return { atMs, node, kind, phase, text: eventText(message, fields()) };
}
