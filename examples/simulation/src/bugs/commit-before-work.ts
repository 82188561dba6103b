import { charge } from "../billing.ts";
import { reviewForFraud } from "../fraud-review.ts";
import type { OrderHandler } from "../service.ts";

export const commitBeforeWork: OrderHandler = async (order, { database, heartbeat, publishInvoice, commit }) => {
  // Bug: if the process dies after this commit, the order is never delivered again.
  await commit();
  await reviewForFraud(order, heartbeat);
  await charge(database, order, order.id);
  await publishInvoice();
};
