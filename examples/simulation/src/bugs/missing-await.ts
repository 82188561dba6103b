import { charge } from "../billing.ts";
import { reviewForFraud } from "../fraud-review.ts";
import type { OrderHandler } from "../service.ts";

export const missingAwait: OrderHandler = async (order, { database, heartbeat, publishInvoice }) => {
  await reviewForFraud(order, heartbeat);
  // Bug: without `await`, the offset can be committed before the charge. A crash in between loses the charge.
  charge(database, order, order.id);
  await publishInvoice();
};
