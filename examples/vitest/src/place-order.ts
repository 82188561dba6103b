import type { Producer } from "kafkajs";

/** @throws Error if the amount is not positive. */
export async function placeOrder(producer: Producer, customer: string, cents: number): Promise<void> {
  if (!(cents > 0)) throw new Error(`the order amount must be positive, not ${cents}`);
  await producer.send({ topic: "orders", messages: [{ key: customer, value: String(cents) }] });
}
