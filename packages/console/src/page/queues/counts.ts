import type { QueueName } from "../../api.ts";
import { linkTo, pathSegment } from "../address.ts";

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

export function linkToQueue({ topic, group }: QueueName, query: Parameters<typeof linkTo>[1] = {}): string {
  return linkTo(["queues", topic, group], query);
}
