import type { Database } from "./database.ts";

export interface Order {
  readonly id: string;
  readonly customer: string;
  readonly cents: number;
}

/**
 * Records a charge and adds it to the customer's balance, at most once per idempotency key.
 *
 * @returns False if the charge already existed.
 */
export function charge(database: Database, order: Order, idempotencyKey: string): Promise<boolean> {
  return database.transaction(async (transaction) => {
    if ((await transaction.get(`charges/${idempotencyKey}`)) !== undefined) return false;
    const balance = (await transaction.get<number>(`balances/${order.customer}`)) ?? 0;
    await transaction.set(`charges/${idempotencyKey}`, order);
    await transaction.set(`balances/${order.customer}`, balance + order.cents);
    return true;
  });
}
