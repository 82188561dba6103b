import type { QueueName } from "../../api.ts";
import { pathSegment } from "../address.ts";

export const COUNTS = [
  ["Waiting", "waiting"],
  ["Active", "active"],
  ["Delayed", "delayed"],
  ["Dead", "dead"],
] as const;

/** Returns the API path of a queue's counts, which its other paths extend. */
export function pathOf({ topic, group }: QueueName): string {
  return `queues/${pathSegment(topic)}/${pathSegment(group)}`;
}
