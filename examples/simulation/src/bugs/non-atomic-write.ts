import { charge } from "../billing.ts";
import { reviewForFraud } from "../fraud-review.ts";
import type { OrderHandler } from "../service.ts";

export const nonAtomicWrite: OrderHandler = async (order, { database, heartbeat, publishInvoice }) => {
  await reviewForFraud(order, heartbeat);
  const isNew = await charge(database, order, order.id);
  // Bug: this assumes that both writes happen or neither. After a crash between them, the invoice is never published.
  if (isNew) await publishInvoice();
};
