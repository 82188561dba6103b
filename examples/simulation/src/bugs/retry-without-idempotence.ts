import { randomUUID } from "node:crypto";
import { charge } from "../billing.ts";
import { reviewForFraud } from "../fraud-review.ts";
import type { OrderHandler } from "../service.ts";

export const retryWithoutIdempotence: OrderHandler = async (order, { database, heartbeat, publishInvoice }) => {
  await reviewForFraud(order, heartbeat);
  // Bug: every attempt has a new idempotency key, so retrying an order charges the customer again.
  await charge(database, order, randomUUID());
  await publishInvoice();
};
