import { setTimeout as sleep } from "node:timers/promises";
import type { Order } from "./billing.ts";

const REVIEW_FROM_CENTS = 100_000;
const REVIEW_SECONDS = 12;

/** Stands in for polling a slow external service, which reviews large orders. Calls `onPoll` once per second. */
export async function reviewForFraud(order: Order, onPoll?: () => Promise<void>): Promise<void> {
  if (order.cents < REVIEW_FROM_CENTS) return;
  for (let second = 0; second < REVIEW_SECONDS; second++) {
    await sleep(1000);
    await onPoll?.();
  }
}
