import { charge } from "./billing.ts";
import { reviewForFraud } from "./fraud-review.ts";
import type { OrderHandler } from "./service.ts";

/**
 * Charges each order exactly once, and publishes its invoice at least once.
 *
 * No transaction spans the database and the topic. Instead, the offset is committed only after both writes, so an
 * interrupted order is delivered again, and every step is safe to repeat. Readers of `invoices` deduplicate by id.
 */
export const handleOrder: OrderHandler = async (order, { database, heartbeat, publishInvoice }) => {
  await reviewForFraud(order, heartbeat);
  await charge(database, order, order.id);
  await publishInvoice();
};
