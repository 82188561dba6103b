import { charge } from "../billing.ts";
import { reviewForFraud } from "../fraud-review.ts";
import type { OrderHandler } from "../service.ts";

export const slowHandler: OrderHandler = async (order, { database, publishInvoice }) => {
  // Bug: without heartbeats, the session expires during a review. The commit then fails, and the order comes back.
  await reviewForFraud(order);
  await charge(database, order, order.id);
  await publishInvoice();
};
