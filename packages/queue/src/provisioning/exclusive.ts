import { inTurn } from "@chronik/client";
import type { ConnectionOptions } from "../types.ts";

/** Runs a task after the earlier ones of its queue have settled. */
export type Exclusive = <Result>(task: () => Promise<Result>) => Promise<Result>;

/**
 * Orders the changes that the objects of this process make to one queue. A program often starts a worker and calls
 * `setup` at the same time. The worker would find a setting missing, and then overwrite that of `setup` with a default.
 */
export function exclusiveFor({ brokers }: ConnectionOptions, topic: string): Exclusive {
  return (task) => inTurn(`setup ${brokers} ${topic}`, task);
}
